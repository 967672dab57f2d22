import { readableBytes } from '../../base/packed-text.ts';
import { shownText } from '../../base/shown-text.ts';
import type { Json } from '../../testkit/lab-test/observed-run/read-json.ts';

type GobType =
  | { kind: 'list'; element: number }
  | { kind: 'map'; key: number; element: number }
  | { kind: 'struct'; fields: readonly (readonly [name: string, id: number])[] }
  /** The type writes its own bytes, as `time.Time` does. */
  | { kind: 'own' };

/** The ids that gob has built in. */
const ID = { bool: 1, int: 2, uint: 3, float: 4, bytes: 5, string: 6, complex: 7, interface: 8 };
const DEPTH_MAX = 32;
/** Gob leaves zero fields out, so a few bytes can stand for very many values. */
const VALUES_PER_BYTE_MAX = 16;

class NoGob extends Error {}

/**
 * Reads the values that one or several encoders of Go's `encoding/gob` have written. They get the form that messages of Go
 * programs have: fields begin with a small letter, a map is a list of pairs, and an interface is `{ "its type": value }`.
 *
 * @param bytes one in each character.
 * @returns undefined when the bytes are something else.
 * @see https://pkg.go.dev/encoding/gob#hdr-Encoding_Details
 */
export function readGob(bytes: string): Json[] | undefined {
  try {
    return new GobReader(bytes).values();
  } catch (error) {
    if (error instanceof NoGob) return undefined;
    throw error;
  }
}

class GobReader {
  readonly #bytes: string;
  readonly #types = new Map<number, GobType>();
  #at = 0;
  #valuesLeft: number;

  constructor(bytes: string) {
    this.#bytes = bytes;
    this.#valuesLeft = bytes.length * VALUES_PER_BYTE_MAX;
  }

  values(): Json[] {
    const values: Json[] = [];
    while (this.#at < this.#bytes.length) {
      this.#count();
      values.push(this.#whole(this.#typeId(), 0));
    }
    return values;
  }

  /** The type of the next value. Definitions of types may come first, and the length of what follows comes after each. */
  #typeId(): number {
    for (let id = Number(this.#int()); ; id = Number(this.#int())) {
      if (id >= 0) return id;
      this.#fields((kind) => this.#types.set(-id, this.#definition(kind)));
      this.#count();
    }
  }

  /** @param kind the field of gob's `wireType`: array, slice, struct, map, and three kinds of marshalers. */
  #definition(kind: number): GobType {
    const ids: number[] = [];
    let fields: [string, number][] = [];
    this.#fields((position) => {
      if (position === 0) this.#nameAndId();
      else if (kind === 2) fields = this.#list(() => this.#nameAndId());
      else ids.push(Number(this.#int()));
    });
    const [first = 0, second = 0] = ids;
    if (kind < 2) return { kind: 'list', element: first };
    if (kind === 2) return { kind: 'struct', fields };
    return kind === 3 ? { kind: 'map', key: first, element: second } : { kind: 'own' };
  }

  #nameAndId(): [string, number] {
    let [name, id] = ['', 0];
    this.#fields((position) => {
      if (position === 0) name = this.#text();
      else id = Number(this.#int());
    });
    return [name.charAt(0).toLowerCase() + name.slice(1), id];
  }

  /** A value that is no part of another one. Unless it is a struct, a zero comes before it. */
  #whole(id: number, depth: number): Json {
    if (this.#types.get(id)?.kind !== 'struct' && this.#byte() !== 0) throw new NoGob();
    return this.#value(id, depth);
  }

  #value(id: number, depth: number): Json {
    if (depth > DEPTH_MAX) throw new NoGob();
    const type = this.#types.get(id);
    const inner = (of: number) => this.#value(of, depth + 1);
    switch (type?.kind) {
      case undefined:
        return id === ID.interface ? this.#interface(depth + 1) : this.#basic(id);
      case 'own':
        return this.#text();
      case 'list':
        return this.#list(() => inner(type.element));
      case 'map':
        return this.#list(() => [inner(type.key), inner(type.element)]);
      case 'struct': {
        this.#valuesLeft -= type.fields.length;
        if (this.#valuesLeft < 0) throw new NoGob();
        const entries = type.fields.map(([name, of]): [string, Json] => [name, this.#zero(of)]);
        this.#fields((position) => {
          const found = type.fields[position];
          if (found === undefined) throw new NoGob();
          entries[position] = [found[0], inner(found[1])];
        });
        return Object.fromEntries(entries);
      }
    }
  }

  #basic(id: number): Json {
    if (id === ID.bool) return this.#uint() !== 0;
    if (id === ID.int) return this.#int();
    if (id === ID.uint) return exactly(this.#uint());
    if (id === ID.float) return this.#float();
    if (id === ID.complex) return [this.#float(), this.#float()];
    if (id === ID.bytes || id === ID.string) return this.#text();
    throw new NoGob();
  }

  #interface(depth: number): Json {
    const name = this.#text();
    if (name === '') return null;
    const id = this.#typeId();
    this.#count();
    const value = this.#whole(id, depth);
    // Messages name a type without the path of its package.
    return name === 'int' || name === 'string' ? value : { [name.slice(name.lastIndexOf('/') + 1)]: value };
  }

  #zero(id: number): Json {
    if (id === ID.bool) return false;
    if (id <= ID.float) return 0;
    if (id <= ID.string) return '';
    return this.#types.get(id)?.kind === 'list' ? [] : null;
  }

  /** Each field comes with its distance from the one before, and a zero ends them. */
  #fields(read: (position: number) => void): void {
    let position = -1;
    for (let distance = this.#uint(); distance !== 0; distance = this.#uint()) {
      position += Number(distance);
      read(position);
    }
  }

  #list<Item>(read: () => Item): Item[] {
    return Array.from({ length: this.#count() }, read);
  }

  #text(): string {
    const length = this.#count();
    this.#at += length;
    return shownText(readableBytes(this.#bytes.slice(this.#at - length, this.#at)), Number.POSITIVE_INFINITY);
  }

  /** A number of bytes or of items, each of which takes a byte at least. */
  #count(): number {
    const count = Number(this.#uint());
    if (count > this.#bytes.length - this.#at) throw new NoGob();
    return count;
  }

  #float(): number {
    const view = new DataView(new ArrayBuffer(8));
    view.setBigUint64(0, BigInt(this.#uint()));
    return view.getFloat64(0, true);
  }

  /** The lowest bit is the sign. */
  #int(): number | string {
    const bits = this.#uint();
    if (typeof bits === 'number') return bits & 1 ? ~(bits >> 1) : bits >> 1;
    return exactly(bits & 1n ? ~(bits >> 1n) : bits >> 1n);
  }

  /** A byte below 128, or the negated count of the bytes that follow. */
  #uint(): number | bigint {
    const first = this.#byte();
    if (first < 0x80) return first;
    if (first < 0xf8) throw new NoGob();
    let value = 0n;
    for (let left = 0x100 - first; left > 0; left--) value = (value << 8n) | BigInt(this.#byte());
    return value;
  }

  #byte(): number {
    const byte = this.#bytes.charCodeAt(this.#at++);
    if (!(byte <= 0xff)) throw new NoGob();
    return byte;
  }
}

function exactly(value: number | bigint): number | string {
  return Number.isSafeInteger(Number(value)) ? Number(value) : String(value);
}
