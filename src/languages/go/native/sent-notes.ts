import { UNREAD } from '../../../harness/nodes/variables/value.ts';
import { KIND } from '../release/layouts/go-types.ts';
import type { NotedRoot, NotedTurn, NotedValue, ProcessNotes } from '../wasm/process-notes.ts';
import { receiverOf } from '../wasm/variables/go-variables.ts';
import { type SentType, SentValue, UNSENT } from './sent-value.ts';
import { shown } from './shown-values.ts';

export interface SentNote {
  kind: string;
  /** Undefined for nil. */
  values: (SentValue | undefined)[];
}

/** These three are the limits of `src/languages/go/guest/native/node`. */
const NOTE_BYTES_MAX = 4 * 2 ** 20;
const TYPE_BYTES_MAX = 64 * 2 ** 10;
const DEPTH_MAX = 32;
const VALUES_MAX = 64;
const WRITES_MAX = 10_000;
const NAME_CHARS_MAX = 200;
const NUMBER_BYTES_MAX = 10;
const IDENTIFIER = /^[\p{L}\p{N}_]+$/u;

/**
 * Reads the notes of a native process (`src/languages/go/guest/native/node/notes.go`). Any code of the run may have written them.
 *
 * @throws RangeError from each method for bytes that it cannot read.
 */
export class SentNotes implements ProcessNotes {
  goroutine = 0;
  isPanicking = false;
  readonly #types = new Map<number, SentType>();
  /** By the number of a note: the label with which its goroutine went on. */
  readonly #labels = [-1];
  /** By address. */
  readonly #servers = new Map<number, SentValue>();

  /** The parts of the roots of a traced build, by their numbers. */
  readonly #parts = [undefined, new SentValue(UNSENT, 0, '')];
  readonly #roots = new Map<number, NotedRoot>();

  rootAt(address: number): NotedRoot {
    const root = this.#roots.get(address) ?? { name: '', writes: [] };
    this.#roots.set(address, root);
    return root;
  }

  /** Takes the writes to roots, each after its new parts (`src/languages/go/guest-trace/node/trace-roots.go`). */
  addValues(bytes: Buffer): void {
    for (const reader = new Reader(bytes, NOTE_BYTES_MAX); !reader.isDone;) {
      const part = this.#value(reader, 0);
      if (part !== undefined) this.#addPart(part, reader);
      else this.#addWrite(reader);
    }
  }

  #addPart(part: SentValue, reader: Reader): void {
    const isRoot = part.type.kind === KIND.pointer && this.#roots.has(part.number);
    for (let left = reader.number(); left > 0; left--) part.parts.push(this.#parts[reader.number()]);
    part.shown = isRoot && part.parts[0] ? `→ ${receiverOf(part.parts[0].type)}` : shown(part);
    part.parts = [];
    this.#parts.push(part);
  }

  #addWrite(reader: Reader): void {
    const address = reader.number();
    const root = this.rootAt(address);
    const site = reader.number();
    const whole = this.#parts[reader.number()];
    if (whole?.type === UNSENT) {
      // The trace has dropped this root, and another one may get its address.
      root.writes.push({ site: -1, value: UNREAD });
      this.#roots.delete(address);
      return;
    }
    if (whole?.shown === undefined) throw new RangeError('a root cannot be read');
    root.name = receiverOf(whole.type);
    // Nobody takes the writes to the result of a constructor that is no node's.
    if (root.writes.push({ site, value: whole.shown }) > WRITES_MAX) root.writes = [{ site: -1, value: whole.shown }];
  }

  readLines(bytes: Buffer): NotedTurn[] {
    const turns: NotedTurn[] = [];
    for (const reader = new Reader(bytes, NOTE_BYTES_MAX); !reader.isDone;) {
      const entry = reader.number();
      if (entry !== 0) turns.at(-1)?.entries.push(entry);
      else
        turns.push({
          goroutine: reader.number(),
          label: this.#labels[reader.number()] ?? -1,
          marks: reader.number(),
          entries: [],
        });
    }
    return turns;
  }

  addType(bytes: Buffer): void {
    const reader = new Reader(bytes, TYPE_BYTES_MAX);
    const head = { address: reader.number(), kind: reader.number(), size: reader.number(), name: reader.name() };
    const isText = head.kind === KIND.string || (head.kind === KIND.slice && reader.number() === KIND.uint8);
    const fieldNames: string[] = [];
    while (!reader.isDone) fieldNames.push(reader.name());
    if (!fieldNames.every((name) => IDENTIFIER.test(name))) throw new RangeError('a field has no name');
    this.#types.set(head.address, { ...head, isDirect: false, isText, fieldNames });
  }

  read(bytes: Buffer): SentNote {
    const reader = new Reader(bytes, NOTE_BYTES_MAX);
    const kind = reader.name();
    this.goroutine = reader.number();
    this.#labels.push(this.#labels[reader.number()] ?? -1);
    this.isPanicking = reader.number() !== 0;
    const values: SentNote['values'] = [];
    while (!reader.isDone && values.length < VALUES_MAX) values.push(this.#value(reader, 0));
    if (kind === 'outline') this.#update(values);
    return { kind, values };
  }

  labelOf(): number {
    return this.#labels.at(-1) ?? -1;
  }

  setLabel(_goroutine: number, label: number): void {
    this.#labels[this.#labels.length - 1] = label;
  }

  follow({ at }: NotedValue): NotedValue | undefined {
    return this.#servers.get(at);
  }

  #update([address, outline]: SentNote['values']): void {
    if (outline?.type.kind !== KIND.struct) throw new RangeError('a server cannot be read');
    outline.at = Number(address?.scalar);
    const server = this.#servers.get(outline.at);
    if (server?.type === outline.type) server.parts = outline.parts;
    else this.#servers.set(outline.at, outline);
  }

  #value(reader: Reader, depth: number): SentValue | undefined {
    const number = reader.number();
    if (number === 0) return undefined;
    if (number === UNSENT.address) return new SentValue(UNSENT, 0, '');
    const type = this.#types.get(number);
    if (type === undefined || depth === DEPTH_MAX) throw new RangeError('a value cannot be read');
    const value = new SentValue(type, reader.number(), reader.text('latin1'));
    for (let left = reader.number(); left > 0; left--) value.parts.push(this.#value(reader, depth + 1));
    if (type.kind === KIND.pointer && value.parts[0]) value.parts[0].at = value.number;
    return value;
  }
}

class Reader {
  readonly #bytes: Buffer;
  #offset = 0;

  constructor(bytes: Buffer, bytesMax: number) {
    if (bytes.length > bytesMax) throw new RangeError('a note is too long');
    this.#bytes = bytes;
  }

  get isDone(): boolean {
    return this.#offset === this.#bytes.length;
  }

  /** Each byte has seven bits, the lowest first. */
  number(): number {
    for (let number = 0, unit = 1, count = 0; count < NUMBER_BYTES_MAX && !this.isDone; unit *= 128, count++) {
      const byte = this.#bytes[this.#offset++]!;
      number += unit * (byte & 127);
      if (byte < 128) return number;
    }
    throw new RangeError('a number has no end');
  }

  text(encoding: BufferEncoding): string {
    const length = this.number();
    this.#offset += length;
    if (this.#offset > this.#bytes.length) throw new RangeError('a text has no end');
    return length === 0 ? '' : this.#bytes.toString(encoding, this.#offset - length, this.#offset);
  }

  name(): string {
    return this.text('utf8').slice(0, NAME_CHARS_MAX);
  }
}
