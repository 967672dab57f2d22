import { groupBy } from '../../base/group-by.ts';
import { lastPosition } from '../../base/last-position.ts';
import { remembered } from '../../base/remembered.ts';
import { OUTCOME } from '../../harness/nodes/variables/line-log.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { hasAllStatements } from '../record/completeness.ts';
import type { Program } from '../source/program.ts';
import { blockOf, type Call, type Func, parentsOf, type Stmt, subtreeOf } from '../source/syntax.ts';

/** A point in time within a step. Position 3 is just before the step's statement 3 runs, and 3.5 is just after it. */
export interface Moment {
  step: RecordedStep;
  position: number;
}

/** One execution of a statement. */
export interface Execution extends Moment {
  stmt: Stmt;
  /** Of a condition; undefined if the run does not show it. */
  outcome?: boolean | undefined;
  /** The call that has entered its function, if that is known already. */
  caller?: Caller | undefined;
}

export interface Caller {
  execution: Execution;
  call: Call | undefined;
}

export interface Filter {
  /** Only the past of the moment's goroutine counts. */
  isOwn?: boolean;
  since?: Moment | undefined;
  outcome?: boolean;
}

/** So many steps are looked at for an execution that passes a filter. */
const STEPS_MAX = 300;

export function endOf(step: RecordedStep): Moment {
  return { step, position: Number.MAX_SAFE_INTEGER };
}

/** Negative if the first one is earlier. */
export function byTime(a: Moment & { stmt?: Stmt }, b: Moment & { stmt?: Stmt }): number {
  return a.step.event - b.step.event || a.position - b.position || (a.stmt && b.stmt ? a.stmt.at - b.stmt.at : 0);
}

/** The last execution of each statement, in the order of their first ones. */
export function lastOfEach(executions: readonly Execution[]): Execution[] {
  return [...new Map(executions.map((each) => [each.stmt, each])).values()];
}

/** The executions of a run, as statements of the parsed source. */
export class Trace {
  readonly run: RecordedRun;
  readonly code: ParsedCode;
  readonly program: Program;
  readonly stmtOf: ParsedCode['stmtOf'];
  readonly #stepsOf: ReadonlyMap<number, readonly RecordedStep[]>;
  /** The statements for which the compiler has made code. The others are silent: they never show in a step. */
  readonly #compiled: ReadonlySet<Stmt | undefined>;
  readonly #reached: ReadonlySet<Stmt | undefined>;
  readonly #byPath: ReadonlyMap<number | undefined, readonly RecordedStep[]>;
  readonly #paths = new Map<number | undefined, readonly (Stmt | undefined)[]>();
  readonly #stepsRunning = remembered((node: number) => {
    const byPath = groupBy(this.stepsOf(node), ({ ran }) => ran);
    const sets = [...byPath.values()].map((steps) => [new Set(this.stmtsIn(steps[0]!)), steps] as const);
    return remembered((stmt: Stmt) =>
      sets.flatMap(([stmts, steps]) => (stmts.has(stmt) ? steps : [])).sort((a, b) => a.event - b.event),
    );
  });
  readonly #boots = remembered((node: number) => this.stepsOf(node).filter(({ told }) => told === 'boot'));

  constructor(run: RecordedRun, code: ParsedCode) {
    [this.run, this.code, this.program, this.stmtOf] = [run, code, code.program, code.stmtOf];
    const end = run.record.code?.fullAt ?? Number.POSITIVE_INFINITY;
    this.#stepsOf = groupBy(
      run.record.steps.filter(({ event }) => event < end),
      ({ node }) => node,
    );
    this.#byPath = groupBy(run.record.steps, ({ ran }) => ran);
    this.#reached = new Set(code.code.statements.filter(({ isReached }) => isReached).map(this.stmtOf));
    this.#compiled = new Set(code.code.statements.map(this.stmtOf));
  }

  stepsOf(node: number): readonly RecordedStep[] {
    return this.#stepsOf.get(node) ?? [];
  }

  /** The statement of a recorded write. */
  stmtAt(site: number): Stmt | undefined {
    return this.stmtOf(this.code.statementAt(site));
  }

  stepsRunning(node: number, stmt: Stmt): readonly RecordedStep[] {
    return this.#stepsRunning(node)(stmt);
  }

  isSilent(stmt: Stmt): boolean {
    if (!this.#compiled.has(stmt)) return true;
    if (this.#reached.has(stmt) || stmt.kind !== 'plain' || this.program.callsIn(stmt).length > 0) return false;
    // Its only code may be that of a panic.
    const before = blockOf(stmt).findLast(({ at }) => at < stmt.at);
    return before?.kind === 'plain' && this.#reached.has(before) && this.program.effectsOf(before).length === 0;
  }

  bootOf({ node, event }: RecordedStep): RecordedStep | undefined {
    return this.#boots(node).findLast((step) => step.event <= event);
  }

  /** By position. */
  stmtsIn(step: RecordedStep): readonly (Stmt | undefined)[] {
    const stmts = this.#paths.get(step.ran) ?? this.code.ranIn(step).map(({ statement }) => this.stmtOf(statement));
    this.#paths.set(step.ran, stmts);
    return stmts;
  }

  /** The statements that have changed a variable in a step. */
  writersIn({ changes }: RecordedStep): ReadonlySet<Stmt | undefined> {
    return new Set(changes?.map(([, , site]) => this.stmtAt(site)));
  }

  /** A statement goes on after each of its calls, and counts once. */
  executionsIn(step: RecordedStep): Execution[] {
    return this.stmtsIn(step).flatMap((stmt, position) =>
      stmt !== undefined && this.#beginOf(step, position) === position ? this.#executionAt(step, position, stmt) : [],
    );
  }

  /** The executions of the same statement in the same step, with this one. */
  repeatsOf({ step, stmt }: Execution): Execution[] {
    return this.executionsIn(step).filter((each) => each.stmt === stmt);
  }

  /** True if a statement has surely run only once in its step. */
  ranOnce(execution: Execution): boolean {
    return hasAllStatements(this.run, execution.step) && this.repeatsOf(execution).length <= 1;
  }

  /** A number for the goroutine of a moment; undefined in TypeScript, and where statements are left out on both sides. */
  goroutineAt({ step, position }: Moment): number | undefined {
    const [ran, { goroutines }] = [this.code.ranIn(step), step];
    const [own, last] = [ran[Math.floor(position)] ?? ran.at(-1), ran.at(-1)];
    if (own === undefined || last === undefined || goroutines === undefined) return undefined;
    if (own.gaps === 0) return goroutines[own.switches];
    return own.gaps === last.gaps ? goroutines.at(own.switches - last.switches - 1) : undefined;
  }

  turnAt({ step, position }: Moment): number | undefined {
    return this.code.ranIn(step)[Math.floor(position)]?.turn;
  }

  /** The moment at which an execution and its calls are over, or at which its goroutine blocks. */
  after(execution: Execution): Moment {
    const { step, stmt } = execution;
    const [stmts, turn] = [this.stmtsIn(step), this.turnAt(execution)];
    const depth = this.code.ranIn(step)[Math.floor(execution.position)]?.depth ?? 0;
    const isInside = (position: number) => {
      const ran = this.code.ranIn(step)[position];
      if (ran === undefined || ran.turn !== turn) return false;
      return stmts[position] === stmt || (stmts[position]?.func !== stmt.func && ran.depth > depth);
    };
    let position = Math.floor(execution.position) + 1;
    while (isInside(position)) position++;
    return { step, position };
  }

  /** The moment at which the goroutine of an execution blocks or ends. */
  endOfTurn(execution: Moment): Moment {
    const turn = this.turnAt(execution);
    return {
      step: execution.step,
      position: this.code.ranIn(execution.step).findLastIndex((ran) => ran.turn === turn) + 0.5,
    };
  }

  /** Has the goroutine of an execution gone on from it in the same step? */
  goesOn(execution: Execution): boolean {
    return this.after(execution).position < this.endOfTurn(execution).position;
  }

  /** The last execution of one of some statements before a moment, on its node and since its boot. */
  lastBefore(moment: Moment, stmts: readonly Stmt[], filter: Filter = {}): Execution | undefined {
    let last: Execution | undefined;
    let since = filter.since ?? { step: this.bootOf(moment.step) ?? moment.step, position: 0 };
    for (const stmt of stmts) {
      last = this.#lastOf(moment, stmt, { ...filter, since }) ?? last;
      since = last ?? since;
    }
    return last;
  }

  /** The same for one statement, which may be silent. Then its neighbours tell whether it has run. */
  lastRun(moment: Moment & { stmt?: Stmt }, stmt: Stmt, filter: Filter = {}): Execution | undefined {
    const { parent, kind } = stmt;
    // The compiler tries the cases of a `switch` in any order.
    if (kind === 'case' && parent !== undefined) return this.#lastChoice(moment, stmt, parent, filter);
    if (!this.isSilent(stmt)) return this.lastBefore(moment, [stmt], filter);
    if (filter.outcome !== undefined) return undefined;
    const block = blockOf(stmt);
    const later = block.filter((each) => each.at > stmt.at).flatMap(subtreeOf);
    if (moment.stmt !== undefined && later.includes(moment.stmt)) {
      const earlier = [...parentsOf(stmt).slice(0, 1), ...block.filter((each) => each.at < stmt.at).flatMap(subtreeOf)];
      const { step, position } = this.lastBefore(moment, earlier, { isOwn: true }) ?? this.#beginOfCall(moment);
      return { step, position, stmt };
    }
    const before = block.findLast((each) => each.at < stmt.at);
    const next = later.find((each) => !this.isSilent(each));
    const anchor = next ?? before ?? parent;
    const found =
      anchor === undefined ? this.lastBefore(moment, stmt.func.stmts, filter) : this.lastRun(moment, anchor, filter);
    const isElsewhere =
      anchor === parent
        ? found?.outcome === stmt.isElse
        : anchor === before && found?.outcome === true && before?.children.at(-1)?.kind === 'return';
    return found === undefined || isElsewhere ? undefined : { step: found.step, position: found.position, stmt };
  }

  /** The first statement of the function's call in which an execution is. */
  entryOf(execution: Execution): Execution {
    const first = execution.stmt.func.stmts.find((each) => !this.isSilent(each));
    const isInLoop = first !== undefined && [first, ...parentsOf(first)].some(({ kind }) => kind === 'loop');
    if (first === undefined || first === execution.stmt || isInLoop) return execution;
    return this.lastBefore(execution, [first], { isOwn: true }) ?? execution;
  }

  /** The execution that has called the function of another one, or has started it as a goroutine or a timer. */
  callerOf(execution: Execution): Caller | undefined {
    if (execution.caller !== undefined) return execution.caller;
    const sites = this.program.callSitesOf(execution.stmt.func);
    const entry = this.entryOf(execution);
    const found = sites.flatMap(({ stmt, call }) => {
      const isDirect = stmt.kind !== 'go' && call !== undefined;
      // The compiler may put an inlined function before the line of its call.
      const near = { ...entry, position: entry.position + 2 };
      const last =
        this.lastRun(isDirect ? execution : entry, stmt, { isOwn: isDirect }) ??
        this.lastRun(near, stmt, { isOwn: true });
      return last === undefined ? [] : { execution: last, call, isDirect };
    });
    const isNow = ({ execution: { step }, isDirect }: (typeof found)[number]) =>
      Number(isDirect && step === entry.step);
    const last = found.sort((a, b) => isNow(a) - isNow(b) || byTime(a.execution, b.execution)).at(-1);
    // The harness calls handlers, and the methods of the lab.
    const isFromOutside =
      ['rpc', 'call'].includes(entry.step.told) && last?.execution.step !== entry.step && this.turnAt(entry) === 0;
    return isFromOutside ? undefined : last;
  }

  /** The last execution of a goroutine, or in TypeScript of a function, before a moment. */
  lastOfGoroutine(execution: Execution, until: Moment): Execution {
    const goroutine = this.goroutineAt(execution);
    const steps = this.stepsOf(execution.step.node).filter(
      ({ event }) => event >= execution.step.event && event <= until.step.event,
    );
    const end = steps.findIndex((step) => step !== execution.step && step.told === 'boot');
    const own = steps.slice(0, end < 0 ? undefined : end);
    const step =
      own.findLast(({ goroutines }) => goroutine !== undefined && goroutines?.includes(goroutine)) ?? execution.step;
    const isOwn = (each: Execution) =>
      goroutine === undefined ? this.turnAt(each) === this.turnAt(execution) : this.goroutineAt(each) === goroutine;
    const position = this.stmtsIn(step).findLastIndex(
      (stmt, at) => stmt !== undefined && isOwn({ step, position: at, stmt }),
    );
    const stmt = this.stmtsIn(step)[position];
    return stmt === undefined ? execution : this.#executionAt(step, this.#beginOf(step, position), stmt);
  }

  /** The number of earlier steps, on all nodes, that have run a statement with the same outcome. */
  runsBefore({ stmt, step, outcome }: Execution): number {
    const way = outcome ? OUTCOME.yes : OUTCOME.no;
    return [...this.#byPath.values()].reduce((count, steps) => {
      const [stmts, ran] = [this.stmtsIn(steps[0]!), this.code.ranIn(steps[0]!)];
      const isAlike = stmts.some((each, at) => each === stmt && (outcome === undefined || ran[at]?.outcome === way));
      return count + (isAlike ? lastPosition(steps, ({ event }) => event < step.event) + 1 : 0);
    }, 0);
  }

  hasRun(func: Func): boolean {
    return func.stmts.some((stmt) => this.#reached.has(stmt));
  }

  #lastChoice(moment: Moment, stmt: Stmt, parent: Stmt, filter: Filter): Execution | undefined {
    const body = stmt.children.flatMap(subtreeOf);
    const { outcome: wanted, ...rest } = filter;
    const last = this.lastBefore(moment, [parent, ...parent.children], rest);
    const taken = this.lastBefore(moment, body, rest);
    const isInside = body.includes((moment as Partial<Execution>).stmt as Stmt);
    const outcome = isInside || (taken !== undefined && (last === undefined || byTime(taken, last) > 0));
    const found = last ?? taken;
    if (found === undefined || (wanted !== undefined && wanted !== outcome)) return undefined;
    return { step: found.step, position: found.position, stmt, outcome: body.length > 0 ? outcome : undefined };
  }

  #lastOf(moment: Moment, stmt: Stmt, { isOwn, since, outcome }: Filter & { since: Moment }): Execution | undefined {
    const steps = this.stepsRunning(moment.step.node, stmt);
    const [goroutine, resumed] = isOwn ? [this.goroutineAt(moment), this.#resumedFrom(moment)] : [];
    let place = lastPosition(steps, ({ event }) => event <= moment.step.event);
    for (const end = place - STEPS_MAX; place > end && place >= 0; place--) {
      const step = steps[place]!;
      if (step.event < since.step.event) return undefined;
      if (step !== moment.step && step.event > (resumed ?? step.event)) continue;
      const stmts = this.stmtsIn(step);
      const from = step === moment.step ? Math.min(Math.ceil(moment.position), stmts.length) - 1 : stmts.length;
      for (
        let at = from < 0 ? -1 : stmts.lastIndexOf(stmt, from);
        at >= 0;
        at = at === 0 ? -1 : stmts.lastIndexOf(stmt, at - 1)
      ) {
        if (goroutine !== undefined && (this.goroutineAt({ step, position: at }) ?? goroutine) !== goroutine) continue;
        const found = this.#executionAt(step, this.#beginOf(step, at), stmt);
        if (step === since.step && at < since.position) return undefined;
        if (outcome === undefined || found.outcome === outcome) return found;
      }
    }
    return undefined;
  }

  /** In TypeScript: the event since which a function has waited, if a step continues it. */
  #resumedFrom({ step }: Moment): number | undefined {
    if (step.goroutines !== undefined) return undefined;
    return step.told === 'reply' ? this.run.messageOf(step)?.sent : undefined;
  }

  /** The moment at which a function has begun or resumed to run. */
  #beginOfCall({ step, position }: Moment): Moment {
    const ran = this.code.ranIn(step);
    let begin = Math.min(Math.floor(position), ran.length - 1);
    const { turn, depth = 0 } = ran[begin] ?? {};
    while (begin > 0 && ran[begin - 1]!.turn === turn && ran[begin - 1]!.depth >= depth) begin--;
    return { step, position: begin };
  }

  /** The position at which the execution has begun that goes on at another one. */
  #beginOf(step: RecordedStep, position: number): number {
    const [ran, stmts] = [this.code.ranIn(step), this.stmtsIn(step)];
    const [stmt, { turn, depth } = ran[0]!] = [stmts[position], ran[position]];
    let begin = position;
    for (let at = position - 1; ran[at]?.turn === turn; at--) {
      if (stmts[at] === stmt && (ran[at]!.outcome === OUTCOME.none || stmt?.kind !== 'loop')) begin = at;
      else if (stmts[at]?.func === stmt?.func || ran[at]!.depth <= depth) break;
    }
    return begin;
  }

  #executionAt(step: RecordedStep, position: number, stmt: Stmt): Execution {
    const execution = { step, position, stmt };
    if (stmt.condition === undefined) return execution;
    const stmts = this.stmtsIn(step);
    const own = this.code.ranIn(step).slice(position, this.after(execution).position);
    const decided = own.filter(({ outcome }, at) => outcome !== OUTCOME.none && stmts[position + at] === stmt);
    const { outcome } = (stmt.kind === 'loop' ? decided[0] : decided.at(-1)) ?? {};
    return { ...execution, outcome: outcome === undefined ? undefined : outcome === OUTCOME.yes };
  }
}
