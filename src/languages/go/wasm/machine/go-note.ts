import { GoTypes } from '../../release/layouts/go-types.ts';
import type { GoInstance } from '../go-instance.ts';
import { MemoryValue, stringAt } from '../memory-value.ts';
import type { NotedModule, NotedValue, ProcessNotes } from '../process-notes.ts';
import type { GoProcess } from './go-process.ts';

/** Offsets in a note (`src/languages/go/guest/system/notes.go`). */
const NOTE = { values: 16, count: 24 } as const;
const VALUES_MAX = 16;
const ANY_BYTES = 16;
/** The offset of the innermost panic in the record of a goroutine, which Go's linker knows, too. */
const PANIC_AT = 32;
/** The offset of `g.m`. An `m` begins with its own goroutine `g0`, and has `curg` within this many bytes. */
const THREAD_AT = 48;
const THREAD_BYTES = 512;
/** No version of Go has a larger record of a goroutine. */
const GOROUTINE_BYTES = 1_024;
/** The number of labels, with room for the profiler's empty set behind the last. */
export const LABELS_MAX = 8_000;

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
    return stringAt(this, at);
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
