import type { Rule } from '../../base/contract.ts';
import { groupBy, uniqueBy } from '../../base/group-by.ts';
import type { Evidence } from '../../testkit/lab-test/failure.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import type { History } from '../trail/history.ts';
import type { Trail } from '../trail/trail.ts';
import type { Wait } from '../waits/wait.ts';
import type { Facts, KeyEvent, Obligation, Proof, ToldFailure, Touch } from './obligation.ts';

/**
 * What a lab adds to the explanations. A run does not name its lab, which may build on others or be a lecturer's own. So the
 * lemmas of all labs see every run, and say nothing about one that is not theirs.
 */
export interface Lemmas {
  protocol?: ProtocolLemmas;
  store?: Partial<StoreLemmas>;
  /** Follows a failure in a lab that is no store. */
  inquire?(facts: Facts): Inquiry | undefined;
  /** What the lab's nodes wait for at the end of a hang, beside their calls and RPCs. */
  waitsIn?(run: RecordedRun): Wait[];
}

/** The lemmas of the protocol that replicates the servers. They come first, because a service fails whenever that protocol does. */
export interface ProtocolLemmas {
  /** Walks down from a failure to the first broken rule, and from there to the state on which that step has acted. */
  broken: Obligation;
  /** Any broken rule in the failure's past, for a failure that has no closer proof. */
  anyBroken: Obligation;
  /** True if a service has got all that it relies on. No step of the protocol is then the cause of its failure. */
  hasServed(facts: Facts): boolean;
  /** The first violation of each safety property, in the order of time. */
  violationsIn(run: RecordedRun): Violation[];
  /** Adds the value that a checker objects to in a step that it has named. */
  focus(run: RecordedRun, failure: ToldFailure, keyEvent: KeyEvent): KeyEvent;
  tryAll(facts: Facts): Trial[];
}

/** A property of Raft that a run breaks at an event, with the steps that show it. */
export interface Violation {
  property: Rule;
  event: number;
  evidence: Evidence[];
}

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
  /** The steps that are worth telling beside the key events, the most telling first. An event may occur twice. */
  touchesOf(keyEvents: readonly KeyEvent[]): Touch[];
  historyOf(code: ParsedCode, keyEvents: readonly KeyEvent[]): History | undefined;
  tryAll(): Trial[];
}

/** What a lemma finds in a run, whatever has failed there. */
export interface Trial {
  /** The name of its function. */
  by: string;
  found: readonly KeyEvent[] | undefined;
}

/** Tries every lemma of some proofs once, as if the first property that rests on it had failed. */
export function tryProofs<Known extends Facts>(proofs: Readonly<Record<string, Proof<Known>>>, facts: Known): Trial[] {
  const all = Object.entries(proofs).flatMap(([property, proof]) => proof.flat().map((lemma) => ({ lemma, property })));
  return uniqueBy(all, ({ lemma }) => lemma).map(({ lemma, property }) => ({
    by: lemma.name,
    found: lemma({ ...facts, failure: { ...facts.failure, property } }),
  }));
}

/** One touch for each event, with words of its own if any has them. */
export function touchesOf(inquiry: Inquiry, keyEvents: readonly KeyEvent[]): Touch[] {
  return [...groupBy(inquiry.touchesOf(keyEvents), ({ event }) => event).values()].map(
    (same) => same.find(({ text }) => text !== undefined) ?? same[0]!,
  );
}
