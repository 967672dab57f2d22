import type { ClassEntry, StatedTime } from '../record/journal-record.ts';
import { readTime, type TimeContext } from './read-time.ts';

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
