import { groupsOf } from '../../base/group-by.ts';
import type { Change } from '../../harness/nodes/variables/changes.ts';
import {
  areEqual,
  contentOf,
  segmentOf,
  showChange,
  showPath,
  type Value,
} from '../../harness/nodes/variables/value.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import {
  applyChange,
  asValue,
  type Difference,
  nameIn,
  noVariables,
  overlaps,
  type Path,
  type Variable,
  variableAt,
} from '../own-code/variable.ts';
import { hasVariables } from '../record/completeness.ts';
import { isOfRaft } from '../source/is-of-raft.ts';

/** A change after which a variable that holds the thing has another value, also compared with the time before a crash. */
export interface Holding extends Difference {
  /** The whole value, for comparisons; undefined: there is none. */
  whole: string | undefined;
  old: Value | undefined;
  value: Value | undefined;
  /** True if the server has restarted or taken a snapshot in this step. */
  isRestore: boolean;
}

/** A solution may keep a copy for each configuration. */
const PATHS_MAX = 24;
/** A service takes a message from its own queue within this time. */
export const QUEUED_MS_MAX = 200;
const VALUE_CHARS = 48;
/** A long value keeps so much of its end in a variable. */
export const VALUE_END_CHARS = 20;

/** The changes that a step makes outside Raft. */
export function serviceChanges(code: ParsedCode, { changes = [] }: RecordedStep): Change[] {
  return changes.filter(([[root], , site]) => root !== '.rf' && !isOfRaft(code.statementAt(site)));
}

/** The elements of lists and maps with one of these segments, such as `["k"]`, that some steps change. */
export function pathsMarked(code: ParsedCode, steps: readonly RecordedStep[], marks: readonly string[]): Path[] {
  const found = new Map<string, Path>();
  const look = (path: Path, value: Value | null) => {
    const end = path.findIndex((segment) => marks.includes(segment)) + 1;
    if (end > 0) found.set(showPath(path.slice(0, end)), path.slice(0, end));
    else if (typeof value === 'object' && value !== null)
      for (const [index, item] of value.items.entries()) look([...path, segmentOf(value, index)], item);
  };
  for (const step of steps) for (const [path, value] of serviceChanges(code, step)) look(path, value);
  return [...found.values()].slice(-PATHS_MAX);
}

/** Follows variables on all nodes, in the order of time. */
export function holdingsOf(run: RecordedRun, code: ParsedCode, paths: readonly Path[]): Holding[] {
  if (paths.length === 0) return [];
  const variables = groupsOf(paths, (path) => path.map(nameIn).join('\n'));
  const restores = restoresIn(run, code);
  const holdings: Holding[] = [];
  const roots = run.record.nodes.map(noVariables);
  const last = run.record.nodes.map(() => new Map<Path, Value | undefined>());
  for (const step of run.record.steps) {
    if (!hasVariables(run, step.node, step.event)) continue;
    if (step.told === 'boot') roots[step.node] = noVariables();
    const root = roots[step.node]!;
    const isRestore = restores.has(step);
    /** The changes of each variable since it was last read. */
    const unread = new Map<(typeof variables)[number], Change[]>(step.isRestart && variables.map((each) => [each, []]));
    const read = () => {
      for (const [spellings, changes] of unread) {
        const [path] = spellings;
        const [value] = spellings.flatMap((each) => variableAt(root, each) ?? []).map(asValue);
        const old = last[step.node]!.get(path);
        if (areEqual(old, value)) continue;
        const whole = value && contentOf(value);
        const [before, after] = showChange(old, value, VALUE_CHARS);
        last[step.node]!.set(path, value);
        holdings.push({ step, path, site: changes.at(-1)?.[2] ?? -1, before, after, whole, old, value, isRestore });
      }
      unread.clear();
    };
    // A restore may empty a variable before it fills it.
    const writes = isRestore ? undefined : step.writes;
    for (const change of (writes ?? step.changes ?? []).flatMap((each) => withLaterElements(root, each, paths))) {
      const isChanged = (path: Path) => overlaps(change[0], path);
      const changed = variables.filter((spellings) => spellings.some(isChanged));
      if (writes && changed.some((each) => unread.get(each)?.some(([path]) => isChanged(path)))) read();
      if (changed.length > 0) applyChange(root, code.variables.shown(change), step.event);
      for (const each of changed) unread.set(each, [...(unread.get(each) ?? []), change]);
    }
    read();
  }
  return holdings;
}

/** The steps that restart a service or hand it a snapshot, and those in which a service with a queue then decodes that. */
export function restoresIn(run: RecordedRun, code: ParsedCode): Set<RecordedStep> {
  const restores = new Set<RecordedStep>();
  const waiting = new Map<number, RecordedStep>();
  const decodes = (step: RecordedStep) =>
    code.ranIn(step).some(({ statement }) => {
      const stmt = isOfRaft(statement) ? undefined : code.stmtOf(statement);
      return stmt !== undefined && code.program.does(stmt, 'decode');
    });
  for (const step of run.record.steps) {
    if (step.isRestart || step.installs) waiting.set(step.node, step);
    // After a restart, the snapshot comes before any entry. An entry with a shard may be decoded, too.
    else if (step.applies && waiting.get(step.node)?.isRestart) waiting.delete(step.node);
    const given = waiting.get(step.node);
    if (given === undefined || step.atMs > given.atMs + QUEUED_MS_MAX) continue;
    const isDone = decodes(step);
    if (isDone || given === step) restores.add(step);
    if (isDone) waiting.delete(step.node);
  }
  return restores;
}

/** The end of a list takes all later elements with it. Those on one of the paths get a change of their own. */
function withLaterElements(root: Variable, change: Change, paths: readonly Path[]): Change[] {
  const [removed, value, site] = change;
  const list = removed.slice(0, -1);
  if (value !== null || variableAt(root, list)?.text !== 'list') return [change];
  const indexIn = (path: Path) => Number(path[list.length]?.slice(1, -1));
  const later = paths.filter((path) => overlaps(list, path) && indexIn(path) > indexIn(removed));
  return [change, ...later.map((path): Change => [path.slice(0, removed.length), null, site])];
}
