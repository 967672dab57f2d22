import { groupsOf, uniqueBy } from '../../base/group-by.ts';
import { remembered } from '../../base/remembered.ts';
import { showPath } from '../../harness/nodes/variables/value.ts';
import { SHARDS } from '../../sdk/shardctrler.ts';
import { SHARDS as SHARDS_SINCE_2025 } from '../../sdk/shardkv1.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { nameIn, type Path, partsOf, shapeOf, type Variable } from '../own-code/variable.ts';
import { hasVariables } from '../record/completeness.ts';
import { isOfRaft } from '../source/is-of-raft.ts';
import { serviceChanges } from '../trail/holdings.ts';
import { isSharded } from '../trail/trail.ts';
import { constantNames } from './constant-names.ts';
import { serverGroupsOf } from './shard-groups.ts';

/** A configuration, which has the fields of the handouts' type. */
interface Configuration {
  path: Path;
  num: Variable;
}

/** A variable with a number, flag or word for each shard, or one that only has an element for some of the shards. */
interface ShardStates {
  /** With `[]` for the shard. */
  path: Path;
  states: ReadonlyMap<number, Variable>;
}

interface ShardVariables {
  configurations: Configuration[];
  tables: ShardStates[];
}

const DEPTH_MAX = 6;
/** The next one, the current one and the previous one. */
const CONFIGURATIONS_MAX = 3;
const STATE = /^(-?\d{1,4}( \(\w+\))?|true|false|"[\w -]{0,24}")$/;

const TABLES_MAX = 2;
/** A variable with more different values counts something, and is no state. */
const STATES_MAX = 5;

/** `config 4; status[0-3,7] = "serving", [4] = "awaited"`; empty for a server without shards. */
export function shardStateOf(run: RecordedRun, code: ParsedCode, node: number): string {
  const { configurations, tables } = shardVariablesOf(run, code, node);
  const sources = Object.entries(code.code.sources).flatMap(([file, text]) => (isOfRaft({ file }) ? [] : text));
  const namesOf = remembered(({ path }: ShardStates) => constantNames(sources, fieldOf(path).replace('#', '')));
  const textsOf = ({ states }: ShardStates) => [...new Set([...states.values()].map(({ text }) => text))];
  const isWorded = (table: ShardStates) =>
    namesOf(table).size > 0 || textsOf(table).some((text) => !/^-?\d/.test(text));
  const shown = tables.filter((each) => isWorded(each) || textsOf(each).length <= STATES_MAX);
  shown.sort((a, b) => Number(isWorded(b)) - Number(isWorded(a)));
  const states = shown.slice(0, TABLES_MAX).map((table) => describeStates(table, namesOf(table)));
  return [describeConfigurations(configurations), ...states].filter(Boolean).join('; ');
}

/** The shapes of the variables that some server's service has changed after its start. */
const writtenShapes = new WeakMap<ParsedCode, readonly string[]>();

/** The configurations and the states of shards among a server's variables, at the end of the record. */
export function shardVariablesOf(run: RecordedRun, code: ParsedCode, node: number): ShardVariables {
  const shards = isSharded(run) ? SHARDS_SINCE_2025 : SHARDS;
  const { steps } = run.record;
  if (serverGroupsOf(run).length < 2 || !hasVariables(run, node, steps.at(-1)?.event ?? 0))
    return { configurations: [], tables: [] };
  const changesIn = (step: RecordedStep) =>
    step.told === 'boot' || run.isClient(step.node) ? [] : serviceChanges(code, step);
  const shapes = writtenShapes.get(code) ?? [...new Set(steps.flatMap(changesIn).map(([path]) => shapeOf(path)))];
  writtenShapes.set(code, shapes);
  const isOwn = (path: Path) =>
    shapes.some((shape) => shape.startsWith(shapeOf(path)) || shapeOf(path).startsWith(shape));
  return shardVariablesIn(code.variables.at(node, Number.POSITIVE_INFINITY), shards, isOwn);
}

/** @param isOwn tells the paths that the service writes. */
export function shardVariablesIn(root: Variable, shards: number, isOwn: (path: Path) => boolean): ShardVariables {
  const configurations: Configuration[] = [];
  const tables: ShardStates[] = [];
  const look = (variable: Variable, path: Path) => {
    const parts = partsOf(variable);
    if (path.length > DEPTH_MAX || (path.length > 0 && !isOwn(path))) return;
    const own = configurationIn(variable, path);
    const listed = parts.flatMap(
      ([segment, part]) => (segment[0] === '[' && configurationIn(part, [...path, segment])) || [],
    );
    if (own || listed.length > 0) configurations.push(...(own ? [own] : listed.slice(-1)));
    else if (variable.text === 'struct') for (const [segment, part] of parts) look(part, [...path, segment]);
    else tables.push(...tablesIn(variable, path, shards).filter((table) => isOwn(table.path)));
  };
  look(root, []);
  // Several paths may lead to one object.
  configurations.sort((a, b) => Number(b.num.text) - Number(a.num.text));
  return {
    configurations: uniqueBy(configurations, ({ path }) => fieldOf(path)),
    tables: uniqueBy(tables, (table) => describeStates(table, new Map())),
  };
}

function configurationIn({ parts }: Variable, path: Path): Configuration | undefined {
  const num = parts?.get('.Num') ?? parts?.get('.num');
  return num && (parts?.has('.Groups') || parts?.has('.groups')) ? { path, num } : undefined;
}

function tablesIn(variable: Variable, path: Path, shards: number): ShardStates[] {
  const isShard = (text: string) => /^\d+$/.test(text) && Number(text) < shards;
  const parts = partsOf(variable);
  if (parts.length === 0 || !parts.every(([segment]) => isShard(nameIn(segment)) && !segment.includes('"'))) return [];
  if (variable.text === 'list' && parts.length < shards) {
    const members = parts.map(([, part]) => [Number(part.text), { ...part, text: '' }] as const);
    return parts.every(([, { text }]) => isShard(text)) ? [{ path: [...path, '[]'], states: new Map(members) }] : [];
  }
  const items = parts.map(([segment, part]) => [Number(nameIn(segment)), part] as const);
  const tableOf = (rest: Path, read: (item: Variable) => Variable | undefined): ShardStates[] => {
    const states = new Map(items.flatMap(([shard, item]) => [read(item) ?? []].flat().map((state) => [shard, state])));
    const isOfAll = states.size >= items.filter(([, item]) => item.parts).length;
    return isOfAll && [...states.values()].every(({ text }) => STATE.test(text))
      ? [{ path: [...path, '[]', ...rest], states }]
      : [];
  };
  const struct = items.find(([, { text }]) => text === 'struct')?.[1];
  const tables = struct
    ? partsOf(struct).flatMap(([field]) => tableOf([field], (item) => item.parts?.get(field)))
    : tableOf([], (item) => item);
  const present = items.flatMap(([shard, item]) => (item.parts ? [[shard, { ...item, text: '' }] as const] : []));
  if (tables.length > 0 || present.length === 0 || present.length === shards) return tables;
  return [{ path: [...path, '[]'], states: new Map(present) }];
}

/** The last field of a path. */
export function fieldOf(path: Path): string {
  return showPath([path.findLast((segment) => segment.startsWith('.')) ?? '']);
}

/** `config 4`, or `pending 5, current 4`: their numbers do not tell which of several is in force. */
export function describeConfigurations(all: readonly Configuration[]): string {
  const shown = all.slice(0, CONFIGURATIONS_MAX);
  return shown.map(({ path, num }) => `${all.length > 1 ? fieldOf(path) : 'config'} ${num.text}`).join(', ');
}

/** `status[0-3,7] = "serving", [4] = "awaited"`. @param names those of numbers. */
export function describeStates({ path, states }: ShardStates, names: ReadonlyMap<string, string>): string {
  const textOf = ({ text }: Variable) => text.replace(/ \(\w+\)$/, '');
  const clauses = groupsOf([...states], ([, state]) => textOf(state)).map((alike) => {
    const text = textOf(alike[0][1]);
    const shards = showRanges(alike.map(([shard]) => shard));
    return text === '' ? ` has ${shards}` : `[${shards}] = ${names.get(text) ?? text}`;
  });
  return fieldOf(path) + clauses.join(', ');
}

/** `0-3,7` */
function showRanges(numbers: readonly number[]): string {
  const sorted = numbers.toSorted((a, b) => a - b);
  return groupsOf(sorted, (number) => number - sorted.indexOf(number))
    .map((range) => (range.length > 2 ? `${range[0]}-${range.at(-1)}` : range.join()))
    .join();
}
