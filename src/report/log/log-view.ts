import type { LogEntry } from '../../testkit/lab-test/observed-run/log-entry.ts';

/** The part of a log that somebody wants to read. */
export interface LogView {
  /** Names of nodes, or numbers of servers. Faults and marked steps are shown whichever these are. */
  servers?: readonly string[] | undefined;
  fromMs?: number | undefined;
  toMs?: number | undefined;
  /** False to show every repeat. */
  folds?: boolean | undefined;
}

export const LOG_MARKS: Readonly<Record<LogEntry['kind'], string>> = {
  print: ' ',
  fault: '!',
  before: '✓',
  origin: '→',
  mistake: '✗',
  consequence: '→',
};

/** A line is a repeat if it equals one of so many different lines before it: a round of heartbeats among seven servers. */
const RECENT_MAX = 32;

/** The entries that a view shows. A log may be larger than memory, so they are made one by one. */
export function viewed(entries: Iterable<LogEntry>, view: LogView): Iterable<LogEntry> {
  return view.folds === false ? filtered(entries, view) : folded(filtered(entries, view));
}

/** `2` names server 2, worker 2 and n2, but no client. Spaces do not matter. */
export function namesNode(word: string, node: string): boolean {
  if (/^\d+$/.test(word)) return /\d+$/.exec(node)?.[0] === word && !/^(?:client|clerk|c\d)/.test(node);
  return word.replaceAll(' ', '') === node.replaceAll(' ', '');
}

export function repeatsText({ repeats }: LogEntry): string {
  return repeats === undefined ? '' : `(${repeats.times} times since ${repeats.sinceMs.toFixed(1)} ms)`;
}

/** Screens round their times, and a time that is copied from a row includes that row. */
export function isInPeriod(atMs: number, { fromMs = 0, toMs = Number.POSITIVE_INFINITY }: LogView): boolean {
  return [atMs, Number(atMs.toFixed(1)), Math.round(atMs * 10) / 10, Math.round(atMs)].some(
    (ms) => fromMs <= ms && ms <= toMs,
  );
}

function* filtered(entries: Iterable<LogEntry>, view: LogView): Generator<LogEntry> {
  const { servers } = view;
  for (const entry of entries) {
    if (!isInPeriod(entry.atMs, view)) continue;
    if (entry.kind !== 'print' || (servers?.some((word) => namesNode(word, entry.who)) ?? true)) yield entry;
  }
}

/**
 * Folds each stretch that only repeats recent lines, in whatever order. The last of equal lines stands for them all, so
 * what a server has printed last stays last. No fold reaches across a new line, a fault or a marked step.
 */
function* folded(entries: Iterable<LogEntry>): Generator<LogEntry> {
  const recent = new Set<string>();
  let stretch = new Stretch();
  for (const entry of entries) {
    const key = `${entry.who}\n${entry.text}`;
    if (entry.kind === 'print' && recent.delete(key)) stretch.add(key, entry);
    else {
      yield* stretch.entries;
      yield entry;
      stretch = new Stretch();
    }
    if (entry.kind === 'print') recent.add(key);
    else recent.clear();
    if (recent.size > RECENT_MAX) recent.delete(recent.values().next().value ?? '');
  }
  yield* stretch.entries;
}

/** Repeats that follow each other. */
class Stretch {
  readonly #first: LogEntry[] = [];
  readonly #last = new Map<string, LogEntry>();

  add(key: string, entry: LogEntry): void {
    if (this.#first.length <= 2 * RECENT_MAX) this.#first.push(entry);
    const before = this.#last.get(key);
    const { times = 1, sinceMs = before?.atMs ?? 0 } = before?.repeats ?? {};
    this.#last.delete(key);
    this.#last.set(key, before === undefined ? entry : { ...entry, repeats: { times: times + 1, sinceMs } });
  }

  /** A fold hides the order of its lines, so it has to save more than half of them. */
  get entries(): Iterable<LogEntry> {
    return this.#first.length > 2 * this.#last.size ? this.#last.values() : this.#first;
  }
}
