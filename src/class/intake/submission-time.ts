import { LabsError } from '../../base/errors.ts';
import type { RosterEntry } from '../people/roster.ts';
import type { LatePolicy } from '../record/grade-spec.ts';
import type { ClassEntry, StatedTime } from '../record/journal-record.ts';
import { compareTimes, spanOf, statedTime, timeOfEntry } from '../tables/stated-time.ts';
import type { FoundSubmission } from './found-submission.ts';
import { timesOfCommit } from './times-of-commit.ts';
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
  const isAnswered = ofStaff !== undefined || keepsTime;
  const { news, ...platform } = platformTimes({ ofTable, ofDownload, before, isAnswered }, sources);
  const isBlank = !entry.isMissing && (stated.platformTime === '' || before?.submittedAtText === '');
  const ofStudent = { time: ofStaff ?? news ?? kept ?? ofDownload ?? (isBlank ? '' : undefined), ...platform };
  const { time, ...evidence } = timesOfCommit(entry, ofStudent, {
    ofStaff,
    kept,
    before,
    stated,
    keepsTime,
    policy,
    isRead: source !== undefined,
  });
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

interface PlatformSources {
  ofTable: StatedTime | undefined;
  ofDownload: StatedTime | undefined;
  /** The student's entry of the last start, unless its submission has been replaced. */
  before: ClassEntry | undefined;
  /** True if the staff has given the time at this start. */
  isAnswered: boolean;
}

/**
 * A platform's time for the code; `news` is one that the run did not know. A time that moves while the code stays, or that
 * goes back, shows a table and a download of different days.
 */
function platformTimes(
  { ofTable, ofDownload, before, isAnswered }: PlatformSources,
  { earlier, policy }: TimeSources,
): Pick<ClassEntry, 'platformTime' | 'conflictingTime'> & { news?: StatedTime } {
  const known = before?.platformTime ?? ofDownload;
  const isKnown = ofTable === undefined || isSame(ofTable, known, policy) || isSame(ofTable, ofDownload, policy);
  const last = known ?? earlier?.platformTime;
  if (!isKnown && known === undefined && !(last !== undefined && compareTimes(ofTable, last, policy) < 0))
    return { platformTime: ofTable, news: ofTable };
  const conflictingTime = isKnown ? before?.conflictingTime : ofTable;
  if (conflictingTime === undefined || last === undefined) return known === undefined ? {} : { platformTime: known };
  if (isAnswered) return { platformTime: conflictingTime };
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
