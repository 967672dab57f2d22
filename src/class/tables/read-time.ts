import { DateTime, FixedOffsetZone, Info, type Zone } from 'luxon';
import type { LatePolicy } from '../record/grade-spec.ts';
import type { ClassEntry, StatedTime } from '../record/journal-record.ts';
import { lettersOf } from './columns.ts';

/** A moment in Unix time with the assumptions behind it, or the reason for which a text is none. */
export type TimeReading = { ms: number; notes: string[] } | { problem: string };

export interface TimeContext {
  policy: Pick<LatePolicy, 'deadline' | 'timeZone'> | null;
  /** True if a date alone means that day at the hour of the course's deadline. */
  isDeadline?: boolean;
}

const CLOCK =
  /(?:T|(?<!\d))(\d{1,2}):(\d\d)(?::(\d\d)(\.\d+)?)?(?: ?([ap])\.? ?m\.?| Uhr)? ?(Z|UTC|GMT)? ?(?:([+-]\d\d?):?(\d\d)?)?(?: ([A-Z]{3,4}))?$/i;
const LANGUAGES = ['en', 'de', 'fr', 'es'] as const;
/** Of two readings of `10/1/2026`, one counts only if it alone is this near to the deadline. */
const NEAR_DAYS = 100;

/**
 * Reads a time as platforms write it and people type it: `2026-10-01 20:00:00 -0400`, `1.10.2026 20:00`,
 * `Thursday, 1 October 2026, 8:00 PM`. The time zone of this machine plays no part.
 */
export function readTime(text: string, { policy, isDeadline = false }: TimeContext): TimeReading {
  const deadline =
    policy &&
    DateTime.fromISO(policy.deadline, policy.timeZone === undefined ? { setZone: true } : { zone: policy.timeZone });
  const clock = CLOCK.exec(text);
  const [, hours, minutes, seconds = '0', fraction = '0', half, utc, offset, offsetMinutes = '00', zoneName] =
    clock ?? [];
  const dates = datesIn(text.slice(0, clock?.index));
  const unknown = { problem: `expected a date and a time, such as 2026-10-01T23:59:00-04:00, but got '${text}'` };
  const notes: string[] = [];
  let time = {
    hour: half === undefined ? Number(hours) : (Number(hours) % 12) + (/p/i.test(half) ? 12 : 0),
    minute: Number(minutes),
    second: Number(seconds),
    millisecond: Math.floor(Number(fraction) * 1_000),
  };
  if (dates.length === 0) return unknown;
  if (clock === null) {
    if (!isDeadline || deadline === null) return unknown;
    time = { hour: deadline.hour, minute: deadline.minute, second: deadline.second, millisecond: 0 };
    notes.push(`a date alone means ${deadline.toFormat('HH:mm')} on that day`);
  }
  let zone: Zone = FixedOffsetZone.parseSpecifier(`UTC${offset ?? '+0'}:${offsetMinutes}`);
  if (utc === undefined && offset === undefined) {
    // A deadline in UTC says nothing about the clocks of a class.
    if (deadline === null || (policy?.timeZone === undefined && policy?.deadline.endsWith('Z'))) {
      return { problem: `'${text}' has no time zone, and the config has no grade.latePolicy.timeZone` };
    }
    zone = deadline.zone;
    notes.push(`times without a zone are in ${zone.name}`);
  }
  const readings = dates
    .map((date) => DateTime.fromObject({ ...date, ...time }, { zone }))
    .filter((each) => each.isValid);
  if (readings.length === 0) return unknown;
  const isNear = (each: DateTime) => deadline !== null && Math.abs(each.diff(deadline).as('days')) <= NEAR_DAYS;
  const [moment, another] = readings.length === 1 ? readings : readings.filter(isNear);
  if (moment === undefined || another !== undefined) {
    return {
      problem: `'${text}' may be ${readings.map((each) => each.toISODate()).join(' or ')}: write the date in that form`,
    };
  }
  if (readings.length > 1)
    notes.push(`dates have the ${moment === readings[0] ? 'month' : 'day'} first, which puts them near the deadline`);
  if (
    zoneName !== undefined &&
    !['en-US', 'en-GB'].some((locale) => moment.setLocale(locale).offsetNameShort === zoneName)
  ) {
    return { problem: `'${zoneName}' in '${text}' is not grade.latePolicy.timeZone: write an offset, such as -04:00` };
  }
  return { ms: moment.toMillis(), notes };
}

/** The dates that a text may mean, the one with the month first before the other. */
function datesIn(text: string): { year: number; month: number; day: number }[] {
  const numbers = text.match(/\d+/g)?.map(Number) ?? [];
  const [a = 0, b = 0, c = 0] = numbers;
  const date = (year: number, month: number, day: number) => ({ year: year < 100 ? 2000 + year : year, month, day });
  if (numbers.length === 2) {
    // The weekday comes first, and `mar.` may be Tuesday.
    const month = (text.match(/\p{L}{3,}/gu) ?? []).map(monthOf).findLast((each) => each > 0);
    return month === undefined ? [] : [a > 31 ? date(a, month, b) : date(b, month, a)];
  }
  // Chinese says "in the afternoon" in front of the hour.
  if (numbers.length !== 3 || /[午晚]/.test(text)) return [];
  if (a > 31) return [date(a, b, c)];
  return a === b || /\d\./.test(text) ? [date(c, b, a)] : [date(c, a, b), date(c, b, a)];
}

let monthNames: string[] | undefined;

/** The number of the month whose name begins with a word; 0 if there is none. */
function monthOf(word: string): number {
  monthNames ??= LANGUAGES.flatMap((locale) => Info.months('long', { locale }).map(lettersOf));
  const letters = lettersOf(word);
  return (monthNames.findIndex((name) => name.startsWith(letters)) % 12) + 1;
}

/** The first and the last moment that a time may mean, or the reason for which it means none. */
export type Span = { fromMs: number; toMs: number; notes: string[] } | { problem: string };

/** A time in the form in which a run keeps it. A policy that is added or changed later finds the text as it was read. */
export function statedTime(text: string): StatedTime {
  const reading = readTime(text, { policy: null });
  return 'ms' in reading ? reading.ms : text;
}

/** The time of a submission; undefined if none is known. */
export function timeOfEntry(entry: Pick<ClassEntry, 'submittedAtMs' | 'submittedAtText'>): StatedTime | undefined {
  return entry.submittedAtText ?? entry.submittedAtMs ?? undefined;
}

/** The meaning of a time under a policy. A date alone is any minute of that day. */
export function spanOf(time: StatedTime, policy: TimeContext['policy']): Span {
  if (typeof time === 'number') return { fromMs: time, toMs: time, notes: [] };
  const reading = readTime(time, { policy });
  if ('ms' in reading) return { fromMs: reading.ms, toMs: reading.ms, notes: reading.notes };
  const [from, to] = [readTime(`${time} 00:00`, { policy }), readTime(`${time} 23:59`, { policy })];
  return 'ms' in from && 'ms' in to ? { fromMs: from.ms, toMs: to.ms, notes: to.notes } : reading;
}

/** Texts without a zone can be compared with each other in any zone. */
const ANY_ZONE = { deadline: '2000-01-01T00:00:00Z', timeZone: 'UTC' };

/** The sign of `a` − `b` in whole seconds, however the two are spelled; NaN for different texts that cannot be read. */
export function compareTimes(a: StatedTime, b: StatedTime, policy: TimeContext['policy']): number {
  if (a === b) return 0;
  const seconds = (time: StatedTime) => {
    const span = spanOf(time, policy ?? ANY_ZONE);
    return 'problem' in span ? Number.NaN : Math.floor(span.toMs / 1_000);
  };
  return Math.sign(seconds(a) - seconds(b));
}

export function shownTime(time: StatedTime): string {
  return typeof time === 'number' ? new Date(time).toISOString() : time;
}
