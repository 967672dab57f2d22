import { type Compound, segmentOf, type Value } from './value.ts';

/**
 * A variable has another value. A value of null removes a key of a map, or the elements of a list from that index on.
 * The site is that of the statement that wrote it; −1: unknown.
 */
export type Change = readonly [path: readonly string[], value: Value | null, site: number];

/**
 * The site of the step's last write to an item; undefined: there is none.
 *
 * @param index −1 for the container itself. @param isAround true: the change is not of the item, but inside it.
 */
export type WriterOf = (container: Compound, index: number, isAround: boolean) => number | undefined;

/** New structs up to this depth are noted field by field, so that each field has its own writer. */
const OPENED_DEPTH_MAX = 2;
const EMPTY: Compound = { kind: 'struct', keys: [], items: [] };

/** A list in which more elements differ, and most of them, has moved as a whole: a log after a snapshot. */
const DIFFERENT_ITEMS_MAX = 8;

/** The smallest parts in which two readings differ. Parts that are the same object are not looked at. */
export function changesBetween(before: Compound, after: Compound, writerOf: WriterOf): Change[] {
  const changes: Change[] = [];
  const path: string[] = [];
  const containers: [Compound, number][] = [];

  const note = (value: Value | null) => {
    let site: number | undefined;
    for (let level = containers.length - 1; level >= 0 && site === undefined; level--) {
      const [container, index] = containers[level]!;
      site = writerOf(container, index, level < containers.length - 1) ?? writerOf(container, -1, true);
    }
    changes.push([[...path], value, site ?? -1]);
  };
  const within = (container: Compound, index: number, segment: string, look: () => void) => {
    path.push(segment);
    containers.push([container, index]);
    look();
    containers.pop();
    path.pop();
  };
  const compareItem = (old: Value | undefined, container: Compound, index: number) => {
    const value = container.items[index]!;
    if (old === value) return;
    within(container, index, segmentOf(container, index), () => {
      if (old === undefined && container.kind === 'struct' && isStruct(value) && path.length <= OPENED_DEPTH_MAX) {
        changes.push([[...path], EMPTY, -1]);
        compareKeys(EMPTY, value);
      } else if (typeof old !== 'object' || typeof value !== 'object' || old.kind !== value.kind) note(value);
      else if (value.kind === 'list') compareLists(old, value);
      else compareKeys(old, value);
    });
  };
  const compareLists = (old: Compound, list: Compound) => {
    const common = Math.min(old.items.length, list.items.length);
    const different: number[] = [];
    for (let index = 0; index < common; index++) {
      if (!isSame(old.items[index]!, list.items[index]!)) different.push(index);
    }
    if (different.length > Math.max(DIFFERENT_ITEMS_MAX, common / 2)) return note(list);
    for (const index of different) compareItem(old.items[index], list, index);
    for (let index = common; index < list.items.length; index++) compareItem(undefined, list, index);
    if (old.items.length > common) within(list, -1, `[${common}]`, () => note(null));
  };
  const compareKeys = (old: Compound, next: Compound) => {
    // Most keys keep their position, counted from one of the ends.
    let [first, oldEnd, end] = [0, old.keys.length, next.keys.length];
    for (; first < oldEnd && first < end && old.keys[first] === next.keys[first]; first++) {
      compareItem(old.items[first], next, first);
    }
    while (oldEnd > first && end > first && old.keys[oldEnd - 1] === next.keys[end - 1]) {
      compareItem(old.items[--oldEnd], next, --end);
    }
    const rest = new Map<string, number>();
    for (let index = first; index < oldEnd; index++) rest.set(old.keys[index]!, index);
    for (let index = first; index < end; index++) {
      compareItem(old.items[rest.get(next.keys[index]!) ?? -1], next, index);
      rest.delete(next.keys[index]!);
    }
    for (const index of rest.values()) within(next, -1, segmentOf(old, index), () => note(null));
  };

  compareKeys(before, after);
  return changes;
}

/** The changes between the successive readings of a step, if the step's net changes hide any of them. Raft's own do not count. */
export function unlessNet(writes: readonly Change[]): readonly Change[] | undefined {
  const own = writes.filter(([[root]]) => root !== '.rf');
  // In this order, the parts of a variable follow it directly.
  const paths = own.map(([path]) => `${path.join('\n')}\n`).sort();
  return paths.some((path, at) => at > 0 && path.startsWith(paths[at - 1]!)) ? own : undefined;
}

function isStruct(value: Value): value is Compound {
  return typeof value === 'object' && value.kind === 'struct';
}

function isSame(a: Value, b: Value): boolean {
  if (a === b) return true;
  if (typeof a === 'string' || typeof b === 'string' || a.items.length !== b.items.length) return false;
  return (
    a.kind === b.kind &&
    a.items.every((item, index) => a.keys[index] === b.keys[index] && isSame(item, b.items[index]!))
  );
}
