import { known } from '../../base/assert.ts';
import type { Attempt, RosterEntry } from '../people/roster.ts';
import type { LatePolicy } from '../record/grade-spec.ts';
import type { ClassEntry, Commit, Dating, StatedTime } from '../record/journal-record.ts';
import { compareTimes } from '../tables/stated-time.ts';

/** The clock of a student's computer may be this far ahead of the platform's. */
const CLOCK_ERROR_MS = 600_000;

type Times = Pick<ClassEntry, 'platformTime' | 'conflictingTime' | 'dating'> & { time: StatedTime | undefined };

interface Sources {
  stated: Pick<RosterEntry, 'attempts'>;
  /** The time in today's rosters of the staff. */
  ofStaff: StatedTime | undefined;
  /** The time that the run had, and whether the staff says that it holds for today's code. */
  kept: StatedTime | undefined;
  keepsTime: boolean;
  /** The student's entry of the last start, unless its submission has been replaced. */
  before: ClassEntry | undefined;
  /** True if the submission was read at this start. */
  isRead: boolean;
  policy: LatePolicy | null;
}

/** `time` is that of a commit which is listed. */
interface Comparison {
  dating: Dating;
  time?: StatedTime;
}

/**
 * Corrects a student's times by a table that dates commits. A row that names the graded commit settles what the order
 * of tables and downloads can only suggest. Only the staff's time goes before it.
 */
export function timesOfCommit(entry: ClassEntry, ofStudent: Times, sources: Sources): Times {
  const { ofStaff, kept, keepsTime, before, policy } = sources;
  const { platformTime: last, dating: earlier } = before ?? {};
  const today = compareToday(entry, sources);
  const dating = today?.dating ?? earlier;
  if (dating === undefined) return ofStudent;
  const isCorrected = kept !== undefined && last !== undefined && compareTimes(kept, last, policy) !== 0;
  const settled = ofStaff ?? (keepsTime || isCorrected || earlier?.status === 'settled' ? kept : undefined);
  if (today === undefined || dating.status === 'unchecked') {
    if (settled !== undefined && settled === ofStudent.time) return { ...ofStudent, dating: { status: 'settled' } };
    return { ...ofStudent, dating: earlier?.status === 'listed' && ofStudent.time === last ? earlier : dating };
  }
  const platform = today.time === undefined ? {} : { platformTime: today.time };
  if (settled !== undefined) return { time: settled, ...platform, dating: { status: 'settled' } };
  return { time: today.time ?? '', ...platform, dating };
}

function compareToday(
  { commit, digest }: ClassEntry,
  { stated: { attempts = [] }, before, isRead, policy }: Sources,
): Comparison | undefined {
  const { platformTime: last, dating } = before ?? {};
  // Stored code whose commit is unknown keeps the time that it has.
  if (attempts.length === 0 || digest === '' || (!isRead && commit === undefined && last !== undefined))
    return undefined;
  // The same files may have had a row in an earlier table, also under another commit.
  const proven = dating?.status === 'listed' && last !== undefined && commit ? [{ time: last, hash: commit.hash }] : [];
  return compare(commit, [...proven, ...attempts], policy);
}

/** The date inside a commit never becomes the time of submission, because its author chooses it. It only raises doubts. */
function compare(commit: Commit | undefined, attempts: readonly Attempt[], policy: LatePolicy | null): Comparison {
  const inOrder = attempts.toSorted((a, b) => compareTimes(a.time, b.time, policy) || 0);
  const last = known(inOrder.at(-1), 'last attempt');
  if (commit === undefined || commit.hash === '' || commit.isChanged) return { dating: { status: 'unlisted' } };
  const commits = [commit, ...(commit.sameCode ?? [])];
  const isOwn = ({ hash: listed, time }: Attempt): boolean =>
    commits.some(({ hash, timeMs }) =>
      listed === undefined
        ? timeMs !== undefined && compareTimes(time, timeMs, policy) === 0
        : hash.startsWith(listed) || listed.startsWith(hash),
    );
  // Code that is submitted again was already there the first time.
  const own = inOrder.find(isOwn);
  if (own !== undefined)
    return { dating: { status: 'listed', ...(!isOwn(last) && { otherTime: last.time }) }, time: own.time };
  const otherTime = commits
    .flatMap(({ timeMs }) => timeMs ?? [])
    .find((timeMs) => !(compareTimes(timeMs - CLOCK_ERROR_MS, last.time, policy) > 0));
  if (last.hash !== undefined || otherTime === undefined) return { dating: { status: 'unlisted' } };
  return { dating: { status: 'unchecked', otherTime } };
}
