import { DURING_RUN, type Named } from './during-run.ts';

/**
 * Reasons for which a violation does not fail a test.
 *
 * - `further check`: the course's tester lacks the check, and only the course's verdict was asked for.
 * - `later part`: the check belongs to a later part of the lab.
 * - `advice`: the check demands more than the hand-out, or the failure needs a fault that the course never has.
 * - `data race`: the course's grading does not look for data races either.
 * - `after Kill`: the server had left the run already, so the test could go on.
 * - `suspicion`: a step seems to break a rule of Raft, but the run shows no harm.
 * - `forgiven`: the code works in the simulation, but may not with the course's own tester and files.
 * - `holds`: a handout's test fails with holds, but its deadlines may be too short for them.
 * - `unmatched filter`: a filter of a user's scenario has caught no message.
 * - `minor`: the rule is minor, and the test is not about it.
 * - `waived`: the staff have made the rule a warning.
 */
export const FINDING_REASONS = [
  'further check',
  'later part',
  'advice',
  'data race',
  'after Kill',
  'suspicion',
  'forgiven',
  'holds',
  'unmatched filter',
  'minor',
  'waived',
] as const;

export type FindingReason = (typeof FINDING_REASONS)[number];

/** The ruling by which a violation in a run has become a finding. */
export const FINDING_RULINGS: Readonly<Partial<Record<FindingReason, Named>>> = {
  'further check': DURING_RUN.courseChecksOnly,
  'later part': DURING_RUN.laterPart,
  advice: DURING_RUN.onlyWarns,
  'after Kill': DURING_RUN.onlyWarns,
  suspicion: DURING_RUN.onlyWarns,
  forgiven: DURING_RUN.onlyWarns,
  minor: DURING_RUN.minor,
  waived: DURING_RUN.waived,
};
