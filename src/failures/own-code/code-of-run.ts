import { groupBy, groupsOf } from '../../base/group-by.ts';
import { MARK, OUTCOME, type Outcome, outcomeOf, siteOf } from '../../harness/nodes/variables/line-log.ts';
import type { RecordedStep, RunRecord } from '../../labs/lab-test/observed-run/run-record.ts';
import { namingConstants } from './naming-constants.ts';
import { isOfRaft, type OwnCode, type Statement } from './own-code.ts';
import { type Assignment, assignmentsIn, type Constant, Syntax } from './syntax.ts';
import { applyChange, type Variable } from './variable.ts';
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

export function isCondition({ outcome }: Ran): boolean {
  return outcome !== OUTCOME.none;
}

/** One execution of a statement, with its place in the run. */
export interface Execution extends Ran {
  step: RecordedStep;
  /** Among the statements of the step. */
  position: number;
  /** The line to show. It may be a later one of the statement. */
  line: number;
}

const QUOTED_CHARS_MAX = 200;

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
  readonly #parts = new WeakMap<RecordedStep, readonly Ran[]>();
  readonly syntaxOf = remembered((file: string): Syntax => new Syntax(this.linesOf(file).join('\n')));
  /** All lines of a statement, without comments and strings. */
  readonly wholeTextOf = remembered(({ file, line }: Statement): string => this.syntaxOf(file).textFrom(line));
  readonly assignmentsOf = remembered((each: Statement): Assignment[] => assignmentsIn(this.wholeTextOf(each)));
  /**
   * The statements that can name the local variables of a statement: those of the outermost function around it. Lines for which
   * the compiler has made no code are among them, and never run.
   */
  readonly scopeOf = remembered(({ file, line, function: own }: Statement): Statement[] => {
    const around = this.code.functions.filter(
      (each) => each.name !== '' && each.file === file && each.firstLine <= line && line <= each.lastLine,
    );
    const [{ firstLine = 0, lastLine = -1 } = {}] = around.sort((a, b) => a.firstLine - b.firstLine);
    const byLine = groupBy(this.code.statements, (each) => (each.file === file ? each.line : 0));
    const lines = Array.from({ length: lastLine - firstLine + 1 }, (_, at) => firstLine + at);
    return lines.flatMap(
      (each) => byLine.get(each) ?? (each === firstLine ? [] : { file, line: each, function: own, isReached: false }),
    );
  });
  readonly #ranOn = remembered((path: number): readonly Ran[] => this.#readPath(path));
  readonly #statementsIn = remembered((own: number): Statement[] =>
    this.code.statements.filter((each) => each.function === own).sort((a, b) => a.line - b.line),
  );
  /** For a step: statement → the last earlier step since the node's boot that has run it. */
  readonly #lastSteps = remembered(({ node, event, told }: RecordedStep) => {
    const [last, seen] = [new Map<Statement | undefined, RecordedStep>(), new Set<number>()];
    const steps = told === 'boot' ? [] : this.#record.steps.filter((each) => each.node === node && each.event < event);
    for (const step of steps.reverse()) {
      const { ran = -1 } = step;
      for (const entry of seen.has(ran) ? [] : (this.code.paths[ran] ?? [])) {
        const statement = this.code.statements[siteOf(entry)];
        if (!last.has(statement)) last.set(statement, step);
      }
      seen.add(ran);
      if (step.told === 'boot') break;
    }
    return last;
  });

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

  /** All lines of a statement as one, as far as they are worth reading. */
  quote({ file, line }: Pick<Statement, 'file' | 'line'>): string {
    const lines = this.syntaxOf(file)
      .linesFrom(line)
      .map((each) => this.textOf({ file, line: each }));
    const text = lines.length === 1 ? lines.join() : lines.map((each) => each.replace(/(^|\s)\/\/.*/, '')).join(' ');
    return text.length > QUOTED_CHARS_MAX ? `${text.slice(0, QUOTED_CHARS_MAX)}…` : text;
  }

  #textAt(site: number): string {
    const statement = this.statementAt(site);
    return statement === undefined ? '' : this.textOf(statement);
  }

  /** The statements of a step, in order. */
  ranIn(step: RecordedStep): readonly Ran[] {
    return this.#parts.get(step) ?? this.#ranOn(step.ran ?? -1);
  }

  /**
   * A step of a service that applies several entries, as if it applied only the one at an index. Its part begins with a statement
   * that runs once for each entry. It is the whole step if there is no such statement.
   */
  partFor(step: RecordedStep, index: number | undefined): RecordedStep {
    const { applies = [], installs } = step;
    const place = applies.findIndex((each) => each.index === index);
    if (place < 0 || applies.length === 1 || installs !== undefined) return step;
    const ran = this.ranIn(step).filter(({ statement }) => !isOfRaft(statement));
    const rounds = groupsOf([...ran.keys()], (position) => ran[position]!.statement);
    const starts = rounds.find(({ length }) => length === applies.length);
    if (starts === undefined) return step;
    const part = { ...step };
    this.#parts.set(part, ran.slice(starts[place], starts[place + 1]));
    return part;
  }

  #readPath(path: number): Ran[] {
    const list: Ran[] = [];
    let [turn, isAfterGap] = [0, false];
    let calls: number[] = [];
    for (const entry of this.code.paths[path] ?? []) {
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

  executionAt(step: RecordedStep, position: number): Execution {
    const all = this.ranIn(step);
    const ran = all[position]!;
    // A condition has its outcome after its calls.
    const next = all.find(({ statement }, at) => at > position && statement.function === ran.statement.function);
    // In TypeScript a statement may stand on the line of its condition.
    const { statement: before, outcome: held } = all[position - 1] ?? ran;
    const isOnLine =
      held === OUTCOME.yes && before.line === ran.statement.line && before.function === ran.statement.function;
    const later = next?.statement === ran.statement ? next.outcome : OUTCOME.none;
    const outcome = ran.outcome || (isOnLine ? held : later);
    return { ...ran, outcome, step, position, line: ran.statement.line };
  }

  /** The last execution of one of some statements before another execution, on its node and since its boot. */
  lastBefore(later: Pick<Execution, 'step' | 'position'>, statements: readonly Statement[]): Execution | undefined {
    if (statements.length === 0) return undefined;
    const lastIn = (step: RecordedStep | undefined, end: number) => {
      const ran = step === undefined ? [] : this.ranIn(step);
      const position = ran.findLastIndex(({ statement }, at) => at < end && statements.includes(statement));
      return step === undefined || position < 0 ? undefined : this.executionAt(step, position);
    };
    const earlier = () =>
      statements.flatMap((each) => this.#lastSteps(later.step).get(each) ?? []).sort((a, b) => b.event - a.event)[0];
    return lastIn(later.step, later.position) ?? lastIn(earlier(), Number.POSITIVE_INFINITY);
  }

  /** The same for the past of one goroutine. If that has waited for a reply, it has run nothing since it sent the request. */
  lastOfOwn(later: Execution, statements: readonly Statement[]): Execution | undefined {
    const last = this.lastBefore(later, statements);
    const { told, message = -1 } = later.step;
    const sent = told === 'reply' && later.turn === 0 ? this.#record.messages[message]?.sent : undefined;
    if (sent === undefined || last === undefined || last.step === later.step || last.step.event <= sent) return last;
    const step = this.#record.steps.find(({ event }) => event === sent);
    return step && this.lastBefore({ step, position: Number.POSITIVE_INFINITY }, statements);
  }

  /** A node's variables as an execution has found them: with the changes that its step had finished by then. */
  variablesBefore({ step, position }: Pick<Execution, 'step' | 'position'>): Variable {
    if (step.told === 'boot') return this.variables.at(step.node, step.event);
    const root = this.variables.at(step.node, step.event - 1);
    const lasts = new Map(this.ranIn(step).map(({ statement }, at) => [statement as Statement | undefined, at]));
    for (const change of step.changes ?? []) {
      const isDone = (lasts.get(this.statementAt(change[2])) ?? position) < position;
      if (isDone) applyChange(root, this.variables.shown(change), step.event);
    }
    return root;
  }

  /** The statements of a statement's function, in the order of their lines. */
  statementsBeside(statement: Statement): readonly Statement[] {
    return this.#statementsIn(statement.function);
  }

  /** The conditions and loops around a statement. */
  headersAround(statement: Statement): Statement[] {
    const { firstLine = statement.line } = this.code.functions[statement.function] ?? {};
    const lines = this.syntaxOf(statement.file).around(statement.line, firstLine);
    return this.statementsBeside(statement).filter(({ line }) => lines.includes(line));
  }

  /** The name by which a statement's function is called; empty if it has none. */
  functionNameOf(statement: Statement): string {
    const { name = '' } = this.code.functions[statement.function] ?? {};
    return /^func(tion)?\b/.test(name) ? '' : (/\w*$/.exec(name)?.[0] ?? '');
  }

  /** The name of the receiver of a statement's method in Go. */
  receiverOf(statement: Statement): string | undefined {
    const { file, firstLine = 0 } = { ...statement, ...this.code.functions[statement.function] };
    return /^func \((\w+) /.exec(this.textOf({ file, line: firstLine }))?.[1];
  }

  /** A numeric constant that is declared in a statement's folder. */
  constantNear({ file }: Statement, name: string): (Constant & { file: string }) | undefined {
    const folderOf = (path: string) => path.replace(/[^/\\]*$/, '');
    const files = Object.keys(this.code.sources).filter((other) => folderOf(other) === folderOf(file));
    return [file, ...files].flatMap((each) => {
      const constant = this.syntaxOf(each).constants.get(name);
      return constant === undefined ? [] : { ...constant, file: each };
    })[0];
  }

  parametersOf(statement: Statement): string[] {
    const own = this.code.functions[statement.function];
    return own === undefined ? [] : this.syntaxOf(own.file).parametersAt(own.firstLine);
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

function remembered<Key, Value>(find: (key: Key) => Value): (key: Key) => Value {
  const values = new Map<Key, Value>();
  return (key) => {
    const value = values.get(key) ?? find(key);
    values.set(key, value);
    return value;
  };
}
