import { known } from '../../base/assert.ts';
import { LabsError } from '../../base/errors.ts';
import type { Attempt, RosterEntry } from '../people/roster.ts';
import type { LatePolicy } from '../record/grade-spec.ts';
import type { ClassEntry, Commit, Dating, StatedTime } from '../record/journal-record.ts';
import { compareTimes, spanOf, statedTime, timeOfEntry } from '../tables/read-time.ts';
import type { FoundSubmission } from './found-submission.ts';
import { uploadOf, uploadOrder } from './upload-order.ts';

export interface TimeSources {
  earlier: ClassEntry | undefined;
  /** The submission that was read at this start. */
  source: FoundSubmission | undefined;
  /** The times in today's rosters. */
  stated: Pick<RosterEntry, 'time' | 'platformTime' | 'attempts'>;
  /** True if the staff says that the time which the run had holds for today's code, too. */
  keepsTime: boolean;
  policy: LatePolicy | null;
}

/** The clock of a student's computer may be this far ahead of the platform's. */
const CLOCK_ERROR_MS = 600_000;

type Times = Pick<ClassEntry, 'platformTime' | 'conflictingTime' | 'dating'> & { time: StatedTime | undefined };

/** The sources, and what {@link withTime} has made of them. */
interface Sources extends TimeSources {
  /** The times in today's rosters of the staff and of a platform, unless they belong to replaced code. */
  ofStaff: StatedTime | undefined;
  ofTable: StatedTime | undefined;
  ofDownload: StatedTime | undefined;
  /** The time that the run had. */
  kept: StatedTime | undefined;
  /** The student's entry of the last start, unless its submission has been replaced. */
  before: ClassEntry | undefined;
}

/** `time` is that of a commit which is listed. */
interface Comparison {
  dating: Dating;
  time?: StatedTime;
}

/**
 * The entry with the time of its code: that of the staff, else of a platform, else of an earlier start. A time belongs to
 * one version of the code. New code neither inherits it, nor gets it from a roster that is used again.
 *
 * @throws LabsError if a late policy needs a download's time, and its zone is unknown.
 */
export function withTime(entry: ClassEntry, sources: TimeSources): ClassEntry {
  const { earlier, source, stated, keepsTime, policy } = sources;
  const isReplaced = isOtherCode(entry, sources);
  const replaced = replacedBy(earlier, isReplaced);
  const ofDownload = downloadTime(sources);
  const isNew = isReplaced || (uploadOrder(source, earlier) === 'newer' && ofDownload !== undefined);
  const before = isNew ? undefined : earlier;
  const kept = (before && timeOfEntry(before)) || (keepsTime ? lastTimeIn(replaced) : undefined);
  const unlessOutdated = (time: StatedTime | undefined) => {
    if (!time) return undefined;
    const owners = replaced.filter(({ times }) => times.some((each) => isSame(time, each, policy)));
    const isOwn = isSame(time, kept, policy) || owners.some(({ digest }) => digest === entry.digest);
    return owners.length === 0 || isOwn ? time : undefined;
  };
  const [ofStaff, ofTable] = [unlessOutdated(stated.time), unlessOutdated(stated.platformTime)];
  const all = { ...sources, ofStaff, ofTable, ofDownload, kept, before };
  const { news, ...platform } = platformTimes(all);
  const isBlank = !entry.isMissing && (stated.platformTime === '' || before?.submittedAtText === '');
  const ofStudent = { time: ofStaff ?? news ?? kept ?? ofDownload ?? (isBlank ? '' : undefined), ...platform };
  const { time, ...evidence } = timesOfCommit(entry, ofStudent, all);
  const upload = uploadOf(source, earlier, isReplaced && !keepsTime);
  // Code that never had a time keeps that, too.
  const hasPast = replaced.length > 0 && !(keepsTime && time === undefined);
  return {
    ...withoutTime(entry),
    ...timeFields(time, policy),
    ...evidence,
    ...(hasPast && { replaced }),
    ...(upload && { upload }),
  };
}

function isSame(a: StatedTime, b: StatedTime | undefined, policy: LatePolicy | null): boolean {
  return b !== undefined && compareTimes(a, b, policy) === 0;
}

function isOtherCode({ digest }: ClassEntry, { earlier, source }: TimeSources): boolean {
  if (earlier === undefined || [digest, ''].includes(earlier.digest)) return false;
  // Another version of labs may take other files from the same upload.
  const isSameUpload = uploadOrder(source, earlier) === 'same' && earlier.question === undefined;
  return !isSameUpload || (earlier.replaced ?? []).some((old) => old.digest === digest);
}

/**
 * A platform's time for the code; `news` is one that the run did not know. A time that moves while the code stays, or that
 * goes back, shows a table and a download of different days.
 */
function platformTimes(sources: Sources): Omit<Times, 'time'> & { news?: StatedTime } {
  const { ofStaff, ofTable, ofDownload, before, earlier, keepsTime, policy } = sources;
  const stored = before?.platformTime ?? ofDownload;
  const isKnown = ofTable === undefined || isSame(ofTable, stored, policy) || isSame(ofTable, ofDownload, policy);
  const last = stored ?? earlier?.platformTime;
  if (!isKnown && stored === undefined && !(last !== undefined && compareTimes(ofTable, last, policy) < 0))
    return { platformTime: ofTable, news: ofTable };
  const conflictingTime = isKnown ? before?.conflictingTime : ofTable;
  if (conflictingTime === undefined || last === undefined) return stored === undefined ? {} : { platformTime: stored };
  if (ofStaff !== undefined || keepsTime) return { platformTime: conflictingTime };
  // A table that agrees again is the later one if the other was of an earlier time, or if its download says so.
  const agrees = isKnown && ofTable !== undefined && (before === undefined || timeOfEntry(before) !== undefined);
  const isOver = agrees && (ofDownload !== undefined || compareTimes(conflictingTime, last, policy) < 0);
  return { platformTime: last, ...(!isOver && { conflictingTime }) };
}

type Replaced = NonNullable<ClassEntry['replaced']>;

function lastTimeIn(replaced: Replaced): StatedTime | undefined {
  return replaced.findLast(({ times }) => times.length > 0)?.times[0];
}

function replacedBy(earlier: ClassEntry | undefined, isReplaced: boolean): Replaced {
  if (earlier === undefined) return [];
  const { digest, codeDigest, stubs, changedFiles, platformTime, replaced: older = [] } = earlier;
  if (!isReplaced) return older;
  const own = timeOfEntry(earlier);
  const code = {
    digest,
    ...(codeDigest && { codeDigest }),
    ...(stubs && { stubs }),
    ...(changedFiles && { changedFiles }),
  };
  return [...older, { ...code, times: own ? [...new Set([own, platformTime ?? own])] : [] }];
}

function withoutTime(entry: ClassEntry): ClassEntry {
  const { submittedAtText, platformTime, conflictingTime, dating, replaced, upload, ...rest } = entry;
  return rest;
}

function timeFields(
  time: StatedTime | undefined,
  policy: LatePolicy | null,
): Pick<ClassEntry, 'submittedAtMs' | 'submittedAtText'> {
  if (typeof time !== 'string') return { submittedAtMs: time ?? null };
  const span = spanOf(time, policy);
  return { submittedAtMs: 'problem' in span ? null : span.toMs, submittedAtText: time };
}

function downloadTime({ source, stated, earlier, policy }: TimeSources): StatedTime | undefined {
  if (source?.time === undefined) return undefined;
  const span = spanOf(source.time, policy);
  const hasOther = Boolean(stated.time || stated.platformTime || earlier?.submittedAtMs);
  if (!('problem' in span) || policy === null || hasOther) return statedTime(source.time);
  throw new LabsError('bad-time', `the submission time of ${source.shown} cannot be read: ${span.problem}`, {
    hint: 'set the time zone of the class, such as "America/New_York", or give the times in a roster',
  });
}

/**
 * Corrects a student's times by a table that dates commits. A row that names the graded commit settles what the order
 * of tables and downloads can only suggest. Only the staff's time goes before it.
 */
function timesOfCommit(entry: ClassEntry, ofStudent: Times, sources: Sources): Times {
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
  { stated: { attempts = [] }, before, source, policy }: Sources,
): Comparison | undefined {
  const { platformTime: last, dating } = before ?? {};
  // Stored code whose commit is unknown keeps the time that it has.
  if (attempts.length === 0 || digest === '' || (source === undefined && commit === undefined && last !== undefined))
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
