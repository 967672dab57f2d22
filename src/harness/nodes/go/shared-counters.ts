import { NOTICE_LEVEL } from '../diagnostic.ts';
import { NOTE } from '../effects/format.ts';

/** A program can name any number of counters. */
const COUNTERS_MAX = 64;
/** Address, size and name (`src/sdk/go/node/counters.go`). */
const PLACE = /^(\d{1,10}) ([1248]) (.{1,300})$/;
const NOTE_BEGINS = `${NOTE.log}0\t${NOTICE_LEVEL}\t"counters `;

/** A program's copy of a counter. */
export interface CounterCopy {
  name: string;
  start: number;
  end: number;
}

/**
 * The package counters that the course's servers and clerks share, because they run in one process. Only one node runs at a
 * time, so it is enough to write the values into a program before it runs, and to read them afterwards.
 */
export class SharedCounters {
  /** Name → the variable's bytes in hex. */
  #values = new Map<string, string>();
  #hasChanged = false;

  /** The copies of a program that has told of another one. The first program with a counter gives it its value. */
  add(copies: readonly CounterCopy[], place: string, memory: Buffer): readonly CounterCopy[] {
    const [, address, size, name] = PLACE.exec(place) ?? [];
    if (name === undefined || copies.length === COUNTERS_MAX) return copies;
    const copy = { name, start: Number(address), end: Number(address) + Number(size) };
    if (copy.end > memory.length) return copies;
    if (this.#values.has(name)) this.writeTo([copy], memory);
    else if (this.#values.size < COUNTERS_MAX) this.readFrom([copy], memory);
    else return copies;
    return [...copies, copy];
  }

  writeTo(copies: readonly CounterCopy[], memory: Buffer): void {
    for (const { name, start, end } of copies) memory.write(this.#values.get(name) ?? '', start, end - start, 'hex');
  }

  readFrom(copies: readonly CounterCopy[], memory: Buffer): void {
    for (const { name, start, end } of copies) {
      const value = memory.toString('hex', start, end);
      this.#hasChanged ||= value !== this.#values.get(name);
      this.#values.set(name, value);
    }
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
