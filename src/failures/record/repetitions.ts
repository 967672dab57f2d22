import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedMessage } from '../../testkit/lab-test/observed-run/run-record.ts';
import { field, nameOf } from './describe-step.ts';

/** Something that happened again and again, with the same outcome. */
export interface Repetition {
  /** `server 1 refused the same AppendEntries of server 0`. */
  text: string;
  /** The events, in the order of time. */
  events: readonly number[];
  /** The server to which it happened. */
  node: number;
}

/** Less often it is no pattern. */
const TIMES_MIN = 10;

/** A repetition tells why a run hangs only if it was still going on in the last part of the run. */
const LAST_PART = 0.9;

/**
 * Finds what was repeated until the end of a run, the most frequent first: requests that were refused for the same reason, votes that
 * were refused, and requests that nobody replied to.
 */
export function findRepetitions(run: RecordedRun): Repetition[] {
  const series = new Map<string, Repetition & { events: number[] }>();
  for (const message of run.record.messages) {
    const { arrived, to } = message;
    const pattern = run.isClient(message.from) || arrived === undefined ? undefined : patternOf(run, message);
    if (pattern === undefined) continue;
    const known = series.get(pattern.key) ?? { text: pattern.text, events: [], node: to };
    known.events.push(arrived!);
    series.set(pattern.key, known);
  }
  return [...series.values()]
    .filter(({ events }) => events.length >= TIMES_MIN)
    .filter(({ events }) => (run.step(events.at(-1))?.atMs ?? 0) >= run.record.endMs * LAST_PART)
    .sort((a, b) => b.events.length - a.events.length);
}

/** Messages with the same key had the same end. */
function patternOf(run: RecordedRun, message: RecordedMessage): { key: string; text: string } | undefined {
  const { from, to, method, replied, value } = message;
  const ends = `${from} ${to} ${method}`;
  const [sender, receiver] = [run.name(from), run.name(to)];
  if (replied === undefined) return { key: ends, text: `${receiver} never replied to ${nameOf(message)} of ${sender}` };
  if (value === undefined) return undefined;
  // Most replies refuse nothing, and need not be read.
  if (!run.record.texts[value]?.includes('false')) return undefined;
  const reply = run.value(value);
  if (field(reply, 'voteGranted') === false) {
    return { key: `${to} vote`, text: `${receiver} denied its vote` };
  }
  if (field(reply, 'success') !== false) return undefined;
  const text = `${receiver} rejected the same ${nameOf(message)} from ${sender}`;
  return { key: `${ends} ${shapeOf(run, message)} ${value}`, text };
}

/** Arguments without their lists: a leader that repeats itself may have more to send each time. */
function shapeOf(run: RecordedRun, { args }: RecordedMessage): string {
  return JSON.stringify(run.value(args), (_name, value: unknown) => (Array.isArray(value) ? [] : value));
}
