import { READ_MAX, UNREAD, type Value } from '../../../../harness/nodes/variables/value.ts';
import type { GoMemory } from '../../release/layouts/go-types.ts';

/** A piece of memory, and the value that was read from it and from the pieces that it points to. */
interface Cell {
  /** Tells apart the ways to read one address. */
  tag: number;
  size: number;
  at: number;
  copy: Uint32Array;
  inner: Cell[];
  value: Value;
  /** Number of the values in it, with those of the inner cells. */
  weight: number;
  /** The last reading that has compared it, and the result. */
  reading: number;
  isSame: boolean;
}

/** Comparing so many bytes counts like reading one value. */
const BYTES_PER_VALUE = 64;

/**
 * Remembers what was read from a program's memory. A value whose bytes have not changed since the last reading is the same
 * object again, so a reading costs a comparison of bytes, and not the making of every value.
 */
export class Cells {
  readonly #memory: GoMemory;
  #cells = new Map<number, Cell>();
  #sizeMax = 0;
  #reading = 0;
  #inner: Cell[] = [];
  #valuesLeft = 0;

  constructor(memory: GoMemory) {
    this.#memory = memory;
  }

  /** Begins a reading. */
  begin(): void {
    if (this.#cells.size > this.#sizeMax) {
      this.#cells = new Map([...this.#cells].filter(([, { reading }]) => reading === this.#reading));
      this.#sizeMax = 2 * this.#cells.size + 500;
    }
    this.#reading++;
    this.#inner = [];
    this.#valuesLeft = READ_MAX.values;
  }

  /** Counts a value; false: this reading has had as many as it may. */
  spend(): boolean {
    return this.#valuesLeft-- > 0;
  }

  /** The value of a piece of memory. `read` is called only if the piece has changed, or one that `read` has asked for. */
  valueAt(at: number, size: number, tag: number, read: () => Value): Value {
    let cell = this.#cells.get(at);
    if (cell !== undefined && cell.tag === tag && cell.size === size && this.#isSame(cell)) {
      if (cell.weight > this.#valuesLeft) return UNREAD;
      this.#valuesLeft -= cell.weight;
    } else {
      const { words } = this.#memory;
      const [outer, left] = [this.#inner, this.#valuesLeft];
      if (at + size > 4 * words.length || size > BYTES_PER_VALUE * left) return UNREAD;
      this.#valuesLeft -= 1 + Math.floor(size / BYTES_PER_VALUE);
      const inner: Cell[] = (this.#inner = []);
      const value = guarded(read);
      this.#inner = outer;
      const copy = words.slice(at >>> 2, (at + size + 3) >>> 2);
      cell = {
        tag,
        size,
        at,
        copy,
        inner,
        value,
        weight: left - this.#valuesLeft,
        reading: this.#reading,
        isSame: true,
      };
      this.#cells.set(at, cell);
    }
    this.#inner.push(cell);
    return cell.value;
  }

  #isSame(cell: Cell): boolean {
    if (cell.reading === this.#reading) return cell.isSame;
    // Nothing has pointed to an older cell for a while, so its strings may have been collected.
    let isSame = cell.isSame && cell.reading === this.#reading - 1;
    const { copy, inner } = cell;
    const { words } = this.#memory;
    for (let index = 0, at = cell.at >>> 2; isSame && index < copy.length; index++) {
      isSame = copy[index] === words[at + index];
    }
    for (let index = 0; isSame && index < inner.length; index++) isSame = this.#isSame(inner[index]!);
    cell.reading = this.#reading;
    cell.isSame = isSame;
    return isSame;
  }
}

/** Pointers of a program may lead anywhere. */
function guarded(read: () => Value): Value {
  try {
    return read();
  } catch (error) {
    if (error instanceof RangeError) return UNREAD;
    throw error;
  }
}
