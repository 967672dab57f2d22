import { CODE, type CodeMap } from '../../release/layouts/code-map.ts';
import type { GoMemory } from '../../release/layouts/go-types.ts';
import type { Goroutine } from './goroutines.ts';
import {
  ATOMIC,
  BLOCK_BYTES,
  BYTES,
  CALLER,
  FLAGS,
  GOROUTINE,
  LOCKED_AT,
  NEXT,
  PLACE,
  rangeEnd,
  rangeFlags,
  rangeStart,
  Shadow,
  SLOT,
  STEP,
  TIME,
  WRITES,
} from './shadow.ts';
import { Stacks } from './stacks.ts';

/** Records that a word or a block keeps. The oldest read gives way: many goroutines read what nobody ever writes. */
const RECORDS_MAX = 6;
/** A longer access is remembered by blocks: a server copies all of its state whenever it saves it. */
const SHORT_BYTES_MAX = 256;
/** Different races that a program tells of. */
const RACES_MAX = 100;
const CALLERS_MAX = 5;

/** An access to memory, in numbers. */
export interface Access {
  isWrite: boolean;
  isAtomic: boolean;
  goroutine: number;
  /** As `Goroutine.lockedAt`. */
  lockedAt: number;
  step: number;
  /** Negative: the complement of a site in the student's code. Else an address there to which a call returns, or 0. */
  place: number;
  /** For a site, the student's functions that have called its own. Else the function that was called, and then those. */
  callers: readonly number[];
}

/** The data that the detectors of all programs of one module share. */
export class WatchedCode {
  readonly map: CodeMap;
  readonly stacks: Stacks;
  /** For each site: its offset, its size, {@link WRITES} or 0, the bytes of its frame, and 1 in the student's code. */
  readonly sites: Int32Array;

  constructor(map: CodeMap) {
    const stacks = new Stacks(map);
    this.map = map;
    this.stacks = stacks;
    this.sites = Int32Array.from(
      map.sites.flatMap(({ pc, access }) => [
        access?.offset ?? 0,
        access?.size ?? 0,
        access?.isWrite ? WRITES : 0,
        stacks.frameAt(pc),
        Number(stacks.codeAt(pc) === CODE.own),
      ]),
    );
  }
}

export const SITE_FIELDS = 5;

/** The programs of an instance use one shadow in turn. New arrays at each boot would cost page faults and collections. */
const shadows = new WeakMap<GoMemory, Shadow>();

function leavesTrace({ isSampler, lockedAt }: Goroutine, kind: number): boolean {
  return !isSampler || (lockedAt === 0 && (kind & WRITES) === 0);
}

/**
 * Compares each access with the latest ones to the same bytes, and remembers it.
 *
 * @see Flanagan & Freund 2009, "FastTrack: Efficient and Precise Dynamic Race Detection"
 */
export class Accesses {
  readonly shadow: Shadow;
  /** The number of the program's step. */
  step = 0;
  readonly #stacks: Stacks;
  readonly #memory: GoMemory;
  readonly #onRace: (address: number, earlier: Access, later: Access) => void;
  /** Pairs of places that have been told. */
  readonly #known = new Map<number, Set<number>>();
  #races = 0;
  // The access that is being checked. Its place is searched only when it is needed.
  #from = 0;
  #stackEnd = 0;
  #place = 0;
  #caller = -1;

  constructor(stacks: Stacks, memory: GoMemory, onRace: (address: number, earlier: Access, later: Access) => void) {
    this.shadow = shadows.get(memory) ?? new Shadow();
    this.shadow.reset();
    shadows.set(memory, this.shadow);
    this.#stacks = stacks;
    this.#memory = memory;
    this.#onRace = onRace;
  }

  /**
   * Says where the next accesses come from.
   *
   * @param place the complement of a site in the student's code; 0: the stack tells it.
   * @param from the place of the innermost return address in the stack.
   */
  comeFrom(place: number, from: number, stackEnd: number): void {
    this.#place = place;
    this.#caller = -1;
    this.#from = from;
    this.#stackEnd = stackEnd;
  }

  /** @param kind {@link WRITES} and {@link ATOMIC}, as far as they apply. */
  check(goroutine: Goroutine, start: number, size: number, kind: number): void {
    const { shadow } = this;
    const end = start + size;
    const isLong = size > SHORT_BYTES_MAX;
    if (isLong || shadow.firstOfBlock(start) !== 0 || (size > 8 && shadow.firstOfBlock(end - 1) !== 0)) {
      for (let at = start, next = 0; at < end; at = next) {
        next = Math.min(end, at - (at % BLOCK_BYTES) + BLOCK_BYTES);
        this.#compareWithBlock(goroutine, at, next, kind);
        if (isLong && shadow.hasPage(at)) this.#compareWithWords(goroutine, at, next, kind);
        if (isLong && leavesTrace(goroutine, kind)) this.#noteInBlock(goroutine, at, kind | rangeFlags(at, next));
      }
      if (isLong) return;
    }
    for (let at = start; at < end;) {
      const first = at & 7;
      const count = Math.min(8 - first, end - at);
      this.#checkWord(goroutine, at, kind | (((1 << count) - 1) << first));
      at += count;
    }
  }

  /** Looks for races of some bytes of one block with long accesses. */
  #compareWithBlock(goroutine: Goroutine, start: number, end: number, kind: number): void {
    const { records } = this.shadow;
    const base = start - (start % BLOCK_BYTES);
    for (let record = this.shadow.firstOfBlock(start); record !== 0; record = records[record + NEXT]!) {
      const old = records[record + FLAGS]!;
      if (((old | kind) & WRITES) === 0 || this.#happensBefore(record, goroutine)) continue;
      const common = Math.max(start, base + rangeStart(old));
      if (common < Math.min(end, base + rangeEnd(old))) this.#tell(goroutine, common, kind, record);
    }
  }

  /** The same with short accesses. */
  #compareWithWords(goroutine: Goroutine, start: number, end: number, kind: number): void {
    const { shadow } = this;
    const first = shadow.wordAt(start);
    const base = start - (start & 7);
    const wordsEnd = first + ((end - base + 7) >>> 3);
    const { heads, records } = shadow;
    for (let word = shadow.nextUsed(first, wordsEnd); word < wordsEnd; word = shadow.nextUsed(word + 1, wordsEnd)) {
      const at = base + 8 * (word - first);
      for (let record = heads[word]!; record !== 0; record = records[record + NEXT]!) {
        const old = records[record + FLAGS]!;
        if (((old | kind) & WRITES) === 0 || this.#happensBefore(record, goroutine)) continue;
        const common = old & (BYTES << Math.max(0, start - at)) & (BYTES >> Math.max(0, at + 8 - end));
        if (common !== 0) this.#tell(goroutine, at + 31 - Math.clz32(common), kind, record);
      }
    }
  }

  /** A long access takes the place of one that it covers and follows, or else of the oldest read. */
  #noteInBlock(goroutine: Goroutine, address: number, flags: number): void {
    const { shadow } = this;
    const block = shadow.blockAt(address);
    const { records } = shadow;
    let [count, oldest] = [0, 0];
    for (let record = shadow.heads[block]!; record !== 0; record = records[record + NEXT]!, count++) {
      const old = records[record + FLAGS]!;
      const covers = rangeStart(flags) <= rangeStart(old) && rangeEnd(flags) >= rangeEnd(old);
      if (covers && (old & ~flags & WRITES) === 0 && this.#happensBefore(record, goroutine)) {
        this.#note(record, goroutine, flags);
        return;
      }
      if ((old & WRITES) === 0 || oldest === 0) oldest = record;
    }
    this.#note(count >= RECORDS_MAX ? oldest : shadow.add(block), goroutine, flags);
  }

  #happensBefore(record: number, { clock }: Goroutine): boolean {
    const { records } = this.shadow;
    const slot = records[record + SLOT]!;
    return slot < clock.length && records[record + TIME]! <= clock[slot]!;
  }

  #checkWord(goroutine: Goroutine, address: number, flags: number): void {
    const { shadow } = this;
    const word = shadow.wordAt(address);
    const { clock, slot } = goroutine;
    const now = clock[slot]!;
    const isNoted = leavesTrace(goroutine, flags);
    const { records } = shadow;
    let count = 0;
    let oldest = 0;
    let replaced = 0;
    for (let before = 0, record = shadow.heads[word]!, next = 0; record !== 0; record = next) {
      next = records[record + NEXT]!;
      const old = records[record + FLAGS]!;
      if ((old & flags & BYTES) !== 0) {
        const oldSlot = records[record + SLOT]!;
        const time = records[record + TIME]!;
        // Since then the goroutine has released nothing: whatever races with this access races with that one.
        if (oldSlot === slot && time === now && (old === flags || old === (flags | WRITES)) && replaced === 0) return;
        if (oldSlot >= clock.length || time > clock[oldSlot]!) {
          if (((old | flags) & WRITES) !== 0 && (old & flags & ATOMIC) === 0)
            this.#tell(goroutine, address - (address & 7) + 31 - Math.clz32(old & flags & BYTES), flags, record);
        } else if (isNoted && (old & ~flags & (BYTES | WRITES)) === 0 && (flags & ~old & ATOMIC) === 0) {
          // Whatever races with that access from now on races with this one.
          if (replaced !== 0) {
            shadow.remove(word, before, record);
            continue;
          }
          replaced = record;
        }
      }
      if ((old & BYTES) !== 0 && ((old & WRITES) === 0 || oldest === 0)) oldest = record;
      count++;
      before = record;
    }
    if (!isNoted) return;
    let record = replaced;
    if (record === 0) record = count >= RECORDS_MAX && oldest !== 0 ? oldest : shadow.add(word);
    this.#note(record, goroutine, flags);
  }

  #note(record: number, goroutine: Goroutine, flags: number): void {
    if (this.#caller < 0) this.#findPlace();
    const { records } = this.shadow;
    records[record + FLAGS] = flags;
    records[record + SLOT] = goroutine.slot;
    records[record + TIME] = goroutine.clock[goroutine.slot]!;
    records[record + PLACE] = this.#place;
    records[record + CALLER] = this.#caller;
    records[record + GOROUTINE] = goroutine.number;
    records[record + LOCKED_AT] = goroutine.lockedAt;
    records[record + STEP] = this.step;
  }

  #findPlace(): void {
    const { words } = this.#memory;
    if (this.#place < 0) {
      this.#caller = words[this.#from >>> 2]!;
      return;
    }
    const at = this.#stacks.nextOwn(words, this.#from, this.#stackEnd);
    this.#place = at === 0 ? 0 : words[at >>> 2]!;
    this.#caller = this.#stacks.callee;
  }

  #tell(goroutine: Goroutine, address: number, flags: number, record: number): void {
    if (this.#caller < 0) this.#findPlace();
    const { records } = this.shadow;
    const [place, earlierPlace] = [this.#place, records[record + PLACE]!];
    // A race without a line of the student on either side is not the student's.
    if (this.#races >= RACES_MAX || (place === 0 && earlierPlace === 0)) return;
    const known = this.#known.get(place) ?? new Set();
    if (known.has(earlierPlace)) return;
    this.#known.set(place, known.add(earlierPlace));
    this.#races++;
    const kindOf = (bits: number) => ({ isWrite: (bits & WRITES) !== 0, isAtomic: (bits & ATOMIC) !== 0 });
    const frames = this.#stacks.ownFrames(this.#memory.words, this.#from, this.#stackEnd, CALLERS_MAX);
    const earlier = {
      ...kindOf(records[record + FLAGS]!),
      goroutine: records[record + GOROUTINE]!,
      lockedAt: records[record + LOCKED_AT]!,
      step: records[record + STEP]!,
      place: earlierPlace,
      callers: [records[record + CALLER]!],
    };
    const { number, lockedAt } = goroutine;
    const callers = place < 0 ? frames : [this.#caller, ...frames.slice(1)];
    this.#onRace(address, earlier, { ...kindOf(flags), goroutine: number, lockedAt, step: this.step, place, callers });
  }
}
