import { remembered } from '../../base/remembered.ts';
import type { Change } from '../../harness/nodes/variables/changes.ts';
import { MARK, OUTCOME, type Outcome, outcomeOf, siteOf } from '../../harness/nodes/variables/line-log.ts';
import type { RecordedStep, RunRecord } from '../../testkit/lab-test/observed-run/run-record.ts';
import { VariableHistory } from './variable.ts';

/** The statements of a run in the student's files. It is data, because the script of a run's page reads it, too. */
export interface OwnCode {
  /** Name of a file in the submission → its text. */
  sources: Readonly<Record<string, string>>;
  functions: readonly OwnFunction[];
  statements: readonly Statement[];
  /** By site: position of its statement; −1: it has none, like the closing brace of a function. */
  statementOf: readonly number[];
  /** As the paths of the record, but each entry names a statement instead of a site. */
  paths: readonly (readonly number[])[];
}

export interface OwnFunction {
  /** Empty for the top level of a file. */
  name: string;
  file: string;
  firstLine: number;
  lastLine: number;
}

export interface Statement {
  file: string;
  line: number;
  /** Absent in Go, whose sites are lines. */
  column?: number;
  /** Position of its function. */
  function: number;
  /** Has any node run it? */
  isReached: boolean;
}

/** One execution of a statement. */
export interface Ran {
  statement: Statement;
  outcome: Outcome;
  /** Counts the goroutines of the step in the order in which they run, from 0. */
  turn: number;
  /** Number of the student's functions that it is called from, as far as the step shows them. */
  depth: number;
  /** Are statements left out before it? */
  isAfterGap: boolean;
  /** The numbers of the switches and of the gaps that the step's log has before it. */
  switches: number;
  gaps: number;
}

/** Go's declarations of constants, alone or in a list. */
const CONST_DECLARATION = /^const (?:\([^)]{0,5000}\)|\w+)/gm;

export function isCondition({ outcome }: Ran): boolean {
  return outcome !== OUTCOME.none;
}

/** Answers questions about the student's code in a recorded run. */
export class CodeOfRun {
  readonly code: OwnCode;
  readonly variables: VariableHistory;
  readonly #record: RunRecord;
  readonly linesOf = remembered((file: string): readonly string[] =>
    Object.hasOwn(this.code.sources, file) ? (this.code.sources[file]?.split(/\r?\n/) ?? []) : [],
  );
  readonly #ranOn = remembered((path: number): readonly Ran[] => this.#readPath(path));

  constructor(code: OwnCode, record: RunRecord) {
    this.code = code;
    this.#record = record;
    this.variables = new VariableHistory(
      record,
      namingConstants(record, code, (site) => this.#textAt(site)),
    );
  }

  statementAt(site: number): Statement | undefined {
    return this.code.statements[this.code.statementOf[site] ?? -1];
  }

  siteOf(statement: Statement): number {
    return this.code.statementOf.indexOf(this.code.statements.indexOf(statement));
  }

  textOf({ file, line }: Pick<Statement, 'file' | 'line'>): string {
    return this.linesOf(file)[line - 1]?.trim() ?? '';
  }

  #textAt(site: number): string {
    const statement = this.statementAt(site);
    return statement === undefined ? '' : this.textOf(statement);
  }

  /** The statements of a step, in order. */
  ranIn(step: RecordedStep): readonly Ran[] {
    return this.#ranOn(step.ran ?? -1);
  }

  #readPath(path: number): Ran[] {
    const list: Ran[] = [];
    let [turn, isAfterGap, switches, gaps] = [0, false, 0, 0];
    let calls: number[] = [];
    for (const entry of this.code.paths[path] ?? []) {
      if (entry === MARK.switch && calls.length > 0) [turn, calls] = [turn + 1, []];
      isAfterGap ||= entry === MARK.gap;
      switches += Number(entry === MARK.switch);
      gaps += Number(entry === MARK.gap);
      const statement = this.code.statements[siteOf(entry)];
      if (statement === undefined) continue;
      const known = calls.lastIndexOf(statement.function);
      const depth = known < 0 ? calls.length : known;
      calls = [...calls.slice(0, depth), statement.function];
      list.push({ statement, outcome: outcomeOf(entry), turn, depth, isAfterGap, switches, gaps });
      isAfterGap = false;
    }
    return list;
  }

  /** The functions of a step that only return a value: they neither branch nor change a variable, and another one calls them. */
  helpersIn(step: RecordedStep): ReadonlySet<number> {
    const ran = this.ranIn(step);
    const writers = new Set(step.changes?.map(([, , site]) => this.statementAt(site)));
    const helpers = new Set(ran.map(({ statement }) => statement.function));
    for (const { statement, outcome, depth } of ran) {
      const returns = /\breturn\b/.test(this.textOf(statement));
      if (!returns || outcome !== OUTCOME.none || depth === 0 || writers.has(statement))
        helpers.delete(statement.function);
    }
    return helpers;
  }

  /** The steps in which a line ran. */
  stepsAt(file: string, line: number): RecordedStep[] {
    const isThere = this.code.statements.map((statement) => statement.file === file && statement.line === line);
    const passes = this.code.paths.map((path) => path.some((entry) => isThere[siteOf(entry)]));
    return this.#record.steps.filter(({ ran = -1 }) => passes[ran]);
  }
}

/**
 * Memory has 2 where the student wrote `Leader`. A statement such as `rf.state = Leader` tells the name of that number in that
 * field.
 *
 * @param textAt the text of a site's statement. @returns a function that adds the name to a change: `2 (Leader)`.
 */
function namingConstants(
  { steps }: RunRecord,
  { sources }: OwnCode,
  textAt: (site: number) => string,
): (change: Change) => Change {
  const declarations = Object.values(sources).flatMap(
    (text) => text.replaceAll(/\/\/.*/g, '').match(CONST_DECLARATION) ?? [],
  );
  const constants = new Set(
    declarations.flatMap((text) => text.replace(/^const/, '').match(/(?<=^[ \t(]{0,20})\w+/gm) ?? []),
  );
  const keyOf = ([path, value]: Change) =>
    typeof value === 'string' && /^-?\d+$/.test(value) ? `${path.join('')} ${value}` : '';
  const [names, sites] = [new Map<string, string>(), new Set<number>()];
  for (const { changes = [] } of constants.size === 0 ? [] : steps) {
    for (const change of changes) {
      const [path, , site] = change;
      if (sites.has(site)) continue;
      const [, field, name = ''] = /(\w+) ?[=:] *(\w+),?(?: *\/\/.*)?$/.exec(textAt(site).slice(0, 200)) ?? [];
      const isNamed = constants.has(name) && `.${field}` === path.at(-1);
      if (isNamed && keyOf(change) !== '') names.set(keyOf(change), name);
      sites.add(site);
    }
  }
  const fields = new Set([...names.keys()].map((key) => /\.\w+(?= \S+$)/.exec(key)?.[0]));
  return (change) => {
    const name = fields.has(change[0].at(-1)) ? names.get(keyOf(change)) : undefined;
    return name === undefined ? change : [change[0], `${change[1]} (${name})`, change[2]];
  };
}
