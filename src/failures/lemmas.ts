import type { Rule } from '../base/contract.ts';
import type { RecordedRun } from '../testkit/lab-test/observed-run/recorded-run.ts';
import type { KeyEvent } from './obligations/key-event.ts';
import type { Facts, Obligation, Trial } from './obligations/obligation.ts';
import type { Question } from './obligations/question.ts';
import type { Inquiry, StoreLemmas } from './trail/inquiry.ts';
import type { Wait } from './waits/wait.ts';

/**
 * What a lab adds to the explanations. A run does not name its lab, which may build on others or be a lecturer's own. So the
 * lemmas of all labs see every run, and say nothing about one that is not theirs.
 */
export interface Lemmas {
  protocol?: ProtocolLemmas;
  store?: Partial<StoreLemmas>;
  /** Follows a failure in a lab that is no store. */
  inquire?(facts: Facts): Inquiry | undefined;
  /** What has stopped at the end of a hang, as far as only the lab can tell. */
  waitsIn?(facts: Facts): Wait[];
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
  focus(run: RecordedRun, question: Question, keyEvent: KeyEvent): KeyEvent;
  tryAll(facts: Facts): Trial[];
}

/** A property of Raft that a run breaks at an event, with the steps that show it. */
export interface Violation {
  property: Rule;
  event: number;
  evidence: KeyEvent[];
}
