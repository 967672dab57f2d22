import type { Change } from '../../harness/nodes/variables/changes.ts';
import {
  type Compound,
  segmentOf,
  showChange,
  showPath,
  showValue,
  type Value,
} from '../../harness/nodes/variables/value.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep, RunRecord } from '../../testkit/lab-test/observed-run/run-record.ts';

/** The way to a variable, such as `['.rf', '.log', '[3]']`. */
export type Path = readonly string[];

/** The last change of a variable, or of a part of it. */
export interface Writer {
  event: number;
  /** −1: unknown. */
  site: number;
}

/** A variable of a node at some moment, or a part of one. */
export interface Variable {
  /** The text of a value without parts, or the kind of one with parts. */
  text: string;
  /** By the segments of their paths; absent for a value without parts. A list has them in order. */
  parts?: Map<string, Variable>;
  writer: Writer;
}

export function noVariables(): Variable {
  return { text: 'struct', parts: new Map(), writer: { event: 0, site: -1 } };
}

export function variableAt(root: Variable, path: readonly string[]): Variable | undefined {
  return path.reduce<Variable | undefined>((variable, segment) => variable?.parts?.get(segment), root);
}

/** Carries out a change. One that does not fit the variables is ignored: a node in a sandbox may say anything. */
export function applyChange(root: Variable, [path, value, site]: Change, event: number): void {
  const writer = { event, site };
  let parent: Variable | undefined = root;
  for (let depth = 0; depth < path.length - 1 && parent !== undefined; depth++) {
    parent = parent.parts?.get(path[depth]!);
    if (parent !== undefined) parent.writer = writer;
  }
  const [parts, segment = ''] = [parent?.parts, path.at(-1)];
  if (value !== null) parts?.set(segment, variableOf(value, writer));
  else if (parent?.text !== 'list') parts?.delete(segment);
  else for (let index = Number(segment.slice(1, -1)); parts?.delete(`[${index}]`);) index++;
}

function variableOf(value: Value, writer: Writer): Variable {
  if (typeof value === 'string') return { text: value, writer };
  const parts = new Map(value.items.map((item, index) => [segmentOf(value, index), variableOf(item, writer)]));
  return { text: value.kind, parts, writer };
}

const BY_NUMBERS = new Intl.Collator('en', { numeric: true });

/** The parts as people expect them: the keys of a map are sorted. */
export function partsOf({ text, parts }: Variable): [segment: string, part: Variable][] {
  const entries = [...(parts ?? [])];
  return text === 'map' ? entries.sort(([a], [b]) => BY_NUMBERS.compare(a, b)) : entries;
}

export function asValue(variable: Variable): Value {
  if (variable.parts === undefined) return variable.text;
  const [kind, parts] = [variable.text as Compound['kind'], partsOf(variable)];
  return {
    kind,
    keys: kind === 'list' ? [] : parts.map(([segment]) => segment.slice(1, kind === 'map' ? -1 : undefined)),
    items: parts.map(([, part]) => asValue(part)),
  };
}

/** Structs up to this depth are shown field by field. */
const OPENED_DEPTH = 4;

/** The variables as a list: the fields of the roots, and those of the structs in them. */
export function fieldsOf(variable: Variable, path: readonly string[] = []): [path: readonly string[], Variable][] {
  const isOpened =
    variable.text === 'struct' && path.length < OPENED_DEPTH && (variable.parts?.size || path.length === 0);
  return isOpened
    ? partsOf(variable).flatMap(([segment, part]) => fieldsOf(part, [...path, segment]))
    : [[path, variable]];
}

/** Is one path the other, or a part of it? */
export function overlaps(a: readonly string[], b: readonly string[]): boolean {
  return a.every((segment, depth) => depth >= b.length || segment === b[depth]);
}

/** `k` of `["k"]`, `[k]` and `.k`. A plain object spells a key in any of these ways, depending on its other keys. */
export function nameIn(segment: string): string {
  return segment.startsWith('.') ? segment.slice(1) : segment.slice(1, -1).replace(/^"(.*)"$/s, '$1');
}

/** A path without its indices and keys. */
export function shapeOf(path: readonly string[]): string {
  return path.map((segment) => (segment.startsWith('[') ? '[]' : segment)).join('');
}

/** The segments of `rf.log[3]`. */
export function parsePath(name: string): string[] {
  return `.${name}`.match(/\.[^.[\]]+|\[(?:"(?:[^"\\]|\\.)*"|[^\]])*\]/g) ?? [];
}

/** A change in words. */
export interface Difference {
  step: RecordedStep;
  path: readonly string[];
  /** Undefined: there was no such variable, or there is none now. */
  before: string | undefined;
  after: string | undefined;
  /** −1: unknown. */
  site: number;
}

/** A change of a variable that is followed through a run. */
export interface Followed extends Difference {
  /** The whole variable afterwards, in few characters. */
  now: string;
}

const VALUE_CHARS = 70;

/** `commitIndex 14 → 15`, `log[3] = {…}`, `waiters[7] removed`. @param name the variable as it is to be called. */
export function describeDifference({ path, before, after }: Difference, name: string = showPath(path)): string {
  if (after === undefined) return `${name} removed`;
  return before === undefined || before === after ? `${name} = ${after}` : `${name} ${before} → ${after}`;
}

/** The student's variables through a recorded run. */
export class VariableHistory {
  /** By node: its boots, and its steps with changes. */
  readonly #steps: RecordedStep[][];

  /** A change as people are to see it. */
  readonly shown: (change: Change) => Change;

  constructor({ nodes, steps }: RunRecord, shown: (change: Change) => Change = (change) => change) {
    this.shown = shown;
    this.#steps = nodes.map(() => []);
    for (const step of steps)
      if (step.changes !== undefined || step.told === 'boot') this.#steps[step.node]?.push(step);
  }

  /** The variables of a node after an event. A node that is down has those with which it ended. */
  at(node: number, event: number): Variable {
    const steps = this.#steps[node] ?? [];
    const boot = steps.findLastIndex((step) => step.event <= event && step.told === 'boot');
    const root = noVariables();
    for (let position = Math.max(0, boot); (steps[position]?.event ?? Number.NaN) <= event; position++) {
      const step = steps[position]!;
      for (const change of step.changes ?? []) applyChange(root, this.shown(change), step.event);
    }
    return root;
  }

  /** The changes of a step. */
  differencesIn(step: RecordedStep): Difference[] {
    if (step.changes === undefined) return [];
    const root = step.told === 'boot' ? noVariables() : this.at(step.node, step.event - 1);
    return step.changes.flatMap((change) => differenceBy(this.shown(change), change[0], root, step));
  }

  /** Every change of a variable, or of its parts, on all nodes. */
  of(path: readonly string[]): Followed[] {
    const differences: Followed[] = [];
    for (const steps of this.#steps) {
      let root = noVariables();
      for (const step of steps) {
        if (step.told === 'boot') root = noVariables();
        for (const change of step.changes ?? []) {
          const [changed, value] = change;
          // The end of a list takes all later elements with it.
          if (!overlaps(value === null ? changed.slice(0, -1) : changed, path)) continue;
          const isInside = changed.length > path.length && overlaps(changed, path);
          for (const difference of differenceBy(this.shown(change), isInside ? changed : path, root, step)) {
            differences.push({ ...difference, now: briefly(variableAt(root, path)) });
          }
        }
      }
    }
    return differences.sort((a, b) => a.step.event - b.step.event);
  }

  /** The paths that a person may mean by `rf.log[3]` or `commitIndex`: those that begin nearest to the roots. */
  find(name: string): string[][] {
    const wanted = parsePath(name);
    const roots = this.#steps.map((_, node) => this.at(node, Number.POSITIVE_INFINITY));
    let level = roots.map((variable) => ({ path: [] as string[], variable }));
    while (level.length > 0) {
      const found = level.filter(({ variable }) => variable.parts?.has(spelledIn(variable, wanted)[0] ?? ''));
      const paths = new Map(
        found.map(({ path, variable }) => [showPath(path), [...path, ...spelledIn(variable, wanted)]]),
      );
      if (paths.size > 0) return [...paths.values()];
      level = level.flatMap(({ path, variable }) =>
        [...(variable.parts ?? [])].flatMap(([segment, part]) =>
          part.text === 'struct' && part.parts !== undefined ? [{ path: [...path, segment], variable: part }] : [],
        ),
      );
    }
    return [];
  }
}

/** A path below a variable, with a `#` for each field that is private there: users may leave it out. */
function spelledIn(variable: Variable | undefined, [first, ...rest]: readonly string[]): string[] {
  if (first === undefined) return [];
  const segment = [first, `.#${first.slice(1)}`].find((each) => variable?.parts?.has(each)) ?? first;
  return [segment, ...spelledIn(variable?.parts?.get(segment), rest)];
}

/** A value for a narrow column: a long list or map has only its length. */
export function briefly(variable: Variable | undefined): string {
  if (variable?.parts === undefined) return showValue(variable?.text ?? '–', 16);
  const text = variable.parts.size > 9 ? '' : showValue(asValue(variable), 40).replaceAll(', ', ' ');
  return text !== '' && text.length <= 16 ? text : variable.text === 'struct' ? '{…}' : `len ${variable.parts.size}`;
}

/** Carries out a change, and tells what it does to the variable at a path. */
function differenceBy(change: Change, path: readonly string[], root: Variable, step: RecordedStep): Difference[] {
  const [changed, value, site] = change;
  const read = () => {
    const variable = variableAt(root, path);
    return variable && asValue(variable);
  };
  const list = value === null && path === changed ? variableAt(root, path.slice(0, -1)) : undefined;
  const length = list?.text === 'list' ? (list.parts?.size ?? 0) : 0;
  const old = read();
  applyChange(root, change, step.event);
  const [before, after] = showChange(old, read(), VALUE_CHARS);
  // A new struct is followed by its fields.
  if ((before === after && path !== changed) || (before === undefined && after === '{}' && step.told === 'boot'))
    return [];
  const left = list?.parts?.size ?? 0;
  if (length - left < 2) return [{ step, path, before, after, site }];
  return [{ step, path: path.slice(0, -1), before: `${length} elements`, after: `${left}`, site }];
}

/** The last change of a variable, or of a part of it, in a step. */
export function changeOf(run: RecordedRun, event: number, path: Path | undefined) {
  return path && run.step(event)?.changes?.findLast(([changed]) => overlaps(changed, path));
}
