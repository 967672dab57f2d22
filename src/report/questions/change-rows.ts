import { groupBy } from '../../base/group-by.ts';
import { remembered } from '../../base/remembered.ts';
import type { CodeOfRun } from '../../failures/own-code/code-of-run.ts';
import { nameIn, noVariables, type Path, parsePath, shapeOf, type Variable } from '../../failures/own-code/variable.ts';
import { isOfRaft } from '../../failures/source/is-of-raft.ts';
import { showPath } from '../../harness/nodes/variables/value.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { Row } from './row.ts';
import { changesIn, contentsOf, replace, ValueWords, type Write, withoutAliases, writeOf } from './writes.ts';

export interface ChangeRow extends Row {
  /** The variable that has the name. The change may be in one of its parts. */
  variable: Path;
}

type NamedWrite = Write & Pick<ChangeRow, 'variable'>;

/**
 * Every change of the variables with a name, and of their parts. Of Raft's variables only the outermost count, because its log
 * has a copy of each command, and a `term` in each entry.
 *
 * @returns also the segments with which all variables begin. The rows leave these out.
 */
export function changeRows(name: string, run: RecordedRun, code: CodeOfRun): { rows: ChangeRow[]; shared: Path } {
  const all = withoutAliases(writesCalled(name, run, code));
  const isOfService = ({ site }: Write) => code.statementAt(site) !== undefined && !isOfRaft(code.statementAt(site));
  const shapes = [...groupBy(all, ({ variable }) => shapeOf(variable)).values()];
  const depth = Math.min(...shapes.map(([first]) => first!.variable.length));
  // A service may change an object that Raft's log still refers to. That path is Raft's, which has written it first.
  const ofService = shapes.filter((own) => own.some(isOfService) && !isOfRaft(code.statementAt(own[0]!.site)));
  const replicated = new Set(ofService.flat());
  const writes = all.filter((each) => replicated.has(each) || each.variable.length === depth);
  const shared = sharedStart(writes);
  const words = new ValueWords(code);
  const rows = writes.map((write): ChangeRow => {
    const { step, site, path, variable } = write;
    const { file, line } = code.statementAt(site) ?? {};
    const occasion = step.isRestart ? 'restarts: ' : step.installs ? 'gets a snapshot: ' : '';
    return {
      step,
      variable,
      subject: variable.join(''),
      // A value that is set again after each restart is no mere repeat.
      outcome: JSON.stringify([path, site, contentsOf(write), step.isRestart && step.atMs]),
      isReplicated: step.told === 'boot' || (replicated.has(write) && run.hasRoles && !run.isClient(step.node)),
      text: (isWhole) =>
        `${occasion}${words.describe(write, { start: shared.length, isWhole })}${file ? ` [${file}:${line}]` : ''}`,
      data() {
        const [old, now] = words.values(write, Number.POSITIVE_INFINITY);
        return { kind: 'change', variable: showPath(path), before: old, after: now, file, line };
      },
    };
  });
  return { rows, shared };
}

/** A name means itself, or else what it may be short for. */
function writesCalled(name: string, run: RecordedRun, code: CodeOfRun): NamedWrite[] {
  const named = writesTo(new VariableName(name), run, code);
  if (named.length > 0) return named;
  // The table of a hang prints the field of `shards[0-4].state` as `state[0-4]`.
  const [, field, indices] = /^(\w+)(\[[\d,-]+\])$/.exec(name) ?? [];
  if (field) return writesTo(new VariableName(`${indices}.${field}`), run, code);
  const embedded = name.includes('.') ? structsIn(code.code.sources) : [];
  return embedded.length > 0 ? writesTo(new VariableName(name, embedded), run, code) : [];
}

/** The names of Go's structs. One that is embedded in another is a field with that name. */
function structsIn(sources: Readonly<Record<string, string>>): string[] {
  return Object.entries(sources).flatMap(([file, text]) =>
    file.endsWith('.go') ? (text.match(/\b\w+(?=(?:\[[^\]\n]{0,200}\])? +struct\b)/g) ?? []) : [],
  );
}

function writesTo(name: VariableName, { record }: RecordedRun, { variables }: CodeOfRun): NamedWrite[] {
  const roots = record.nodes.map(noVariables);
  const writes: NamedWrite[] = [];
  for (const step of record.steps) {
    if (step.told === 'boot') roots[step.node] = noVariables();
    for (const change of changesIn(step)) {
      const add = (variable: Path, ...found: Parameters<typeof writeOf>) => {
        for (const write of writeOf(...found)) writes.push({ ...write, variable });
      };
      const site = change[2];
      for (const { path, old, now } of replace(roots[step.node]!, variables.shown(change))) {
        const length = name.lengthIn(path);
        if (length > 0) add(path.slice(0, length), { step, site, path }, old, now);
        if (length > 0 || !(old?.parts || now?.parts)) continue;
        const [before, after] = [name.partsIn(old, path), name.partsIn(now, path)];
        for (const [key, [inner]] of new Map([...before, ...after]))
          add(inner, { step, site, path: inner }, before.get(key)?.[1], after.get(key)?.[1]);
      }
    }
  }
  return writes;
}

/** It ends before a field, and has no index or key, so what remains of a path is a name again. */
function sharedStart(writes: readonly NamedWrite[]): Path {
  const first = writes[0]?.variable ?? [];
  const end = first.findIndex((segment, at) =>
    writes.some(({ variable }) => variable[at] !== segment || !variable[at + 1]?.startsWith('.')),
  );
  return first.slice(0, end);
}

/** A name as a screen prints it: the end of a path, perhaps with a shortened key (`["ab…3"]`) or with ranges (`[4,6-9]`). */
export class VariableName {
  readonly #segments: ((segment: string) => boolean)[];
  readonly #embedded: ReadonlySet<string>;

  /** @param embedded the fields that the name may leave out, as Go does with an embedded struct. */
  constructor(name: string, embedded: readonly string[] = []) {
    this.#embedded = new Set(embedded.map((field) => `.${field}`));
    this.#segments = parsePath(name.replace(/^this\./, '')).map((wanted) => remembered(testFor(plain(wanted))));
  }

  /** The number of a path's segments up to the end of this name; 0 if it lacks the name. */
  lengthIn(path: Path): number {
    return path.findIndex((_, at) => this.#endsAt(path, at + 1)) + 1;
  }

  /** The parts of a variable that have this name, by the texts of their paths. */
  partsIn(variable: Variable | undefined, own: Path): Map<string, [Path, Variable]> {
    const found = new Map<string, [Path, Variable]>();
    const path = [...own];
    const look = (part: Variable, segment: string) => {
      path.push(segment);
      if (this.#endsAt(path, path.length)) found.set(path.join(''), [[...path], part]);
      else part.parts?.forEach(look);
      path.pop();
    };
    variable?.parts?.forEach(look);
    return found;
  }

  #endsAt(path: Path, length: number): boolean {
    let left = this.#segments.length;
    for (let at = length - 1; at >= 0 && left > 0; at--) {
      if (this.#segments[left - 1]!(path[at]!)) left--;
      else if (at === length - 1 || !this.#embedded.has(path[at]!)) return false;
    }
    return left === 0 && this.#segments.length > 0;
  }
}

function plain(segment: string): string {
  return nameIn(segment.replace(/^\.#/, '.'));
}

function testFor(wanted: string): (segment: string) => boolean {
  const [head = '', tail] = wanted.split('…');
  const ranges = /^\d+([-,]\d+)+$/.test(wanted) ? wanted.split(',').map((range) => range.split('-').map(Number)) : [];
  return (segment) => {
    const name = plain(segment);
    if (tail !== undefined) return name.startsWith(head) && name.endsWith(tail);
    return name === wanted || ranges.some(([from = 0, to = from]) => from <= Number(name) && Number(name) <= to);
  };
}
