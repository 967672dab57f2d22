import { type Clock, join } from './clock.ts';

/** The fields of a record. */
export const NEXT = 0;
export const FLAGS = 1;
export const SLOT = 2;
export const TIME = 3;
export const PLACE = 4;
export const CALLER = 5;
export const GOROUTINE = 6;
export const LOCKED_AT = 7;
export const STEP = 8;
const FIELDS = 9;

/** The 8 lowest bits of a record's flags say which bytes of the word it is about. */
export const BYTES = 0xff;
export const WRITES = 0x100;
export const ATOMIC = 0x200;
/** The record is no access, but stands for the clock of a lock or the like. Its TIME says at which byte that begins. */
const SYNC = 0x400;

/** A long access has a record for each block that it touches, instead of one for each word. */
export const BLOCK_BYTES = 1 << 10;
const BLOCK_BITS = 10;
const [FIRST_SHIFT, LAST_SHIFT] = [11, 11 + BLOCK_BITS];

/** The flags that say which bytes of a block a record is about. */
export function rangeFlags(start: number, end: number): number {
  return ((start & (BLOCK_BYTES - 1)) << FIRST_SHIFT) | (((end - 1) & (BLOCK_BYTES - 1)) << LAST_SHIFT);
}

/** The offset in its block of the first byte of such a record. */
export function rangeStart(flags: number): number {
  return (flags >>> FIRST_SHIFT) & (BLOCK_BYTES - 1);
}

/** The offset behind its last byte. */
export function rangeEnd(flags: number): number {
  return (flags >>> LAST_SHIFT) + 1;
}

/** With so many records, the accesses so far are forgotten: a test may have dozens of nodes. */
const RECORDS_MAX = 1 << 18;
/** So many clocks are merged into one. Most belong to channels and timers that are garbage, and each takes a kilobyte. */
const CLOCKS_MAX = 2_048;

const PAGE_BITS = 13;
const PAGE_WORDS = 1 << (PAGE_BITS - 3);
/** A region has as many blocks as a page has words. */
const REGION_BITS = BLOCK_BITS + PAGE_BITS - 3;

/** For every word and every block of a program's memory a list of records: its latest accesses. Record 0 ends a list. */
export class Shadow {
  records: Int32Array = new Int32Array(FIELDS << 10);
  /** The first records of all lists, page by page. An array for each page would cost another cache miss at each access. */
  heads: Int32Array = new Int32Array(16 * PAGE_WORDS);
  /** A bit for each of {@link heads}; 0: its list is empty. A sweep visits all freed memory, of which little has records. */
  #used: Int32Array = new Int32Array(this.heads.length >>> 5);
  /** Page of the memory → its place in {@link heads}; 0: it has none. */
  readonly #pages: number[] = [];
  /** The same for regions. The first page of {@link heads} stays empty. */
  readonly #regions = new Int32Array(1 << (32 - REGION_BITS));
  readonly #clocks = new Map<number, Clock>();
  /** Clocks that several addresses share, and that never change. They order too much, which can only hide a race. */
  readonly #merged = new Map<number, Clock>();
  #headsEnd = PAGE_WORDS;
  #end = FIELDS;
  #firstFree = 0;

  /** Forgets everything, and keeps its arrays for another program. */
  reset(): void {
    this.#pages.fill(0);
    this.#regions.fill(0);
    this.#clocks.clear();
    this.#merged.clear();
    this.#headsEnd = PAGE_WORDS;
    this.#end = FIELDS;
    this.#firstFree = 0;
  }

  /** The place in {@link heads} of the word at an address. {@link heads} may be another array afterwards. */
  wordAt(address: number): number {
    const page = address >>> PAGE_BITS;
    const start = page < this.#pages.length ? this.#pages[page]! : 0;
    return (start === 0 ? this.#addPage(page) : start) + ((address >>> 3) & (PAGE_WORDS - 1));
  }

  /** False if no word near an address has a record. */
  hasPage(address: number): boolean {
    const page = address >>> PAGE_BITS;
    return page < this.#pages.length && this.#pages[page] !== 0;
  }

  /** The first place in {@link heads}, from `word` on, that may have records; at least `end` if none before that has. */
  nextUsed(word: number, end: number): number {
    for (let at = word; at < end; at = (at | 31) + 1) {
      const bits = this.#used[at >>> 5]! >> at;
      if (bits !== 0) return at + 31 - Math.clz32(bits & -bits);
    }
    return end;
  }

  /** As {@link wordAt}, for the block. */
  blockAt(address: number): number {
    this.#regions[address >>> REGION_BITS] ||= this.#addHeads();
    return this.#knownBlockAt(address);
  }

  /** The first record of the block at an address. */
  firstOfBlock(address: number): number {
    return this.heads[this.#knownBlockAt(address)]!;
  }

  #knownBlockAt(address: number): number {
    return this.#regions[address >>> REGION_BITS]! + ((address >>> BLOCK_BITS) & (PAGE_WORDS - 1));
  }

  #addPage(page: number): number {
    while (this.#pages.length <= page) this.#pages.push(0);
    return (this.#pages[page] = this.#addHeads());
  }

  #addHeads(): number {
    const start = this.#headsEnd;
    this.#headsEnd += PAGE_WORDS;
    if (this.#headsEnd > this.heads.length) [this.heads, this.#used] = [doubled(this.heads), doubled(this.#used)];
    this.heads.fill(0, start, this.#headsEnd);
    this.#used.fill(0, start >>> 5, this.#headsEnd >>> 5);
    return start;
  }

  /** Puts a record at the head of a word's list. {@link records} may be another array afterwards. */
  add(word: number): number {
    if (this.#firstFree === 0 && this.#end === FIELDS * RECORDS_MAX) this.#forgetAccesses();
    let record = this.#firstFree;
    if (record !== 0) this.#firstFree = this.records[record + NEXT]!;
    else {
      record = this.#end;
      this.#end += FIELDS;
      if (this.#end > this.records.length) this.records = doubled(this.records);
    }
    this.records[record + NEXT] = this.heads[word]!;
    this.heads[word] = record;
    this.#used[word >>> 5]! |= 1 << word;
    return record;
  }

  /** @param before the record before it in the list; 0: there is none. */
  remove(word: number, before: number, record: number): void {
    const { records } = this;
    if (before === 0) this.heads[word] = records[record + NEXT]!;
    else records[before + NEXT] = records[record + NEXT]!;
    records[record + NEXT] = this.#firstFree;
    this.#firstFree = record;
  }

  /** The clock of a lock, a place in a channel or an atomic variable. */
  clockAt(address: number): Clock | undefined {
    return this.#clocks.get(address) ?? this.#merged.get(address);
  }

  /** The same, for a caller that changes it. */
  ownClockAt(address: number): Clock {
    let clock = this.#clocks.get(address);
    if (clock === undefined) {
      clock = this.#merged.get(address)?.slice() ?? [];
      this.setClock(address, clock);
    }
    return clock;
  }

  setClock(address: number, clock: Clock): void {
    if (this.#clocks.size >= CLOCKS_MAX) this.#mergeClocks();
    const { size } = this.#clocks;
    if (this.#clocks.set(address, clock).size === size || this.#merged.delete(address)) return;
    const record = this.add(this.wordAt(address));
    this.records[record + FLAGS] = SYNC;
    this.records[record + TIME] = address & 7;
  }

  /** Forgets an object that the collector has freed: the next one at its address has nothing to do with it. */
  clear(start: number, size: number): void {
    for (let base = start - (start % BLOCK_BYTES); base < start + size; base += BLOCK_BYTES) {
      for (let before = 0, record = this.firstOfBlock(base), next = 0; record !== 0; record = next) {
        next = this.records[record + NEXT]!;
        const flags = this.records[record + FLAGS]!;
        if (base + rangeEnd(flags) <= start || base + rangeStart(flags) >= start + size) before = record;
        else this.remove(this.blockAt(base), before, record);
      }
    }
    for (let address = start, count = 0; address < start + size; address += 8 * count) {
      // Up to 32 words share a number of `#used`, and they lie in one page.
      const first = (address >>> 3) & 31;
      count = Math.min(32 - first, Math.ceil((start + size - address) / 8));
      if (!this.hasPage(address)) continue;
      const word = this.wordAt(address);
      const mask = (-1 >>> (32 - count)) << first;
      for (let bits = this.#used[word >>> 5]! & mask; bits !== 0; bits &= bits - 1) {
        const distance = 31 - Math.clz32(bits & -bits) - first;
        this.#clearWord(word + distance, address + 8 * distance);
      }
      this.#used[word >>> 5]! &= ~mask;
    }
  }

  #clearWord(word: number, address: number): void {
    for (let record = this.heads[word]!; record !== 0; record = this.heads[word]!) {
      const at = address + this.records[record + TIME]!;
      if (this.records[record + FLAGS] === SYNC && !this.#clocks.delete(at)) this.#merged.delete(at);
      this.remove(word, 0, record);
    }
  }

  #mergeClocks(): void {
    const merged: Clock = [];
    for (const [address, clock] of this.#clocks) {
      join(merged, clock);
      this.#merged.set(address, merged);
    }
    this.#clocks.clear();
  }

  #forgetAccesses(): void {
    const { records, heads } = this;
    for (let word = PAGE_WORDS; word < this.#headsEnd; word++) {
      for (let before = 0, record = heads[word]!, next = 0; record !== 0; record = next) {
        next = records[record + NEXT]!;
        if (records[record + FLAGS] === SYNC) before = record;
        else this.remove(word, before, record);
      }
    }
  }
}

function doubled(numbers: Int32Array): Int32Array {
  const larger = new Int32Array(2 * numbers.length);
  larger.set(numbers);
  return larger;
}
