import { showWallTime } from '../../../../base/go-time.ts';
import {
  type Compound,
  quoted,
  READ_MAX,
  showValue,
  UNREAD,
  type Value,
} from '../../../../harness/nodes/variables/value.ts';
import { Cells } from '../../wasm/variables/cells.ts';
import { type BucketLayout, bucketsOf, layoutOf, MAP_HEADER_BYTES, slotsOf } from './go-maps.ts';
import { type GoField, type GoMemory, type GoType, type GoTypes, KIND } from './go-types.ts';

export type Place = readonly [at: number, size: number];

/** A value with parts that knows where they are. */
export interface GoCompound extends Compound {
  /** @param index of an item; −1: the memory that stands for the whole, such as a map's header. */
  placeOf(index: number): Place;
}

/** Locks, loggers and the course's packages: nothing that a student wants to see. */
export const HIDDEN: RegExp =
  /^(\*|\[\d*\])*(sync\.(?!Map$)|(labrpc|labgob|gob|rand|log|slog|os|io|bufio|json|context|node|deadlock|zap|logrus|maelstrom)\.[A-Z]|tester\.(Clnt|Persister)|time\.Ti(mer|cker)$|\w+\.Persister$|func\()/;
/** Long lists are compared and read in pieces of so many elements. */
const PIECE_ITEMS = 32;
export const KEY_CHARS = 200;
const NO_KEYS: readonly string[] = [];
const NOWHERE: Place = [0, 0];
/** A node of the trie that `sync.Map` is. */
const TRIE = { overflow: 8, key: 16, value: 32, entryBytes: 48 } as const;

/**
 * Reflection from outside: reads values from the memory of a Go program. The program does not run for it. `reflect` inside the
 * program would allocate, and draw random numbers to walk a map, and both can change a run.
 */
export class GoValues {
  readonly #memory: GoMemory;
  readonly #types: GoTypes;
  readonly #cells: Cells;
  readonly #itemsMax: number;
  readonly #shownFields = new WeakMap<GoType, readonly GoField[]>();
  readonly #layouts = new WeakMap<GoType, BucketLayout | undefined>();
  /** Addresses of the structs that are being read, outermost first. */
  readonly #open: number[] = [];
  #depth = 0;
  /** Address of a struct that is shown under a name of its own → its type and that name. */
  #named: ReadonlyMap<number, readonly [GoType, string]> = new Map();

  /** @param itemsMax of a list only about so many last items are read, and of a map so many first ones. */
  constructor(memory: GoMemory, types: GoTypes, itemsMax: number = READ_MAX.items) {
    this.#itemsMax = itemsMax;
    this.#memory = memory;
    this.#types = types;
    this.#cells = new Cells(memory);
  }

  /** Begins a reading. Pointers to the named structs are not followed in it. */
  begin(named: ReadonlyMap<number, readonly [GoType, string]>): void {
    this.#named = named;
    this.#cells.begin();
  }

  /** Is the type a lock or the like, or a container of them? */
  isHidden(type: GoType): boolean {
    const { kind, name } = type;
    return kind === KIND.func || HIDDEN.test(kind === KIND.map ? this.#types.part(type, 1).name : name);
  }

  /** The value at an address that is no part of another value. */
  valueAt(type: GoType, at: number): Value {
    return this.#cells.valueAt(at, type.size, type.address, () => this.#read(type, at));
  }

  #read(type: GoType, at: number): Value {
    if (!this.#cells.spend()) return UNREAD;
    const scalar = scalarAt(this.#memory, type, at);
    if (scalar !== undefined) return scalar;
    // Pointers and interfaces count as levels, too.
    if (this.#depth === 2 * READ_MAX.depth) return UNREAD;
    this.#depth++;
    try {
      return this.#readParts(type, at);
    } finally {
      this.#depth--;
    }
  }

  #readParts(type: GoType, at: number): Value {
    const types = this.#types;
    switch (type.kind) {
      case KIND.pointer:
        return this.#follow(types.part(type), types.word(at));
      case KIND.interface:
        return this.#content(at, types.count(type) > 0);
      case KIND.array:
        return this.#list(types.part(type), at, types.count(type), type.size);
      case KIND.slice: {
        const [element, length] = [types.part(type), types.word(at + 8)];
        if (element.name === 'uint8') return `${length} bytes`;
        return this.#list(element, types.word(at), length, types.word(at + 16) * element.size);
      }
      case KIND.map:
        return this.#map(type, types.word(at));
      case KIND.chan:
        return this.#channel(types.word(at));
      case KIND.struct:
        return this.#ofLibrary(type, at) ?? this.#struct(type, at);
      default:
        return types.word(at) === 0 ? 'nil' : type.name;
    }
  }

  #follow(target: GoType, at: number): Value {
    if (at === 0) return 'nil';
    const [type, name] = this.#named.get(at) ?? [];
    if (type?.address === target.address) return `→ ${name}`;
    if (target.kind === KIND.struct && this.#open.includes(at)) return `→ the outer ${target.name}`;
    if (this.isHidden(target)) return target.name;
    this.#open.push(at);
    const value = this.valueAt(target, at);
    this.#open.pop();
    return value;
  }

  #content(at: number, hasMethods: boolean): Value {
    const [type, address = 0] = this.#types.content(at, hasMethods) ?? [];
    if (type === undefined) return 'nil';
    // Nothing changes a value that an interface has a copy of.
    return this.isHidden(type) ? type.name : this.#read(type, address);
  }

  #struct(type: GoType, at: number): GoCompound {
    let fields = this.#shownFields.get(type);
    if (fields === undefined) {
      fields = this.#types.fields(type).filter((field) => field.name !== '_' && !this.isHidden(field.type));
      this.#shownFields.set(type, fields);
    }
    return {
      kind: 'struct',
      keys: fields.map(({ name }) => name),
      items: fields.map((field) => this.#read(field.type, at + field.offset)),
      placeOf: (index) => (index < 0 ? NOWHERE : [at + fields[index]!.offset, fields[index]!.type.size]),
    };
  }

  #list(element: GoType, at: number, length: number, capacityBytes: number): Value | GoCompound {
    if (length > READ_MAX.items) return `${length} elements`;
    const { size } = element;
    const items = new Array<Value>(Math.max(0, length - this.#itemsMax)).fill(UNREAD);
    for (let first = items.length; first < length; first += PIECE_ITEMS) {
      const [start, count] = [at + first * size, Math.min(PIECE_ITEMS, length - first)];
      const piece = this.#cells.valueAt(start, count * size, -element.address - count / 64, () => ({
        kind: 'list',
        keys: NO_KEYS,
        items: Array.from({ length: count }, (_, index) => this.#read(element, start + index * size)),
      }));
      if (typeof piece === 'string') return `${length} elements`;
      items.push(...piece.items);
    }
    const placeOf = (index: number): Place => (index < 0 ? [at, capacityBytes] : [at + index * size, size]);
    return { kind: 'list', keys: NO_KEYS, items, placeOf };
  }

  #map(type: GoType, header: number): Value {
    if (header === 0) return 'nil';
    if (!this.#layouts.has(type)) this.#layouts.set(type, layoutOf(this.#types, type));
    const layout = this.#layouts.get(type);
    if (layout === undefined) return UNREAD;
    return this.#cells.valueAt(header, MAP_HEADER_BYTES, type.address, (): Value | GoCompound => {
      const count = this.#types.word(header);
      if (count > READ_MAX.items) return `${count} keys`;
      const map = new MapBuilder([header, 8]);
      for (const bucket of bucketsOf(this.#types, header, layout, (at, size) => this.#watch(at, size))) {
        const part = this.#cells.valueAt(bucket, layout.bucket.size, layout.bucket.address, () =>
          this.#bucket(bucket, layout),
        );
        if (typeof part === 'string') return `${count} keys`;
        map.addAll(part as GoCompound);
        const { keys, items } = map.compound;
        if (items.length <= this.#itemsMax) continue;
        const rest = new Array<string>(Math.max(0, count - items.length)).fill(UNREAD);
        return { ...map.compound, keys: keys.concat(rest), items: items.concat(rest) };
      }
      return map.compound;
    });
  }

  #bucket(bucket: number, layout: BucketLayout): GoCompound {
    const { keys, elements } = layout;
    const map = new MapBuilder(NOWHERE);
    for (const [key, at] of slotsOf(this.#memory, bucket, layout)) {
      const value = elements.isIndirect ? this.valueAt(elements.type, at) : this.#read(elements.type, at);
      map.add(this.#read(keys.type, key), value, [at, elements.type.size]);
    }
    return map.compound;
  }

  #channel(at: number): Value {
    if (at === 0) return 'nil';
    return this.#cells.valueAt(at, 32, KIND.chan, () =>
      showChannel(this.#types.word(at), this.#types.word(at + 28) !== 0),
    );
  }

  /** Makes the value that is being read depend on more memory. */
  #watch(at: number, size: number): void {
    this.#cells.valueAt(at, size, 0, () => '');
  }

  /** Structs of Go's library whose fields would say little; undefined for all others. */
  #ofLibrary(type: GoType, at: number): Value | undefined {
    const types = this.#types;
    if (type.name === 'sync.Map') return this.#syncMap(type, at);
    if (type.name === 'bytes.Buffer') return `${types.word(at + 8)} bytes`;
    if (type.name === 'list.List') return this.#linkedList(type, at);
    const inner = type.name.startsWith('atomic.') ? types.field(type, 'v') : undefined;
    if (inner === undefined) return undefined;
    if (type.name === 'atomic.Bool') return String(types.word(at + inner.offset) !== 0);
    if (inner.type.kind !== KIND.unsafePointer) return this.#read(inner.type, at + inner.offset);
    const target = this.#targetOf(type);
    return target === undefined ? UNREAD : this.#follow(target, types.word(at + inner.offset));
  }

  /** An `atomic.Pointer[T]` begins with a field of the type `[0]*T`. */
  #targetOf(pointer: GoType): GoType | undefined {
    const [first] = this.#types.fields(pointer);
    return first?.type.kind === KIND.array ? this.#types.part(this.#types.part(first.type)) : undefined;
  }

  #linkedList(type: GoType, root: number): Value | GoCompound {
    const element = this.#types.field(type, 'root')?.type;
    const value = element && this.#types.field(element, 'Value');
    if (element === undefined || value === undefined) return UNREAD;
    const addresses: number[] = [];
    for (let at = this.#types.word(root); at !== 0 && at !== root; at = this.#types.word(at)) {
      if (!this.#cells.spend() || addresses.push(at) > READ_MAX.items) return UNREAD;
    }
    const read = (at: number) =>
      this.#cells.valueAt(at, element.size, element.address, () => this.#content(at + value.offset, false));
    return { kind: 'list', keys: NO_KEYS, items: addresses.map(read), placeOf: () => [root, type.size] };
  }

  #syncMap(type: GoType, at: number): Value {
    const types = this.#types;
    const map = new MapBuilder(NOWHERE);
    const trie = types.field(type, 'm');
    const root = trie && types.field(trie.type, 'root');
    const branch = root && this.#targetOf(root.type);
    const children = branch && types.field(branch, 'children');
    if (trie === undefined || root === undefined || children === undefined) return UNREAD;
    const nodes = [types.word(at + trie.offset + root.offset)];
    for (let node = nodes.pop(); node !== undefined; node = nodes.pop()) {
      if (node === 0) continue;
      if (!this.#cells.spend()) return UNREAD;
      const isEntry = this.#memory.view.getUint8(node) !== 0;
      const [start, size] = isEntry ? [node + TRIE.overflow, 8] : [node + children.offset, 16 * 8];
      this.#watch(node, isEntry ? TRIE.entryBytes : children.offset + size);
      for (let child = start; child < start + size; child += 8) nodes.push(types.word(child));
      if (isEntry) map.add(this.#content(node + TRIE.key, false), this.#content(node + TRIE.value, false), NOWHERE);
    }
    return map.compound;
  }
}

class MapBuilder {
  readonly compound: GoCompound;
  readonly #keys: string[] = [];
  readonly #items: Value[] = [];
  readonly #places: Place[] = [];

  constructor(whole: Place) {
    this.compound = {
      kind: 'map',
      keys: this.#keys,
      items: this.#items,
      placeOf: (index) => this.#places[index] ?? whole,
    };
  }

  add(key: Value, item: Value, place: Place): void {
    this.#keys.push(showValue(key, KEY_CHARS));
    this.#items.push(item);
    this.#places.push(place);
  }

  addAll(part: GoCompound): void {
    for (let index = 0; index < part.items.length; index++) {
      this.#keys.push(part.keys[index]!);
      this.#items.push(part.items[index]!);
      this.#places.push(part.placeOf(index));
    }
  }
}

/** The text of a Boolean or an integer. */
export function wholeAt({ view, bytes }: Omit<GoMemory, 'words'>, { kind, size }: GoType, at: number): string {
  if (kind === KIND.bool) return String(view.getUint8(at) !== 0);
  const isSigned = kind <= KIND.int64;
  if (size !== 8) return String(isSigned ? bytes.readIntLE(at, size) : bytes.readUIntLE(at, size));
  if (view.getUint32(at + 4, true) === 0) return String(view.getUint32(at, true));
  return String(isSigned ? view.getBigInt64(at, true) : view.getBigUint64(at, true));
}

/** The text of a value without parts; undefined for other values. */
export function scalarAt(memory: Omit<GoMemory, 'words'>, type: GoType, at: number): string | undefined {
  const { view, bytes } = memory;
  const { kind, name } = type;
  if (kind === KIND.int64 && name === 'time.Duration') return showNs(view.getBigInt64(at, true));
  if (kind <= KIND.uintptr) return wholeAt(memory, type, at);
  switch (kind) {
    case KIND.float32:
      return showFloat32(view.getFloat32(at, true));
    case KIND.float64:
      return String(view.getFloat64(at, true));
    case KIND.complex64:
      return showComplex(showFloat32(view.getFloat32(at, true)), showFloat32(view.getFloat32(at + 4, true)));
    case KIND.complex128:
      return showComplex(String(view.getFloat64(at, true)), String(view.getFloat64(at + 8, true)));
    case KIND.string: {
      const [start, length] = [view.getUint32(at, true), view.getUint32(at + 8, true)];
      if (start + length > bytes.length) return UNREAD;
      return quoted(length, (from, to) => bytes.toString('utf8', start + from, start + to));
    }
    case KIND.struct:
      return name === 'time.Time' ? showTime(view, at) : undefined;
    default:
      return undefined;
  }
}

export function showChannel(queued: number, isClosed: boolean): string {
  return `${isClosed ? 'closed ' : ''}chan${queued === 0 ? '' : ` (${queued} queued)`}`;
}

/** A time on the node's clock, which begins with the run. */
function showTime(view: DataView, at: number): string {
  const [wall, rest] = [view.getBigUint64(at, true), view.getBigInt64(at + 8, true)];
  return wall >> 63n === 1n ? `at ${showNs(rest)}` : showWallTime(rest, wall);
}

function showNs(ns: bigint): string {
  return `${Math.round(Number(ns) / 1_000) / 1_000} ms`;
}

/** The fewest digits that name the number, as Go prints it. */
function showFloat32(value: number): string {
  const exact = [6, 7, 8, 9].map((digits) => Number(value.toPrecision(digits)));
  return String(exact.find((candidate) => Math.fround(candidate) === value) ?? value);
}

function showComplex(real: string, imaginary: string): string {
  return `(${real}${imaginary.startsWith('-') ? '' : '+'}${imaginary}i)`;
}
