/** Entries of a log that are no statement. */
export const MARK = {
  /** Another goroutine goes on, or a function after its `await`. */
  switch: 0,
  /** Statements are left out here. */
  gap: 1,
} as const;

/** `either`: the compiled code has branched. The next line tells whether the student's condition held. */
export const OUTCOME = { none: 0, yes: 1, no: 2, either: 3 } as const;
export type Outcome = (typeof OUTCOME)[keyof typeof OUTCOME];

/** The entry of a statement that has run, with the way that its condition went. */
export function entryOf(site: number, outcome: Outcome = OUTCOME.none): number {
  return 4 * (site + 1) + outcome;
}

/** The site of an entry; −1 for a mark. */
export function siteOf(entry: number): number {
  return (entry >> 2) - 1;
}

export function outcomeOf(entry: number): Outcome {
  return (entry & 3) as Outcome;
}

/** Of a step that runs more statements, so many are kept of its beginning, and of its end. */
const HALF = 256;
/** So many more are kept from between them. */
const MIDDLE_MAX = 1_024;
/** No log has more entries. */
export const ENTRIES_MAX = 2 * HALF + MIDDLE_MAX + 6;

/** The middle of a long step, without the later rounds of its loops: each entry once, with the one before and the one after it. */
class Middle {
  readonly #kept: number[] = [];
  /** By entry: 1 if it is among the kept ones. */
  readonly #isKept: Uint8Array;
  /** The last entry if it was left out; otherwise −1. */
  #omitted = -1;
  #hasGap = false;
  #hasSwitched = false;
  #isAfterNew = false;

  constructor(sites: number) {
    this.#isKept = new Uint8Array(entryOf(sites));
  }

  add(entry: number): void {
    const isNew = this.#isKept[entry] === 0;
    if ((isNew || this.#isAfterNew) && this.#kept.length < MIDDLE_MAX) {
      this.#endGap();
      this.#kept.push(entry);
      this.#isKept[entry] = 1;
    } else {
      this.#hasGap ||= this.#omitted >= 0;
      this.#hasSwitched ||= this.#omitted === MARK.switch;
      this.#omitted = entry;
    }
    this.#isAfterNew = isNew;
  }

  take(): number[] {
    this.#endGap();
    for (const entry of this.#kept) this.#isKept[entry] = 0;
    this.#isAfterNew = false;
    return this.#kept.splice(0);
  }

  #endGap(): void {
    if (this.#hasSwitched) this.#kept.push(MARK.switch);
    if (this.#hasGap) this.#kept.push(MARK.gap);
    if (this.#omitted >= 0) this.#kept.push(this.#omitted);
    [this.#omitted, this.#hasGap, this.#hasSwitched] = [-1, false, false];
  }
}

/** The statements that a node has run in a step. Adding one costs the same, however long a loop spins. */
export class LineLog {
  readonly #entries = new Int32Array(2 * HALF);
  #count = 0;
  readonly #middle: Middle;
  /** By site: 1 from the first time that it has run. */
  readonly #isReached: Uint8Array;
  readonly #firsts: Int32Array;
  #firstCount = 0;

  constructor(sites: number) {
    this.#middle = new Middle(sites);
    this.#isReached = new Uint8Array(sites);
    this.#firsts = new Int32Array(sites);
  }

  add(entry: number): void {
    const count = this.#count++;
    const place = count < HALF ? count : HALF + (count % HALF);
    if (count >= 2 * HALF) this.#middle.add(this.#entries[place]!);
    this.#entries[place] = entry;
    this.reach(siteOf(entry));
  }

  /** The number of the step's entries so far. */
  get length(): number {
    return this.#count;
  }

  /** Notes that a statement has run, but not as a part of the step. */
  reach(site: number): void {
    if (site < 0 || this.#isReached[site] !== 0) return;
    this.#isReached[site] = 1;
    this.#firsts[this.#firstCount++] = site;
  }

  /** The step's entries, with spaces between them. The next step begins. */
  takeEntries(): string {
    const [entries, count] = [this.#entries, this.#count];
    this.#count = 0;
    let text = '';
    for (let index = 0; index < count; index++) {
      if (index === HALF && count > 2 * HALF)
        [text, index] = [`${text} ${this.#middle.take().join(' ')}`, count - HALF];
      text += `${index === 0 ? '' : ' '}${entries[index < HALF ? index : HALF + (index % HALF)]}`;
    }
    return text;
  }

  /** The sites that have run for the first time since the last call, with spaces between them. */
  takeFirsts(): string {
    let text = '';
    for (let index = 0; index < this.#firstCount; index++) text += `${index === 0 ? '' : ' '}${this.#firsts[index]}`;
    this.#firstCount = 0;
    return text;
  }
}
