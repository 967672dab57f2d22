import { power } from '../../base/portable-math.ts';
import type { SourcePlace } from '../../runner/submission/stack-map.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { actsForCaller } from '../source/acts-for-caller.ts';
import { isHandouts } from '../source/is-handouts.ts';
import { exprsOf, isOperation, operandsOf, type Stmt } from '../source/syntax.ts';
import { askValue, askWhyRan, blame, examine, type Lead, scaled } from './question.ts';
import { byTime, type Execution, endOf, type Trace } from './trace.ts';

const HELPER_STATEMENTS_MAX = 3;

/** A frame's note is what the title of its stack says that the goroutine has done, such as "took the lock". */
type Stack = readonly (SourcePlace & { note?: string | undefined })[];

/** The innermost frame is often a small function that indexes a list, and its callers have the wrong index. */
const FRAMES_MAX = 4;

/**
 * The questions about a failure that names its own places. The excerpts already tell who holds a lock, races or is paused there.
 *
 * @param stacks each with its innermost frame first.
 * @param isCrash false if the code only blocks or races there.
 */
export function leadsOfStacks(trace: Trace, stacks: readonly Stack[], event: number, isCrash: boolean): Lead[] {
  return stacks.flatMap((stack, place) => {
    const stmts = stack.flatMap((frame) => stmtAt(trace, frame) ?? []).slice(0, FRAMES_MAX);
    // All frames of a stack are on one node.
    const { step } = (stmts[0] && lastExecution(trace, stmts[0], event)) ?? {};
    const frames = stmts.flatMap((stmt) => lastExecution(trace, stmt, event, step?.node) ?? []);
    const [inner, ...outer] = frames.filter(({ stmt }) => stmt.kind !== 'go');
    if (inner === undefined) return [];
    const callers = outer.flatMap((each, depth): Lead[] => [blame(0.8 * power(0.7, depth), each)]);
    const [{ line, note } = {}] = stack;
    // A goroutine that has only taken a lock, or was paused, neither blocks nor fails there.
    const own =
      note !== undefined && trace.program.does(inner.stmt, 'lock', 'unlock', 'wait')
        ? [blame(0.9, inner, inner.stmt.line === line ? note : undefined)]
        : ofFrame(trace, inner, isCrash && note === undefined);
    return scaled(power(0.6, place), [...own, ...callers]);
  });
}

/** Tells whether the place for a frame is its caller's. That also holds for `assert`, which ends the program when it is told to. */
export function isInHelper(code: Pick<Trace, 'program'>, frame: SourcePlace): boolean {
  const stmt = stmtAt(code, frame);
  if (isHandouts({ name: '', file: frame.file }) || (stmt !== undefined && actsForCaller(stmt.func))) return true;
  if (stmt === undefined || stmt.func.params.length === 0 || stmt.func.stmts.length > HELPER_STATEMENTS_MAX)
    return false;
  return stmt.func.receiver === undefined && code.program.does(stmt, 'exit');
}

/** A function this short only uses the index that its caller has chosen. */
export function isInAccessor(code: Pick<Trace, 'program'>, frame: SourcePlace): boolean {
  return (stmtAt(code, frame)?.func.stmts.length ?? 0) <= HELPER_STATEMENTS_MAX;
}

function ofFrame(trace: Trace, execution: Execution, isCrash: boolean): Lead[] {
  const { stmt } = execution;
  const effects = trace.program.effectsOf(stmt);
  if (effects.includes('unlock')) return whyUnlocked(trace, execution);
  if (!isCrash && (effects.includes('wait') || effects.includes('lock'))) return [blame(0.9, execution, 'blocks here')];
  if (effects.includes('exit') || stmt.text.startsWith('throw'))
    return [blame(stmt.parent === undefined ? 1.5 : 0.8, execution), askWhyRan(1, execution)];
  // An index out of range, or a division by zero, comes from these operands.
  const risky = exprsOf(stmt).flatMap((expr) =>
    expr.kind === 'index' ? [expr.index] : isOperation(expr, '[:]', '/', '%') ? operandsOf(expr).slice(1) : [],
  );
  const targets = stmt.assignments.flatMap(({ target }) => (target.kind === 'name' ? [] : operandsOf(target)));
  return [
    blame(0.8, execution, isCrash ? 'fails here' : undefined),
    ...examine(risky.length > 0 ? 0.7 : 1, execution),
    ...[...risky, ...targets].map((expr) => askValue(1, execution, expr)),
    askWhyRan(0.9, execution, { isLocal: risky.length > 0 }),
  ];
}

/** A second Unlock fails because of the first. */
function whyUnlocked(trace: Trace, execution: Execution): Lead[] {
  const { func, kind } = execution.stmt;
  const end = kind === 'defer' ? trace.endOfTurn(execution) : execution;
  const unlocks = func.stmts.filter(
    (stmt) => stmt !== execution.stmt && stmt.kind !== 'defer' && trace.program.does(stmt, 'unlock'),
  );
  const first = trace.lastBefore(end, unlocks, { isOwn: true });
  return [
    blame(0.9, execution, 'unlocks a mutex that is not locked'),
    ...(first ? [blame(0.85, first, 'has unlocked it')] : []),
  ];
}

/** Go puts the frame of a deferred call at the end of its function, or at a `return`. */
function stmtAt({ program }: Pick<Trace, 'program'>, { file, line, column }: SourcePlace): Stmt | undefined {
  const own = program.stmts.filter(
    ({ func }) => `/${file}`.endsWith(`/${func.file}`) || func.file.endsWith(`/${file}`),
  );
  const covering = own.filter(
    (each) =>
      each.line <= line && line <= each.lastLine && (each.line < line || each.column <= (column ?? each.column)),
  );
  const found =
    covering.sort((a, b) => a.at - b.at).findLast((each) => column !== undefined || each.func.firstLine < line) ??
    covering[0];
  const defers = own.filter(({ kind, func }) => kind === 'defer' && func.firstLine < line && line <= func.lastLine);
  const deferred = defers.findLast((each) => program.effectsOf(each).length > 0) ?? defers.at(-1);
  const isSafe = (stmt: Stmt) =>
    stmt.kind === 'return' && exprsOf(stmt).every(({ kind }) => kind !== 'call' && kind !== 'index');
  return found === undefined || isSafe(found) ? (deferred ?? found) : found;
}

/** The execution at which a frame of a stack stands; undefined if the record lacks it. */
export function executionAt(trace: Trace, frame: SourcePlace, event: number, node?: number): Execution | undefined {
  const stmt = stmtAt(trace, frame);
  const execution =
    stmt?.line === frame.line || stmt?.kind !== 'defer' ? stmt && lastExecution(trace, stmt, event, node) : undefined;
  return execution && execution.position >= 0 ? execution : undefined;
}

/** On the node of an event, or else on any: the test may notice later that a process is stuck or gone. */
function lastExecution(trace: Trace, stmt: Stmt, event: number, on?: number): Execution | undefined {
  const { run } = trace;
  const lastOn = (step: RecordedStep | undefined) => step && trace.lastRun(endOf(step), stmt);
  const own = lastOn(run.step(event));
  if (own?.step.event === event) return own;
  const all = (on === undefined ? [...run.record.nodes.keys()] : [on]).flatMap(
    (node) => lastOn(trace.stepsOf(node).findLast((step) => step.event <= event)) ?? [],
  );
  // A server that has been killed has no steps.
  const last = run.record.steps[run.positionAt(event)];
  return all.sort(byTime).at(-1) ?? (last && { step: last, position: -1, stmt });
}
