// Finds a service's variables by what they hold. Their names are the student's, and say nothing.

import { groupBy } from '../../base/group-by.ts';
import { segmentOf, type Value } from '../../harness/nodes/variables/value.ts';
import type { Json, RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { nameIn, type Path, shapeOf } from '../own-code/variable.ts';
import { type Attempts, attemptsOf, type Request, requestsOf } from '../record/requests.ts';
import { serviceChanges, VALUE_END_CHARS } from './holdings.ts';

/** A client's put or append. */
export interface Write extends Attempts {
  text: string;
}

/** A solution may keep a copy for each configuration. */
const PATHS_MAX = 48;
/** A shorter id may be part of another number by chance. */
const LONG_ID_CHARS = 6;
/** The handouts' name for the content of an `ApplyMsg`. What lies below it is still in a queue. */
const QUEUED = /^\.command$/i;

export function writesOf(run: RecordedRun, key: string): Write[] {
  return attemptsOf(run).flatMap((operation) => {
    const [own, text] = [run.value(operation.args)].flat();
    return own === key && typeof text === 'string' ? { ...operation, text } : [];
  });
}

/** The strings of a value or of its direct parts, as far as they were recorded, without their quotes. */
export function stringsIn(value: Value | undefined): string[] {
  const parts = typeof value === 'object' ? value.items : [value];
  return parts.flatMap((part) =>
    typeof part === 'string' ? (/^"(.*)"(?: \(length \d+\))?$/s.exec(part)?.[1] ?? []) : [],
  );
}

/** The end of a written text, as the record spells it in a variable. */
export function endOfText(text: string): string {
  return JSON.stringify(text.slice(-VALUE_END_CHARS)).slice(1, -1);
}

/** The variables that are filed under a key, perhaps with a prefix, and that have held a text which was written to it. */
export function pathsOfKey(run: RecordedRun, code: ParsedCode, key: string): Path[] {
  // A lock's puts are no operations of the test.
  const sent = requestsOf(run).flatMap((each) =>
    each.key === key && typeof each.written === 'string' ? each.written : [],
  );
  const ends = [...new Set([...writesOf(run, key).map(({ text }) => text), ...sent])].filter(Boolean).map(endOfText);
  const spelled = JSON.stringify(key).slice(1, -1);
  const isKey = (name: string) =>
    name.endsWith(spelled) && !/[a-z\d]$/i.test(name.slice(0, -spelled.length || undefined));
  const found = elementsOf(run, code, isKey);
  const holdsText = (value: Value) => stringsIn(value).some((text) => ends.some((end) => text.endsWith(end)));
  const candidates = found.filter(({ values }) => values.some(holdsText)).map(({ path }) => path);
  // The key "3" may lie in shard 3.
  const isAround = (path: Path) => candidates.some((other) => other.slice(0, -1).join() === path.join());
  const ofValue = candidates.filter((path) => !isAround(path));
  // Versions may have a table of their own.
  const names = [spelled, ...ofValue.map((path) => nameIn(path.at(-1) ?? ''))];
  const ofVersion = found.filter(
    ({ path, values }) =>
      names.some((name) => path.at(-1) === `["${name}"]`) && values.every((value) => /^\d+$/.test(String(value))),
  );
  return [...new Set([...ofValue, ...ofVersion.map(({ path }) => path)])].slice(-PATHS_MAX);
}

/** The variables that are filed under the id of an operation's clerk, or under that of the operation itself. */
export function pathsOfClerk(run: RecordedRun, code: ParsedCode, operation: Attempts): Path[] {
  const fieldsOf = ({ args }: Request) => new Map(scalarsIn(run.value(args)));
  const given = [run.value(operation.args)].flat().map(String);
  const request = operation.requests.findLast((each) => [...fieldsOf(each).values()].includes(given[0] ?? ''));
  if (request === undefined) return [];
  const alike = requestsOf(run).filter((each) => each.method === request.method && run.isClient(each.from));
  const sent = alike.map((each) => ({ isOwn: each.from === request.from, fields: fieldsOf(each) }));
  return [...fieldsOf(request)]
    .filter(([, id]) => !given.includes(id) && /\d/.test(id))
    .flatMap(([field, id]) => {
      if (sent.some(({ isOwn, fields }) => !isOwn && fields.get(field) === id)) return [];
      if (id.length >= LONG_ID_CHARS) return elementsOf(run, code, (name) => hasId(name, id));
      // A small number is an id if the clerk always sends it, and its table is one that has no other keys than such ids.
      if (sent.some(({ isOwn, fields }) => isOwn && (fields.get(field) ?? id) !== id)) return [];
      const ids = new Set(requestsOf(run).map((each) => fieldsOf(each).get(field)));
      const all = elementsOf(run, code, (name) => /^\d+$/.test(name));
      const tables = [...groupBy(all, ({ path }) => shapeOf(path)).values()];
      const fitting = tables.filter((table) => table.every(({ path }) => ids.has(nameIn(path.at(-1) ?? ''))));
      return fitting.flat().filter(({ path }) => nameIn(path.at(-1) ?? '') === id);
    })
    .filter(({ values, nodes }) => (nodes.size > 1 || !run.hasRoles) && !values.some(isWaiter))
    .map(({ path }) => path)
    .slice(-PATHS_MAX);
}

/** `clerk-1:4` has the id `clerk-1`, and `clerk-10` does not. */
function hasId(name: string, id: string): boolean {
  const at = name.indexOf(id);
  const splitsNumber = (place: number) => /\d\d/.test(name.charAt(place - 1) + name.charAt(place));
  return at >= 0 && !splitsNumber(at) && !splitsNumber(at + id.length);
}

function isWaiter(value: Value): boolean {
  return typeof value === 'string' ? /^(chan|a function|a promise)/.test(value) : value.items.some(isWaiter);
}

/** The numbers, flags and strings in a message, with their paths. */
export function scalarsIn(value: Json, path: string = ''): [path: string, text: string][] {
  if (typeof value !== 'object' || value === null) return [[path, String(value)]];
  return Object.entries(value).flatMap(([name, part]) => scalarsIn(part, `${path}.${name}`));
}

interface Element {
  path: Path;
  /** Those that it has been given, or one of its fields has. */
  values: Value[];
  nodes: Set<number>;
}

/** The parts of the servers' variables that have a wanted name. A boot is left out, because it also fills Raft's log. */
function elementsOf(run: RecordedRun, code: ParsedCode, isWanted: (name: string) => boolean): Element[] {
  const found = new Map<string, Element>();
  const note = (node: number, path: Path, value: Value) => {
    if (path.length < 2 || !isWanted(nameIn(path.at(-1) ?? '')) || path.some((each) => QUEUED.test(each))) return;
    const element = found.get(path.join('')) ?? { path, values: [], nodes: new Set() };
    element.values.push(value);
    element.nodes.add(node);
    found.set(path.join(''), element);
  };
  const look = (node: number, path: Path, value: Value) => {
    note(node, path, value);
    if (typeof value === 'string') return;
    for (const [index, item] of value.items.entries()) look(node, [...path, segmentOf(value, index)], item);
  };
  for (const step of run.record.steps) {
    const changes = step.writes ?? step.changes;
    if (changes === undefined || step.told === 'boot' || run.isClient(step.node)) continue;
    for (const [path, value] of serviceChanges(code, { ...step, changes })) {
      if (value === null) continue;
      if (path.at(-1)?.startsWith('.')) note(step.node, path.slice(0, -1), value);
      look(step.node, path, value);
    }
  }
  return [...found.values()];
}
