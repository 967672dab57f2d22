import { groupBy } from '../../base/group-by.ts';
import { MARK, OUTCOME, type Outcome, outcomeOf, siteOf } from '../../harness/nodes/variables/line-log.ts';
import type { RecordedStep, RunRecord } from '../../labs/lab-test/observed-run/run-record.ts';
import { namingConstants } from './naming-constants.ts';
import type { OwnCode, Statement } from './own-code.ts';
import { VariableHistory } from './variable-history.ts';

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
}

/** Answers questions about the student's code in a recorded run. */
export class CodeOfRun {
  readonly code: OwnCode;
  readonly variables: VariableHistory;
  readonly #record: RunRecord;
  readonly #lines = new Map<string, readonly string[]>();
  /** Site → number of the steps in which it changes something. */
  #writes: Map<number, number> | undefined;
  /** Statement → number of the steps in which it runs, by outcome. */
  #runs: Map<Statement | undefined, number[]> | undefined;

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

  linesOf(file: string): readonly string[] {
    const text = Object.hasOwn(this.code.sources, file) ? this.code.sources[file] : undefined;
    if (!this.#lines.has(file)) this.#lines.set(file, text?.split(/\r?\n/) ?? []);
    return this.#lines.get(file) ?? [];
  }

  textOf({ file, line }: Pick<Statement, 'file' | 'line'>): string {
    return this.linesOf(file)[line - 1]?.trim() ?? '';
  }

  #textAt(site: number): string {
    const statement = this.statementAt(site);
    return statement === undefined ? '' : this.textOf(statement);
  }

  /** The statements of a step, in order. */
  ranIn(step: RecordedStep): Ran[] {
    const list: Ran[] = [];
    let [turn, isAfterGap] = [0, false];
    let calls: number[] = [];
    for (const entry of this.code.paths[step.ran ?? -1] ?? []) {
      if (entry === MARK.switch && calls.length > 0) [turn, calls] = [turn + 1, []];
      isAfterGap ||= entry === MARK.gap;
      const statement = this.code.statements[siteOf(entry)];
      if (statement === undefined) continue;
      const known = calls.lastIndexOf(statement.function);
      const depth = known < 0 ? calls.length : known;
      calls = [...calls.slice(0, depth), statement.function];
      list.push({ statement, outcome: outcomeOf(entry), turn, depth, isAfterGap });
      isAfterGap = false;
    }
    return list;
  }

  /** The number of steps in which a site changes something. */
  timesWriting(site: number): number {
    if (this.#writes === undefined) {
      const writes = (this.#writes = new Map<number, number>());
      for (const { changes } of this.#record.steps) {
        for (const each of new Set(changes?.map((change) => change[2]))) writes.set(each, (writes.get(each) ?? 0) + 1);
      }
    }
    return this.#writes.get(site) ?? 0;
  }

  /** The number of steps in which a statement runs with the same outcome. */
  timesRunning({ statement, outcome }: Ran): number {
    if (this.#runs === undefined) {
      const runs = (this.#runs = new Map<Statement | undefined, number[]>());
      for (const [path = -1, steps] of groupBy(this.#record.steps, ({ ran }) => ran)) {
        for (const entry of new Set(this.code.paths[path])) {
          const each = this.code.statements[siteOf(entry)];
          const times = runs.get(each) ?? [];
          times[outcomeOf(entry)] = (times[outcomeOf(entry)] ?? 0) + steps.length;
          runs.set(each, times);
        }
      }
    }
    return this.#runs.get(statement)?.[outcome] ?? 0;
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
