import {
  READING,
  READING_CHARS,
  READING_ITEMS,
  READING_LEVEL,
  READINGS_MAX,
} from '../../../harness/nodes/variables/reading.ts';
import type { Start } from '../../../harness/nodes/variables/start-note.ts';
import { quoted, showValue, UNREAD, type Value } from '../../../harness/nodes/variables/value.ts';
import { JsonProbes } from './json-probes.ts';
import type { Outbox } from './outbox.ts';
import { Probes } from './probes.ts';
import { PromiseProbes } from './promise-probes.ts';

const { stringify } = JSON;

const DEPTH_MAX = 5;
const VALUES_MAX = 2_000;

/** The probes of a bundle, with those for promises and JSON, and the function that added prints call (`../source/source-language.ts`). */
export class ReadingProbes extends Probes {
  readonly promises: PromiseProbes = new PromiseProbes(this);
  readonly json: JsonProbes = new JsonProbes(this, this.promises);
  readonly #outbox: Outbox;
  readonly #now = Date.now;
  /** By probe: the readings of the latest millisecond. */
  readonly #counts: { atMs: number; count: number }[] = [];
  #valuesLeft = 0;

  constructor(sites: number, outbox: Outbox) {
    super(sites);
    this.#outbox = outbox;
  }

  /** Logs the value of an expression. Probes in the functions that it calls are silent. */
  read(probe: number, evaluate: () => unknown): void {
    if (this.isSampling || !this.#isDue(probe)) return;
    this.isSampling = true;
    this.#valuesLeft = VALUES_MAX;
    try {
      this.#log(probe, READING.value, showValue(this.#valueOf(evaluate(), 0), READING_CHARS));
    } catch (error) {
      this.#log(probe, READING.error, showValue(this.#valueOf(error, 0), READING_CHARS));
    } finally {
      this.isSampling = false;
    }
  }

  /** Notes a service's call of `start`. A command that has no JSON is left out, and so is a result of another form. */
  noteStart(command: unknown, result: unknown): void {
    const wasSampling = this.isSampling;
    this.isSampling = true;
    try {
      const { index, isLeader } = result as Start;
      this.#outbox.start(stringify({ command: stringify(command) ?? 'null', index: isLeader ? index : 0, isLeader }));
    } catch {
      // The run must go on as it does without notes.
    } finally {
      this.isSampling = wasSampling;
    }
  }

  #isDue(probe: number): boolean {
    const atMs = this.#now();
    if (this.#counts[probe]?.atMs !== atMs) this.#counts[probe] = { atMs, count: 0 };
    const count = ++this.#counts[probe]!.count;
    if (count === READINGS_MAX.perMs + 1) this.#log(probe, READING.tooMany, '');
    return count <= READINGS_MAX.perMs;
  }

  #log(probe: number, kind: string, text: string): void {
    this.#outbox.log(READING_LEVEL, `${probe}${kind}${text}`);
  }

  /** The host reads variables only between steps, so this reading is made inside the realm. It calls no getter. */
  #valueOf(value: unknown, depth: number): Value {
    if (typeof value === 'string') return quoted(value.length, (from, to) => value.slice(from, to));
    if (typeof value === 'function') return UNREAD;
    if (typeof value !== 'object' || value === null) return String(value);
    if (value instanceof Error) return `${value.name}: ${value.message}`;
    if (value instanceof Promise) return 'a promise';
    if (value instanceof Date) return `Date ${value.getTime()}`;
    if (ArrayBuffer.isView(value)) return `${value.byteLength} bytes`;
    if (depth === DEPTH_MAX || this.#valuesLeft-- <= 0) return UNREAD;
    const inner = (item: unknown, place: number) => (place < READING_ITEMS ? this.#valueOf(item, depth + 1) : UNREAD);
    if (Array.isArray(value) || value instanceof Set)
      return { kind: 'list', keys: [], items: [...value].reverse().map(inner).reverse() };
    if (value instanceof Map) {
      const keys = [...value.keys()].map((key, place) => showValue(inner(key, place)));
      return { kind: 'map', keys, items: [...value.values()].map(inner) };
    }
    const fields = Object.entries(Object.getOwnPropertyDescriptors(value)).filter(([, each]) => 'value' in each);
    const [keys, items] = [fields.map(([name]) => name), fields.map(([, each]): unknown => each.value)];
    for (const [names, read] of this.privates) {
      const own = read(value) ?? [];
      keys.push(...names.slice(0, own.length));
      items.push(...own);
    }
    return { kind: 'struct', keys, items: items.map(inner) };
  }
}
