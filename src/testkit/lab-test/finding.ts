import type { Policy } from '../../harness/variation.ts';
import type { RulingName } from './during-run.ts';

interface Reason {
  /** The ruling by which a violation in a run becomes such a finding. */
  ruling?: RulingName;
  /** Tells whether the violation fails its run instead. Absent: never. */
  counts?(policy: Policy): boolean;
}

const isStrict = ({ checks }: Policy): boolean => checks === 'strict';

/** Reasons for which a violation does not fail a test. */
const REASONS = {
  /** The course's tester lacks the check, and only the course's verdict was asked for. */
  'further check': { ruling: 'course-checks-only', counts: ({ checks }) => checks !== 'course' },
  /** The check belongs to a later part of the lab. */
  'later part': { ruling: 'later-part', counts: isStrict },
  /** The check demands more than the hand-out, or the failure needs a fault that the course never has. */
  advice: { ruling: 'rule-only-warns', counts: isStrict },
  /** The course's grading does not look for data races either. */
  'data race': { counts: ({ races }) => races === 'failure' },
  /** The server had left the run already, so the test could go on. */
  'after Kill': { ruling: 'rule-only-warns', counts: isStrict },
  /** A step seems to break a rule of Raft, but the run shows no harm. */
  suspicion: { ruling: 'rule-only-warns' },
  /** The code works in the simulation, but may not with the course's own tester and files. */
  forgiven: { ruling: 'rule-only-warns' },
  /** A handout's test fails with holds, but its deadlines may be too short for them. */
  holds: {},
  /** A filter of a user's scenario has caught no message. */
  'unmatched filter': {},
  /** An RPC has lost the value of a field in a run that has failed, perhaps for another reason. */
  'unsent field': {},
  /** The rule is minor, and the test is not about it. */
  minor: { ruling: 'minor-rule', counts: isStrict },
  /** The staff have made the rule a warning. */
  waived: { ruling: 'waived' },
} satisfies Record<string, Reason>;

export type FindingReason = keyof typeof REASONS;
export const FINDING_REASONS = Object.keys(REASONS) as FindingReason[];

/** Tells whether a violation fails its run. Otherwise it is a finding, with this reason. */
export function counts(reason: FindingReason, policy: Policy): boolean {
  return factsOf(reason).counts?.(policy) ?? false;
}

export function factsOf(reason: FindingReason): Reason {
  return REASONS[reason];
}
