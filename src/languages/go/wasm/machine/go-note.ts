import { type GoType, GoTypes, KIND } from '../../release/layouts/go-types.ts';
import { wholeAt } from '../../release/layouts/go-values.ts';
import type { GoInstance } from '../go-instance.ts';
import type { NotedModule, NotedValue, ProcessNotes } from '../process-notes.ts';
import type { GoProcess } from './go-process.ts';

/** Offsets in a note (`src/languages/go/guest/system/notes.go`). */
const NOTE = { values: 16, count: 24 } as const;
const VALUES_MAX = 16;
const ANY_BYTES = 16;
/** Half of V8's limit for a string, beyond which Node throws an error that is no RangeError. */
const TEXT_BYTES_MAX = 2 ** 28;
/** The offset of the innermost panic in the record of a goroutine, which Go's linker knows, too. */
const PANIC_AT = 32;
/** The offset of `g.m`. An `m` begins with its own goroutine `g0`, and has `curg` within this many bytes. */
const THREAD_AT = 48;
const THREAD_BYTES = 512;
/** No version of Go has a larger record of a goroutine. */
const GOROUTINE_BYTES = 1_024;
/** The number of labels, with room for the profiler's empty set behind the last. */
export const LABELS_MAX = 8_000;

/**
 * A value in the memory of a program. One on a stack can be read only during its note.
 *
 * @throws RangeError from each method for an address outside of the memory.
 */
class MemoryValue implements NotedValue {
  readonly type: GoType;
  readonly at: number;
  readonly #notes: GoNotes;

  constructor(notes: GoNotes, type: GoType, at: number) {
    this.#notes = notes;
    this.type = type;
    this.at = at;
  }

  get address(): number {
    return this.#notes.types.word(this.at);
  }

  get target(): NotedValue | undefined {
    const { types } = this.#notes;
    const { kind } = this.type;
    if (kind !== KIND.pointer && kind !== KIND.interface) return this;
    if (this.address === 0) return undefined;
    const [type, at] =
      kind === KIND.pointer
        ? [types.part(this.type), this.address]
        : types.content(this.at, types.count(this.type) > 0)!;
    return new MemoryValue(this.#notes, type, at).target;
  }

  get isInteger(): boolean {
    return this.type.kind > KIND.bool && this.type.kind <= KIND.uintptr;
  }

  get scalar(): string | undefined {
    const isWhole = this.isInteger || this.type.kind === KIND.bool;
    return isWhole ? wholeAt(this.#notes.instance, this.type, this.at) : undefined;
  }

  get bytes(): string | undefined {
    const { kind } = this.type;
    const isText =
      kind === KIND.string || (kind === KIND.slice && this.#notes.types.part(this.type).kind === KIND.uint8);
    return isText ? this.#notes.textAt(this.at) : undefined;
  }

  get fields(): [name: string, value: NotedValue][] {
    if (this.type.kind !== KIND.struct) return [];
    const fields = this.#notes.types.fields(this.type);
    return fields.map(({ name, type, offset }) => [name, new MemoryValue(this.#notes, type, this.at + offset)]);
  }

  *items(): Generator<NotedValue> {
    const { types } = this.#notes;
    const { kind } = this.type;
    if (kind !== KIND.slice && kind !== KIND.array) return;
    const [first, count] =
      kind === KIND.slice ? [this.address, types.word(this.at + 8)] : [this.at, types.count(this.type)];
    const element = types.part(this.type);
    for (let index = 0; index < count; index++)
      yield new MemoryValue(this.#notes, element, first + index * element.size);
  }
}

/** Reads the notes of a process, and labels its goroutines. */
export class GoNotes implements ProcessNotes {
  readonly module: NotedModule;
  readonly instance: GoInstance;
  readonly types: GoTypes;
  readonly #labels: number;
  /** The offset of the label in the record of a goroutine. */
  readonly #labelAt: number;

  /**
   * @param first the address of the first note. Its goroutine has the array of labels as its label.
   * @throws RangeError if that label is not found.
   */
  constructor({ instance, roots, map }: GoProcess, first: number) {
    this.instance = instance;
    this.types = new GoTypes(instance, instance.view.getUint32(roots, true));
    this.module = { instance, types: this.types, map };
    this.#labels = this.valuesAt(first)[0]?.address ?? -1;
    const start = instance.goroutine >>> 2;
    this.#labelAt = 4 * instance.words.subarray(start, start + GOROUTINE_BYTES / 4).indexOf(this.#labels);
    if (this.#labelAt < 0) throw new RangeError('goroutines have no labels');
  }

  /** The string at an address. A note begins with its kind. */
  textAt(at: number): string {
    const start = this.types.word(at);
    const length = this.types.word(at + 8);
    if (length > TEXT_BYTES_MAX) throw new RangeError('a text is too long');
    return this.instance.bytes.toString('latin1', start, start + length);
  }

  /** The values of a note; undefined for nil. */
  valuesAt(note: number): (NotedValue | undefined)[] {
    const { types } = this;
    return Array.from({ length: Math.min(VALUES_MAX, types.word(note + NOTE.count)) }, (_, index) => {
      const content = types.content(types.word(note + NOTE.values) + index * ANY_BYTES, false);
      return content && new MemoryValue(this, ...content);
    });
  }

  /** Go ends a panic on the stack of its thread. The goroutine that has panicked is then among the fields of that thread. */
  get goroutine(): number {
    const { goroutine, words } = this.instance;
    const threadOf = (each: number) => words[(each + THREAD_AT) >>> 2] ?? 0;
    const thread = threadOf(goroutine);
    if (thread === 0 || words[thread >>> 2] !== goroutine) return goroutine;
    const fields = words.subarray(thread >>> 2, (thread + THREAD_BYTES) >>> 2);
    return fields.find((each) => threadOf(each) === thread && this.#panics(each)) ?? goroutine;
  }

  get isPanicking(): boolean {
    return this.#panics(this.goroutine);
  }

  #panics(goroutine: number): boolean {
    return this.instance.words[(goroutine + PANIC_AT) >>> 2] !== 0;
  }

  follow(server: NotedValue): NotedValue {
    return server;
  }

  labelOf(goroutine: number): number {
    const label = (this.instance.words[(goroutine + this.#labelAt) >>> 2] ?? 0) - this.#labels;
    return label >= 0 && label < LABELS_MAX ? label : -1;
  }

  /** A label that the program has set for its profiler stays. */
  setLabel(goroutine: number, label: number): void {
    const at = (goroutine + this.#labelAt) >>> 2;
    if (this.instance.words[at] === 0 || this.labelOf(goroutine) >= 0)
      this.instance.words[at] = label < 0 ? 0 : this.#labels + label;
  }
}
