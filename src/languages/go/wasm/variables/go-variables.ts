import { segmentOf, showPath, type Value } from '../../../../harness/nodes/variables/value.ts';
import { type GoMemory, type GoType, GoTypes, KIND } from '../../release/layouts/go-types.ts';
import { type GoCompound, GoValues, type Place } from '../../release/layouts/go-values.ts';

/** Offsets in the table of roots and in each root (`src/languages/go/guest/node/roots.go`). */
const TABLE = { count: 16, roots: 24, length: 64 } as const;
const ROOT = { name: 16, owner: 32, bytes: 40 } as const;
const NAME_BYTES_MAX = 60;

/** The names that the hand-outs give their receivers. */
const RECEIVERS: ReadonlyMap<string, string> = new Map([
  ['Raft', 'rf'],
  ['KVServer', 'kv'],
  ['ShardKV', 'kv'],
  ['ShardCtrler', 'sc'],
  ['ShardMaster', 'sm'],
  ['RSM', 'rsm'],
  ['Clerk', 'ck'],
  ['Lock', 'lk'],
  ['Coordinator', 'c'],
  ['Master', 'm'],
]);

interface Root {
  name: string;
  type: GoType;
  at: number;
}

/** The variables of one struct, such as a server that shares its process with others. */
export function variablesAt(
  memory: GoMemory,
  types: GoTypes,
  { type, at }: Omit<Root, 'name'>,
): Pick<GoVariables, 'read'> {
  const [values, name] = [new GoValues(memory, types), receiverOf(type)];
  const named = new Map([[at, [type, name] as const]]);
  return {
    read() {
      values.begin(named);
      return { kind: 'struct', keys: [name], items: [values.valueAt(type, at)], placeOf: () => [at, type.size] };
    },
  };
}

export function receiverOf(type: GoType): string {
  const name = type.name.replace(/^\w+\./, '');
  return RECEIVERS.get(name) ?? name;
}

/** The variables of a node in Go: the values that its program has named as roots, and all that can be reached from them. */
export class GoVariables {
  readonly #memory: GoMemory;
  readonly #table: number;
  readonly #nodeId: number | undefined;
  #readers: { types: GoTypes; values: GoValues } | undefined;
  #count = 0;
  #roots: Root[] = [];
  #named = new Map<number, readonly [GoType, string]>();

  /** @param table address of the roots (`FIELD.roots`). @param nodeId absent: the roots of all nodes of the program. */
  constructor(memory: GoMemory, table: number, nodeId?: number) {
    this.#memory = memory;
    this.#table = table;
    this.#nodeId = nodeId;
  }

  /** The roots by their names. A value that has not changed since the last call is the same object. Never throws. */
  read(): GoCompound {
    const values = this.#findRoots();
    values?.begin(this.#named);
    const roots = this.#roots;
    return {
      kind: 'struct',
      keys: roots.map(({ name }) => name),
      items: values === undefined ? [] : roots.map(({ type, at }) => values.valueAt(type, at)),
      placeOf: (index) => [roots[index]?.at ?? 0, roots[index]?.type.size ?? 0],
    };
  }

  /**
   * The variable that has a byte of the memory: `rf.log[3].Term`. The header of a map has the name of the whole, and the unused end
   * of a slice's array is `rf.log[…]`. Undefined: no root leads there, as to a local variable.
   */
  pathOf(address: number): string | undefined {
    const has = ([at, size]: Place) => address >= at && address < at + size;
    const search = (value: Value): string[] | undefined => {
      if (typeof value === 'string') return undefined;
      const compound = value as GoCompound;
      for (const [index, item] of compound.items.entries()) {
        const inner = search(item) ?? (has(compound.placeOf(index)) ? [] : undefined);
        if (inner !== undefined) return [segmentOf(compound, index), ...inner];
      }
      if (!has(compound.placeOf(-1))) return undefined;
      return compound.kind === 'list' ? ['[…]'] : [];
    };
    const path = search(this.read());
    return path && showPath(path);
  }

  #findRoots(): GoValues | undefined {
    const { view } = this.#memory;
    try {
      if (this.#readers === undefined) {
        const types = new GoTypes(this.#memory, view.getUint32(this.#table, true));
        this.#readers = { types, values: new GoValues(this.#memory, types) };
      }
      const count = view.getUint32(this.#table + TABLE.count, true);
      for (let index = Math.max(this.#count, count - TABLE.length); index < count; index++) {
        this.#addRoot(this.#table + TABLE.roots + (index % TABLE.length) * ROOT.bytes, this.#readers);
      }
      this.#count = Math.max(this.#count, count);
    } catch (error) {
      // The program has overwritten the table.
      if (!(error instanceof RangeError)) throw error;
    }
    return this.#readers?.values;
  }

  #addRoot(root: number, { types, values }: { types: GoTypes; values: GoValues }): void {
    const [given, address = 0] = types.content(root, false) ?? [];
    const owner = types.word(root + ROOT.owner);
    const isOthers = owner !== 0 && this.#nodeId !== undefined && owner !== this.#nodeId + 1;
    if (given === undefined || isOthers || this.#roots.length === TABLE.length) return;
    const [type, at] = given.kind === KIND.pointer ? [types.part(given), types.word(address)] : [given, address];
    if (at === 0 || values.isHidden(type) || this.#roots.some((other) => other.at === at)) return;
    const [text, length] = [types.word(root + ROOT.name), types.word(root + ROOT.name + 8)];
    const wanted =
      this.#memory.bytes.toString('utf8', text, text + Math.min(length, NAME_BYTES_MAX)) || receiverOf(type);
    let name = wanted;
    for (let number = 2; this.#roots.some((other) => other.name === name); number++) name = `${wanted}${number}`;
    this.#roots = [...this.#roots, { name, type, at }];
    if (type.kind === KIND.struct) this.#named.set(at, [type, name]);
  }
}
