import { NOTICE_LEVEL } from '../../../harness/nodes/diagnostic.ts';
import { NOTE } from '../../../harness/nodes/effects/format.ts';
import type { GoInstance } from './go-instance.ts';

/** A program can name any number of counters. */
const COUNTERS_MAX = 64;
/** Address, size and name (`src/languages/go/guest/node/counters.go`). */
const PLACE = /^(\d{1,10}) ([1248]) (.{1,300})$/;
const NOTE_BEGINS = `${NOTE.log}0\t${NOTICE_LEVEL}\t"counters `;

/** A counter in a program's memory. */
interface Place {
  name: string;
  start: number;
  end: number;
}

/**
 * One program's copies of the shared counters. Only one node runs at a time, so it is enough to write the values into a program
 * before it runs, and to read them afterwards.
 */
export class CounterCopies {
  readonly #shared: SharedCounters;
  readonly #places: Place[];

  constructor(shared: SharedCounters, places: readonly Place[] = []) {
    this.#shared = shared;
    this.#places = [...places];
  }

  /** For a copy of the program. */
  copy(): CounterCopies {
    return new CounterCopies(this.#shared, this.#places);
  }

  /** Takes a program's line about a counter. The first program with a counter gives it its value. */
  add(line: string, memory: Buffer): void {
    const [, address, size, name] = PLACE.exec(line) ?? [];
    const [start, end] = [Number(address), Number(address) + Number(size)];
    if (name === undefined || end > memory.length || this.#places.length === COUNTERS_MAX) return;
    this.#places.push({ name, start, end });
    memory.write(this.#shared.get(name), start, end - start, 'hex');
  }

  writeTo(instance: GoInstance): void {
    for (const { name, start, end } of this.#places)
      instance.bytes.write(this.#shared.get(name), start, end - start, 'hex');
  }

  readFrom(instance: GoInstance): void {
    for (const { name, start, end } of this.#places) this.#shared.set(name, instance.bytes.toString('hex', start, end));
  }
}

/** The package counters that the course's servers and clerks share, because they run in one process. */
export class SharedCounters {
  /** Name → the variable's bytes in hex. */
  #values = new Map<string, string>();
  #hasChanged = false;

  /** Empty for a counter that no program has had yet. */
  get(name: string): string {
    return this.#values.get(name) ?? '';
  }

  set(name: string, value: string): void {
    if (value === this.#values.get(name) || (this.#values.size === COUNTERS_MAX && !this.#values.has(name))) return;
    this.#values.set(name, value);
    this.#hasChanged = true;
  }

  /** A note with all values, for the nodes in other processes; empty if none has changed since the last one. */
  takeNote(): string {
    if (!this.#hasChanged) return '';
    this.#hasChanged = false;
    return `${NOTE_BEGINS}${Buffer.from(JSON.stringify([...this.#values])).toString('base64')}"\n`;
  }

  /** Takes the values from another process ({@link countersIn}). */
  restore(text: string): void {
    this.#values = new Map(JSON.parse(Buffer.from(text, 'base64').toString()));
  }
}

/** The values with which the notes of a step begin; undefined if it has changed none. */
export function countersIn(notes: string): string | undefined {
  return notes.startsWith(NOTE_BEGINS) ? notes.slice(NOTE_BEGINS.length, notes.indexOf('"\n')) : undefined;
}
