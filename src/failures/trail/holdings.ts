import type { Change } from '../../harness/nodes/variables/changes.ts';
import { segmentOf, showChange, showPath, type Value } from '../../harness/nodes/variables/value.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { applyChange, asValue, noVariables, overlaps, type Variable, variableAt } from '../own-code/variable.ts';
import type { Difference } from '../own-code/variable-history.ts';
import { hasVariables } from '../record/completeness.ts';
import type { RecordedRun } from '../record/recorded-run.ts';
import { isOfRaft } from '../source/is-of-raft.ts';

type Path = readonly string[];

/** A step after which a variable that holds the thing has another value, also compared with the time before a crash. */
export interface Holding extends Difference {
  /** The whole value, for comparisons; undefined: there is none. */
  whole: string | undefined;
}

/** A solution may keep a copy for each configuration. */
const PATHS_MAX = 24;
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
  const holdings: Holding[] = [];
  const roots = run.record.nodes.map(noVariables);
  const last = new Map<string, { value: Value | undefined; whole: string | undefined }>();
  for (const step of paths.length === 0 ? [] : run.record.steps) {
    if (!hasVariables(run, step.node, step.event)) continue;
    if (step.told === 'boot') roots[step.node] = noVariables();
    const sites = new Map<Path, number>(step.isRestart ? paths.map((path) => [path, -1]) : []);
    for (const change of step.changes?.flatMap((each) => withLaterElements(roots[step.node]!, each, paths)) ?? []) {
      const changed = paths.filter((path) => overlaps(change[0], path));
      if (changed.length > 0) applyChange(roots[step.node]!, code.variables.shown(change), step.event);
      for (const path of changed) sites.set(path, change[2]);
    }
    for (const [path, site] of sites) {
      const variable = variableAt(roots[step.node]!, path);
      const value = variable && asValue(variable);
      const [name, whole] = [`${step.node} ${showPath(path)}`, value && JSON.stringify(value)];
      if (whole === last.get(name)?.whole) continue;
      const [before, after] = showChange(last.get(name)?.value, value, VALUE_CHARS);
      last.set(name, { value, whole });
      holdings.push({ step, path, site, before, after, whole });
    }
  }
  return holdings;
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
