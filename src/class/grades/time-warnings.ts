import { listIds } from '../../base/first-names.ts';
import type { LatePolicy } from '../record/grade-spec.ts';
import type { ClassEntry } from '../record/journal-record.ts';
import { timeOfEntry } from '../tables/read-time.ts';
import { judgeLateness } from './judge-lateness.ts';

const TOLD_MAX = 10;

/** Warnings about times that the late policy lacks, or that a platform contradicts. */
export function timeWarnings(entries: readonly ClassEntry[], policy: LatePolicy | null): string[] {
  const about = (what: string, isMeant: (entry: ClassEntry) => boolean) => {
    const meant = entries.filter((entry) => entry.digest !== '' && isMeant(entry));
    return meant.length === 0 ? [] : [`${what}: ${listIds(meant, TOLD_MAX)}`];
  };
  const outdated = about(
    'the platform’s table has a later commit than the one that is graded',
    ({ dating }) => dating?.status === 'listed' && dating.otherTime !== undefined,
  );
  if (policy === null) {
    return [
      ...outdated,
      ...about(
        'the graded code is not a commit of the platform’s table',
        ({ dating }) => dating?.status === 'unlisted',
      ),
      ...about('late in Canvas, but the config has no late policy', ({ upload }) => upload?.isLate === true),
    ];
  }
  const judged = (entry: ClassEntry) => judgeLateness(entry, { latePolicy: policy });
  const deadlineMs = Date.parse(policy.deadline);
  return [
    ...outdated,
    ...about(
      'counted as on time, because no roster has their submitted_at',
      (entry) =>
        timeOfEntry(entry) === undefined && entry.upload?.isLate === undefined && judged(entry).question === undefined,
    ),
    ...about(
      'late in Canvas, but counted as on time by their submitted_at',
      ({ submittedAtMs, upload }) => upload?.isLate === true && submittedAtMs !== null && submittedAtMs <= deadlineMs,
    ),
    ...about(
      'on time in Canvas, perhaps because of an extension there, but counted as late by their submitted_at',
      (entry) => entry.upload?.isLate === false && Boolean(judged(entry).late?.lateByMs),
    ),
    ...about(
      `their own deadline is earlier than that of the class, ${policy.deadline}`,
      ({ extension }) => (extension?.deadlineMs ?? deadlineMs) < deadlineMs,
    ),
  ];
}
