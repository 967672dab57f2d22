import type { Certainty } from '../../testkit/lab-test/certainty.ts';
import type { Evidence } from '../../testkit/lab-test/evidence.ts';
import type { Focus } from '../slice/focus.ts';
import type { RuleName } from './rules.ts';

/** A step that is shown as proof of a failure. */
export interface KeyEvent extends Evidence, Focus {
  /** A checker knows only what it has seen, even of the step that it calls the mistake. */
  certainty: Certainty;
  /** The rule that the step breaks; absent: the run does not show which. */
  rule?: RuleName;
  /** Is it one of Raft's obligations that the step breaks? */
  isOfRaft?: true;
  /** The field or variable that the step had to compare. */
  concerned?: string | undefined;
  /** May the mistake be in the statements of this step, too? */
  isCause?: true;
  /** True if the step belongs to a broken rule that nothing links to the failure, except that it came first. */
  isUnlinked?: true;
  /** Has the step only shown that something is missing? Then the waits tell which statement is in the way. */
  isOmission?: true;
}

/** A step that has touched the thing that failed. */
export interface Touch {
  event: number;
  /** The words for the step, if they differ from its usual ones. */
  text?: string;
}
