import type { Change } from '../../harness/nodes/variables/changes.ts';
import { type Compound, segmentOf, type Value } from '../../harness/nodes/variables/value.ts';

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
  else for (let index = Number(segment.slice(1, -1)); parts?.delete(`[${index}]`); ) index++;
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
