import type { KeyEvent } from '../obligations/key-event.ts';
import type { Obligation, Trial } from '../obligations/obligation.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import type { Row } from '../record/row.ts';
import type { History } from './history.ts';
import type { Trail } from './trail.ts';

/** The lemmas about the operations of clients. Those in one list do not depend on each other. */
export interface StoreLemmas {
  /** For a wrong result. */
  results: readonly Obligation<Trail>[];
  /** For an operation that does not return. */
  answers: readonly Obligation<Trail>[];
  /** For a failure that is about no key. They are tried last. */
  withoutKey: readonly Obligation<Trail>[];
}

/** The thing that failed above the protocol, such as a key or a task, as its lab follows it through the run. */
export interface Inquiry {
  /** Present in a store, whose clients make operations. */
  trail?: Trail;
  /** The first broken lemma of the failure's proof. */
  broken(): readonly KeyEvent[] | undefined;
  /** Tells whether a step that the checker has named is still told beside a broken lemma. */
  isToldBesideMistake(named: KeyEvent): boolean;
  /** Tells whether a step that the checker accuses has gone wrong by itself. */
  isOwnFault(named: KeyEvent): boolean;
  /** The steps that are worth telling beside the key events, the most telling first. Of the rows of one event, the first counts. */
  touchesOf(keyEvents: readonly KeyEvent[]): Row[];
  historyOf(code: ParsedCode, keyEvents: readonly KeyEvent[]): History | undefined;
  tryAll(): Trial[];
}
