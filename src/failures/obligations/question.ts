import type { RunFailure, StuckNode } from '../../testkit/lab-test/test-run.ts';
import type { KeyEvent } from './key-event.ts';

/**
 * What an explanation has to answer, and the clues that it starts from. It is derived once, from a failure and its record, and
 * finders and lemmas see nothing else of that failure. So they cannot depend on its words, or on the test that has reported it.
 */
export interface Question extends Clues {
  /**
   * - `wrong-value`: where does a wrong result or state come from?
   * - `hang`: why does something never happen?
   * - `crash`: why has a program ended?
   * - `cost`: where do the time, the messages or the memory go?
   * - `complaint`: what does a handout's test object to? Its record shows none of the above.
   * - `too-little`: why has too little happened for a verdict?
   * - `repeats`: what did the run repeat until it was stopped?
   * - `other`: the run has no verdict for another reason.
   */
  kind: 'wrong-value' | 'hang' | 'crash' | 'cost' | 'complaint' | 'too-little' | 'repeats' | 'other';
}

type AsObserved =
  'cause' | 'stack' | 'remarks' | 'observation' | 'scenario' | 'faultsInForce' | 'holds' | 'unsentField';

/** For a handout's test, the property, the event and the evidence are those that its record shows. */
export interface Clues extends Pick<RunFailure, 'property' | 'event' | AsObserved> {
  /** The steps that the checker has named, in the order of time. */
  evidence: readonly KeyEvent[];
  subject?: string | number;
  thrown?: string;
  stuck?: StuckNode;
  /** True if the cost is the time that operations take. */
  isSlow?: boolean;
  /** For a handout's test: what is wrong with its clients' history, as a clause. */
  clientsSaw?: string;
}
