import { groupsOf } from '../../base/group-by.ts';
import { remembered } from '../../base/remembered.ts';
import type { CodeOfRun } from '../../failures/own-code/code-of-run.ts';
import {
  applyChange,
  asValue,
  noVariables,
  type Path,
  shapeOf,
  type Variable,
  variableAt,
} from '../../failures/own-code/variable.ts';
import { isOfRaft } from '../../failures/source/is-of-raft.ts';
import { constantNames } from '../../failures/store/constant-names.ts';
import type { Change } from '../../harness/nodes/variables/changes.ts';
import {
  areEqual,
  contentOf,
  segmentOf,
  showChange,
  showPath,
  type Value,
} from '../../harness/nodes/variables/value.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';

/** A change with both of its values. Undefined: there was no such variable, or there is none now. */
export interface Write {
  step: RecordedStep;
  site: number;
  path: Path;
  before: Value | undefined;
  after: Value | undefined;
}

const VALUE_CHARS = { usual: 70, whole: 1_000 } as const;
const PARTS_MAX = 4;

/** The changes of a step in their order, with those that it has undone again. `writes` has all but those below `rf`. */
export function changesIn({ writes, changes = [] }: RecordedStep): readonly Change[] {
  return writes ? [...changes.filter(([[root]]) => root === '.rf'), ...writes] : changes;
}

/** Carries out a change, and returns the variables that it replaces. The end of a list takes all later elements with it. */
export function replace(
  root: Variable,
  change: Change,
): { path: Path; old: Variable | undefined; now: Variable | undefined }[] {
  const [path, value] = change;
  const outer = path.slice(0, -1);
  const parent = variableAt(root, outer);
  const segments = path.slice(-1);
  if (value === null && parent?.text === 'list')
    for (let at = Number(segments[0]?.slice(1, -1)) + 1; parent.parts?.has(`[${at}]`); at++) segments.push(`[${at}]`);
  const olds = segments.map((segment) => parent?.parts?.get(segment));
  applyChange(root, change, 0);
  return segments.map((segment, at) => ({
    path: [...outer, segment],
    old: olds[at],
    now: parent?.parts?.get(segment),
  }));
}

/** Nothing if the value stays the same. */
export function writeOf(
  place: Omit<Write, 'before' | 'after'>,
  old: Variable | undefined,
  now: Variable | undefined,
): Write[] {
  const [before, after] = [old && asValue(old), now && asValue(now)];
  // A new struct is followed by its fields.
  const isBlank = old === undefined && now?.text === 'struct' && now.parts?.size === 0 && place.step.told === 'boot';
  return isBlank || areEqual(before, after) ? [] : [{ ...place, before, after }];
}

export function writesIn(step: RecordedStep, { variables }: CodeOfRun): Write[] {
  const root = step.told === 'boot' ? noVariables() : variables.at(step.node, step.event - 1);
  const writes = changesIn(step).flatMap((change) =>
    replace(root, variables.shown(change)).flatMap(({ path, old, now }) =>
      writeOf({ step, site: change[2], path }, old, now),
    ),
  );
  return withoutAliases(writes);
}

/** Equal for writes that replace equal values by equal ones. */
export function contentsOf({ before, after }: Write): (string | undefined)[] {
  return [before, after].map((value) => value && contentOf(value));
}

/** Several paths may lead to one object. Its change is told with the shortest. */
export function withoutAliases<Each extends Write>(writes: readonly Each[]): Each[] {
  const alike = groupsOf(writes, (write) => {
    const { step, site, path } = write;
    const index = path.findIndex((segment) => segment.startsWith('['));
    return JSON.stringify([step.event, site, path.slice(index < 0 ? -1 : index - 1), contentsOf(write)]);
  });
  const kept = new Set(
    alike.flatMap((same) => {
      const least = same.reduce((length, { path }) => Math.min(length, path.length), Number.POSITIVE_INFINITY);
      return same.filter(({ path }) => path.length === least);
    }),
  );
  return writes.filter((write) => kept.has(write));
}

/** Words for values, with the names of enums and constants. */
export class ValueWords {
  readonly #code: CodeOfRun;
  /** Raft and its service may each have a field called `state`. */
  readonly #namesOf = remembered((isRaft: boolean) => {
    const files = Object.entries(this.#code.code.sources);
    const sources = files.flatMap(([file, text]) => (isOfRaft({ file }) === isRaft ? text : []));
    const hasConstants = sources.some((text) => /\bconst \(|\benum /.test(text));
    return remembered((field: string) => constantNames(hasConstants ? sources : [], field));
  });

  constructor(code: CodeOfRun) {
    this.#code = code;
  }

  /** `term 3 → 4`, `log[3] = {…}` or `waiters[7] removed`. @param start the number of segments to leave out. */
  describe(write: Write, { start, isWhole }: { start: number; isWhole: boolean }): string {
    const parts = differingParts(write);
    const texts = (parts.length > 0 && parts.length <= PARTS_MAX ? parts : [write]).map((part) => {
      const [before, after] = this.values(part, VALUE_CHARS[isWhole ? 'whole' : 'usual']);
      const name = showPath(part.path.slice(start));
      if (after === undefined) return `${name} removed`;
      return before === undefined ? `${name} = ${after}` : `${name} ${before} → ${after}`;
    });
    return texts.join(', ');
  }

  show(path: Path, variable: Variable, chars: number): string {
    return (
      this.values({ path, site: variable.writer.site, before: undefined, after: asValue(variable) }, chars)[1] ?? ''
    );
  }

  values({ path, site, before, after }: Omit<Write, 'step'>, chars: number): (string | undefined)[] {
    const namesOf = this.#namesOf(path[0] === '.rf' || isOfRaft(this.#code.statementAt(site)));
    const named = (value: Value, field: string): Value => {
      if (typeof value !== 'string')
        return {
          ...value,
          items: value.items.map((item, at) => named(item, value.kind === 'struct' ? value.keys[at]! : field)),
        };
      const name = /^-?\d+$/.test(value) ? namesOf(field.replace('#', '')).get(value) : undefined;
      return name === undefined ? value : `${value} (${name})`;
    };
    const field = /(\w*)(\[\])*$/.exec(shapeOf(path))?.[1] ?? '';
    return showChange(before && named(before, field), after && named(after, field), chars);
  }
}

/** The innermost parts in which two values differ. In a shortened value, these may be the very ones that are left out. */
function differingParts(write: Write): Write[] {
  const { path, before, after } = write;
  if (typeof before !== 'object' || typeof after !== 'object') return before === after ? [] : [write];
  const [old, now] = [before, after].map(
    (value) => new Map(value.items.map((item, at) => [segmentOf(value, at), item])),
  );
  return [...new Set([...old!.keys(), ...now!.keys()])].flatMap((segment) =>
    differingParts({ ...write, path: [...path, segment], before: old!.get(segment), after: now!.get(segment) }),
  );
}
