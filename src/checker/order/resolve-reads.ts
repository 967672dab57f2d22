import { type Access, describeValue, type History, isCompleted, labels, type Value } from '../history.ts';
import { type Illegal, illegal } from '../verdict.ts';
import { keyNamed, NONE, type Versions, versionOf } from './versions.ts';

/**
 * The writes that a read may show.
 *
 * - `isolated`: the last write of its own transaction, or else the last write of one that committed.
 * - `committed`: any earlier write of its own transaction, or the last write of one that committed.
 * - `uncommitted`: any write. A transaction without an end counts as aborted, which no read can contradict.
 */
export type Visibility = 'isolated' | 'committed' | 'uncommitted';

/** The transaction around a read, as far as it concerns the key. */
interface OwnWrites {
  readonly before: readonly Value[];
  /** The value of the next write after the read. */
  readonly next: Value | undefined;
}

const NO_WRITES = { before: [], all: [] } as const;

interface LongestRead {
  readonly place: number;
  readonly elements: readonly Value[];
}

/** Maps reads to versions, and puts a list's versions in the order in which reads show them. */
export class ReadResolver {
  /** 1 for each version that somebody read, by itself or within a longer list. */
  readonly isSeen: Uint8Array;
  readonly nextOf: Int32Array;
  readonly lastSeenOf: Int32Array;
  readonly #history: History;
  readonly #versions: Versions;
  readonly #visibility: Visibility;
  readonly #longest = new Map<number, LongestRead>();
  readonly #label: (place: number) => string;

  constructor(history: History, versions: Versions, visibility: Visibility) {
    this.#visibility = visibility;
    this.#history = history;
    this.#versions = versions;
    this.#label = labels(history);
    this.isSeen = new Uint8Array(versions.keyOf.length);
    this.nextOf = new Int32Array(versions.keyOf.length).fill(NONE);
    this.lastSeenOf = Int32Array.from(versions.keys.keys());
  }

  /**
   * The versions that an operation read and had not made itself, or the violation in one of its reads. Where reads may
   * be uncommitted, only those count that tell an order of writes: of registers that the operation then overwrites.
   */
  readsOf(place: number): readonly number[] | Illegal {
    const { accesses } = this.#history[place]!;
    const written = new Map<string, { before: Value[]; all: Value[] }>();
    for (const { op, key, value } of accesses) {
      if (op !== 'read' && written.get(key)?.all.push(value) === undefined)
        written.set(key, { before: [], all: [value] });
    }
    const reads = new Set<number>();
    for (const { op, key: name, value } of accesses) {
      if (op !== 'read') written.get(name)?.before.push(value);
      if (op !== 'read' || value === undefined) continue;
      const key = keyNamed(this.#versions, name);
      const { before, all } = written.get(name) ?? NO_WRITES;
      const own = { before, next: all[before.length] };
      const version = Array.isArray(value)
        ? this.#readList(place, key, value, own)
        : this.#readRegister(place, key, value as Value, own);
      if (typeof version !== 'number') return version;
      if (version !== NONE) reads.add(version);
    }
    return [...reads];
  }

  #readRegister(place: number, key: number, value: Value, { before, next }: OwnWrites): number | Illegal {
    if (this.#visibility === 'isolated' && before.length > 0 && before.at(-1) !== value) {
      return this.#internal(place, key, value, `it had just written ${describeValue(before.at(-1))}`);
    }
    if (before.includes(value)) return NONE;
    const version = this.#versions.idOf[key]!.get(value);
    const allowsDirt = this.#visibility === 'uncommitted';
    if (allowsDirt && version !== undefined && this.#mayBeDirty(version, place)) return NONE;
    const problem = this.#readable(place, key, value, version);
    if (problem !== undefined) return problem;
    return allowsDirt && next === undefined ? NONE : this.#see(version as number);
  }

  /** True when another operation wrote the version, and did not commit it. */
  #mayBeDirty(version: number, reader: number): boolean {
    const { repeated, writerOf, isIntermediate } = this.#versions;
    const writes = repeated.get(version) ?? [{ place: writerOf[version]!, isIntermediate: isIntermediate[version] }];
    return writes.some(
      ({ place, isIntermediate }) =>
        place >= 0 && place !== reader && (isIntermediate || !isCompleted(this.#history[place]!)),
    );
  }

  #readList(place: number, key: number, list: readonly Value[], { before, next }: OwnWrites): number | Illegal {
    let others = list.length - before.length;
    if (before.some((value, at) => list[others + at] !== value)) {
      if (this.#visibility === 'isolated') {
        return this.#internal(place, key, list, `it had just appended ${before.map(describeValue).join(' and ')}`);
      }
      others = list.findLastIndex((value) => !before.includes(value)) + 1;
    }
    if (next !== undefined && list.includes(next)) return this.#futureRead(place, key, list);
    if (this.#visibility === 'uncommitted') return this.#extendByCommitted(place, key, list) ?? NONE;
    const problem = this.#extend(place, key, list);
    if (problem !== undefined) return problem;
    if (others === 0) return key;
    const version = versionOf(this.#versions, key, list[others - 1]!);
    return this.#readable(place, key, list, version) ?? version;
  }

  /** An abort takes its elements out of a list again, so only the committed ones have one order. */
  #extendByCommitted(place: number, key: number, list: readonly Value[]): Illegal | undefined {
    const { idOf, writerOf } = this.#versions;
    const committed: Value[] = [];
    const dirty = new Set<Value>();
    for (const value of list) {
      const writer = writerOf[idOf[key]!.get(value) ?? NONE];
      if (writer === undefined || isCompleted(this.#history[writer]!)) committed.push(value);
      else if (dirty.has(value)) return this.#duplicate(place, writer);
      else dirty.add(value);
    }
    return this.#extend(place, key, committed);
  }

  /** Reads of one list are prefixes of each other; the longest one tells the order. */
  #extend(place: number, key: number, list: readonly Value[]): Illegal | undefined {
    const longest = this.#longest.get(key) ?? { place, elements: [] };
    const { elements } = longest;
    const common = Math.min(list.length, elements.length);
    for (let at = 0; at < common; at++) {
      if (list[at] !== elements[at]) return this.#disagreement(place, key, list, at, longest.place);
    }
    const ids = this.#versions.idOf[key]!;
    let last = this.lastSeenOf[key]!;
    for (let at = common; at < list.length; at++) {
      const version = ids.get(list[at]!);
      const problem = this.#appended(place, key, list[at]!, version);
      if (problem !== undefined) return problem;
      this.nextOf[last] = version as number;
      last = this.#see(version as number);
    }
    if (list.length > elements.length) this.#longest.set(key, { place, elements: list });
    this.lastSeenOf[key] = last;
    return undefined;
  }

  #see(version: number): number {
    this.isSeen[version] = 1;
    return version;
  }

  #appended(place: number, key: number, value: Value, version: number | undefined): Illegal | undefined {
    if (version === undefined) return this.#phantom(place, key, value);
    const writer = this.#versions.writerOf[version]!;
    if (this.#history[writer]!.aborted) return this.#abortedRead(place, key, value, writer);
    if (this.isSeen[version]) return this.#duplicate(place, writer);
    const earlier = this.#versions.ownBefore[version]!;
    if (earlier === NONE || this.isSeen[earlier]) return undefined;
    const first = describeValue(this.#versions.valueAt[earlier]);
    const reason = `${this.#label(place)} shows ${describeValue(value)} in ${this.#versions.keys[key]} without ${first} before it, which ${this.#label(writer)} appended first`;
    return illegal('incompatible-order', reason, [...new Set([writer, place])]);
  }

  #duplicate(place: number, writer: number): Illegal {
    const reason = `${this.#label(writer)} took effect more than once: ${this.#label(place)} shows it again`;
    return illegal('dup', reason, [writer, place]);
  }

  /** The violation in reading a version from outside the operation that wrote it; undefined when there is none. */
  #readable(place: number, key: number, value: Access['value'], version: number | undefined): Illegal | undefined {
    if (version === undefined) return this.#phantom(place, key, value);
    const writer = this.#versions.writerOf[version]!;
    if (writer === place) return this.#futureRead(place, key, value);
    if (writer >= 0 && this.#history[writer]!.aborted) return this.#abortedRead(place, key, value, writer);
    if (!this.#versions.isIntermediate[version]) return undefined;
    const reason = `${this.#label(place)} read ${this.#told(key, value)}, an intermediate value that ${this.#label(writer)} later overwrote`;
    return illegal('G1b', reason, [writer, place]);
  }

  #disagreement(place: number, key: number, list: readonly Value[], at: number, other: number): Illegal {
    const value = list[at]!;
    const problem = this.#appended(place, key, value, this.#versions.idOf[key]!.get(value));
    if (problem !== undefined && (problem.anomaly !== 'dup' || list.indexOf(value) < at)) return problem;
    const name = this.#versions.keys[key];
    const reason = `${this.#label(other)} and ${this.#label(place)} disagree about the order of appends to ${name}`;
    return illegal('incompatible-order', reason, [other, place]);
  }

  #phantom(place: number, key: number, value: Access['value']): Illegal {
    const reason = `${this.#label(place)} read ${this.#told(key, value)}, which nobody wrote`;
    return illegal('phantom', reason, [place]);
  }

  #abortedRead(place: number, key: number, value: Access['value'], writer: number): Illegal {
    const reason = `${this.#label(place)} read ${this.#told(key, value)}, which ${this.#label(writer)} wrote, but that had no effect`;
    return illegal('G1a', reason, [writer, place]);
  }

  #futureRead(place: number, key: number, value: Access['value']): Illegal {
    return this.#internal(place, key, value, 'it wrote that only afterwards');
  }

  #internal(place: number, key: number, value: Access['value'], why: string): Illegal {
    return illegal('internal', `${this.#label(place)} read ${this.#told(key, value)}, but ${why}`, [place]);
  }

  #told(key: number, value: Access['value']): string {
    return `${this.#versions.keys[key]} = ${describeValue(value)}`;
  }
}
