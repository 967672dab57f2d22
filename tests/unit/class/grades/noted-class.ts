import { run, SPEC, type Student } from './small-class.ts';

const DEADLINE = '2026-10-01T12:00:00Z';
const WAIVED_RULE = 'raft.one-vote-per-term';

/** The small class's tests, with a waiver and a late policy. The first late day is free. */
export const NOTED_SPEC = {
  ...SPEC,
  waive: [WAIVED_RULE],
  latePolicy: { deadline: DEADLINE, graceMinutes: 0, lateDays: 1, penaltyPerDay: 0.25 },
};

interface Facts {
  work?: 'passed' | 'failed' | 'waived' | 'undecided' | 'absent';
  daysLate?: number;
  /** The points that the staff have added. */
  added?: number;
  isExcused?: boolean;
  group?: string;
  name?: string;
  /** The measure that the first test reports. */
  cost?: number;
  /** The digest of all runs. */
  runsAs?: string;
}

const STATUSES = { passed: 'passed', waived: 'passed', failed: 'failed', undecided: 'inconclusive' } as const;

/** A student of that class, whose score has other causes besides the code. */
export function notedStudent(id: string, facts: Facts = {}): Student {
  const { work = 'passed', daysLate = 0, added, isExcused, group, name = id.toUpperCase(), cost = 1, runsAs } = facts;
  const digest = work === 'absent' ? '' : `code of ${id}`;
  const person = {
    id,
    student: { name, login: `login-${id}`, ...(group && { group }), ...(isExcused && { excused: 'yes' }) },
    ...(added !== undefined && { adjustments: [{ points: added, reason: 'see the review', digest }] }),
  };
  if (work === 'absent') return person;
  const breach = { ...run('failed').failure, rule: WAIVED_RULE, reason: 'waived', key: 'breach' };
  return {
    ...person,
    submittedAtMs: Date.parse(DEADLINE) + 86_400_000 * daysLate - 1_000,
    fate: () => STATUSES[work],
    ...(runsAs && { runsAs: () => runsAs }),
    runFacts: work === 'waived' ? { findings: [breach] } : {},
    firstFacts: ({ testId }) =>
      testId === '2A/initial-election' ? { measures: [{ name: 'messages', value: cost }] } : {},
  };
}
