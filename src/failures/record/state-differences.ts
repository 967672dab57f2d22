import type { Json } from '../../testkit/lab-test/observed-run/recorded-run.ts';

/** A part of a state with another value. Undefined stands for no such part. */
export interface StateDifference {
  path: string;
  before: Json | undefined;
  after: Json | undefined;
}

/** The path of a list, without the names of items → the field that names its items, such as the `index` of a slot. */
type IdFields = ReadonlyMap<string, string>;

/** An item of a list before and after a change, and its name in a path. */
type Pair = readonly [name: string, before: Json | undefined, after: Json | undefined];

/** A list that is no longer than this reads best as a whole. */
const SHORT_LIST_CHARS = 48;

/** The parts in which two states differ. Items of a list that have only moved do not. */
export function differencesOf(
  before: Json | undefined,
  after: Json | undefined,
  idFields: IdFields,
): StateDifference[] {
  const within = (old: Json | undefined, now: Json | undefined, path: string, shape: string): StateDifference[] => {
    const [oldText = '', newText = ''] = [old, now].map((each) => JSON.stringify(each));
    if (oldText === newText) return [];
    if (Array.isArray(old) && Array.isArray(now) && Math.max(oldText.length, newText.length) > SHORT_LIST_CHARS) {
      const pairs = pairsById(old, now, idFields.get(shape)) ?? pairsByPosition(old, now);
      const inItems = pairs.flatMap(([name, one, other]) => within(one, other, `${path}[${name}]`, `${shape}[]`));
      // Only the order has changed.
      return inItems.length > 0 ? inItems : [{ path, before: old, after: now }];
    }
    if (!isObject(old) || !isObject(now)) return [{ path, before: old, after: now }];
    return paired(Object.entries(old), Object.entries(now)).flatMap(([key, one, other]) =>
      within(one, other, `${path}.${key}`, `${shape}.${key}`),
    );
  };
  return within(before, after, '', '');
}

/** A field names the items of a list if it has another integer in each of them, in all these states. */
export function idFieldsIn(states: readonly Json[]): IdFields {
  const candidates = new Map<string, string[]>();
  const look = (value: Json, shape: string): void => {
    if (isObject(value)) for (const [key, part] of Object.entries(value)) look(part, `${shape}.${key}`);
    if (!Array.isArray(value)) return;
    for (const item of value) look(item, `${shape}[]`);
    if (value.length < 2) return;
    const fields = candidates.get(shape) ?? (isObject(value[0]) ? Object.keys(value[0]) : []);
    candidates.set(
      shape,
      fields.filter((field) => idsIn(value, field) !== undefined),
    );
  };
  for (const state of states) look(state, '');
  return new Map([...candidates].flatMap(([shape, [field]]) => (field === undefined ? [] : [[shape, field]])));
}

/** The item of a list in which a difference lies, as the beginning of its path. */
export function itemOf({ path }: StateDifference): string | undefined {
  return /^[^[]*\[[^\]]*\]/.exec(path)?.[0];
}

function idsIn(list: readonly Json[], field: string): Json[] | undefined {
  const ids = list.map((item) => (isObject(item) ? (item[field] ?? null) : null));
  return ids.every(Number.isInteger) && new Set(ids).size === ids.length ? ids : undefined;
}

function pairsById(before: readonly Json[], after: readonly Json[], field: string | undefined): Pair[] | undefined {
  const [old, now] = [before, after].map((list) =>
    (field === undefined ? undefined : idsIn(list, field))?.map((id, at) => [`${field}: ${id}`, list[at]!] as const),
  );
  return old && now && paired(old, now);
}

/** Items keep their positions, unless some were taken out or put in before others. */
function pairsByPosition(before: readonly Json[], after: readonly Json[]): Pair[] {
  const [old = [], now = []] = [before, after].map((list) => list.map((item) => JSON.stringify(item)));
  const start = old.findIndex((text, at) => text !== now[at]);
  // Counters that have grown may look as if they had moved.
  const mayShift = start >= 0 && (old.length !== now.length || before.every(isObject));
  const removed = mayShift ? shiftOf(old.slice(start), now.slice(start)) : 0;
  const added = mayShift && removed === 0 ? shiftOf(now.slice(start), old.slice(start)) : 0;
  const [kept, moved] = [before.toSpliced(start, removed), after.toSpliced(start, added)];
  return [
    ...before.slice(start, start + removed).map((item, at): Pair => [`${start + at}`, item, undefined]),
    ...after.slice(start, start + added).map((item, at): Pair => [`${start + at}`, undefined, item]),
    ...Array.from(
      { length: Math.max(kept.length, moved.length) },
      (_, at): Pair => [`${at < start ? at : at + added}`, kept[at], moved[at]],
    ),
  ];
}

/** The number of first items without which a list is the beginning of another; 0 if there is no such number. */
function shiftOf(list: readonly string[], other: readonly string[]): number {
  const isShift = (text: string, count: number) =>
    count > 0 && text === other[0] && list.slice(count).every((each, at) => each === other[at]);
  return Math.max(0, list.findIndex(isShift));
}

function paired(before: Iterable<readonly [string, Json]>, after: Iterable<readonly [string, Json]>): Pair[] {
  const [old, now] = [new Map(before), new Map(after)];
  return [...new Set([...old.keys(), ...now.keys()])].map((name) => [name, old.get(name), now.get(name)]);
}

function isObject(value: Json | undefined): value is { [key: string]: Json } {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
