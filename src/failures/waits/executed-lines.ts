import type { RecordedMessage, RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { LineRole } from '../../testkit/lab-test/root-cause.ts';
import { missingStmts } from '../slice/criteria.ts';
import type { Criterion } from '../slice/focus.ts';
import { replierOf, senderOf } from '../slice/messages.ts';
import { isSameField } from '../slice/sources.ts';
import { byTime, type Execution, endOf, lastOfEach, type Trace } from '../slice/trace.ts';
import { isHandouts } from '../source/is-handouts.ts';
import { isOfRaft } from '../source/is-of-raft.ts';
import { type Func, lastName, parentsOf, type Stmt } from '../source/syntax.ts';
import { lastTryOf } from './last-try.ts';
import type { SeenLine, Wait } from './wait.ts';

const FRAMES_MAX = 4;
const CONDITIONS_MAX = 2;
/** The goroutine that should act is looked for in at most this many levels of callers. */
const CALLS_MAX = 4;

/** The statements that the code of a wait has run. Where it waits is read from Go's stacks instead. Nothing here is blamed. */
export function executedLines(trace: Trace, { sends, answers, criteria }: Wait): SeenLine[] {
  return [
    ...criteria.flatMap((each) => ofCriterion(trace, each)),
    ...(sends ? ofSender(trace, sends) : []),
    ...(answers ? ofAnswer(trace, answers) : []),
  ];
}

function ofCriterion(trace: Trace, criterion: Criterion): SeenLine[] {
  const { event, missing, method, isUnchecked, effect, site } = criterion;
  const step = trace.run.step(event);
  if (step === undefined) return [];
  if (missing) {
    const wanted = missingStmts(trace, step, criterion).filter(({ func }) => effect !== 'propose' || !isOfRaft(func));
    return ofIdle(trace, wanted, step, missing.since);
  }
  if (site !== undefined) {
    const stmt = trace.stmtAt(site);
    const execution = trace.executionsIn(step).findLast((each) => each.stmt === stmt);
    return execution ? [lineOf('checks', execution)] : [];
  }
  if (effect === 'sleep') return ofSleeper(trace, step);
  if (method === undefined || isUnchecked) return [];
  const own = trace.executionsIn(step).filter(({ stmt }) => isSameField(stmt.func.name, method));
  return own.filter(({ stmt }) => stmt.kind === 'return').map((each) => lineOf('returns', each));
}

/** The goroutine that has sent an RPC, the conditions that it has checked afterwards, and the loop that they have led back to. */
function ofSender(trace: Trace, message: RecordedMessage): SeenLine[] {
  const frames = framesOf(trace, senderOf(trace, message));
  const after = turnAfter(trace, message);
  const funcs = frames.flatMap(({ stmt }) => (stmt.kind === 'go' ? [] : stmt.func));
  const own = after.filter(({ stmt }) => funcs.includes(stmt.func));
  // A function that has returned the reply has left its loops.
  const left = own.flatMap((each) => (isExit(each) ? each.stmt.func : []));
  // A clerk may start a goroutine for each attempt. A server's loop around `go` only walks its peers.
  const isLeft = ({ kind, func }: Stmt) => (kind === 'go' ? !trace.run.isClient(message.from) : left.includes(func));
  const loops = frames.flatMap(({ stmt }) =>
    isLeft(stmt) ? [] : parentsOf(stmt).filter(({ kind }) => kind === 'loop'),
  );
  const loop = loops.findLast(({ func }) => own.some(({ stmt }) => stmt.func === func)) ?? loops[0];
  // In TypeScript, the reply may first resume a helper that only awaits it. The sender's own functions then run in a later turn.
  const conditions = [own, own.length > 0 ? after : []].map(lastConditions).find(({ length }) => length > 0) ?? [];
  return [
    ...stackOf('sends', frames),
    ...conditions.map((each) => lineOf('then', each)),
    ...(loop ? [lineOf('loop', { stmt: loop })] : []),
  ];
}

/** The statements that the sender of an RPC has run when it learned of its end, until it has sent again. */
function turnAfter(trace: Trace, { returned, failed }: RecordedMessage): Execution[] {
  const step = trace.run.step(returned ?? failed);
  // With holds, the step may be that of another goroutine.
  const all = step === undefined || step.mayBeLate ? [] : trace.executionsIn(step);
  const own = all.filter((each) => trace.turnAt(each) === trace.turnAt(all[0]!) && !isHandouts(each.stmt.func));
  const end = own.findIndex(({ stmt }, place) => place > 0 && trace.program.does(stmt, 'send'));
  return end < 0 ? own : own.slice(0, end);
}

/** The branch in which a handler has ended, or a function that it has left the answer to; or else its last condition. */
export function ofAnswer(trace: Trace, message: RecordedMessage): SeenLine[] {
  const last = replierOf(trace, message);
  const step = trace.run.step(message.replied);
  if (last === undefined || step === undefined) return [];
  const { func } = last.stmt;
  const all = trace.executionsIn(step).filter(({ stmt }) => isOfRaft(stmt.func) === isOfRaft(func));
  const own = all.filter(({ stmt }) => stmt.func === func);
  const around = [last.stmt, ...parentsOf(last.stmt)]
    .filter(({ kind }) => ['if', 'case', 'loop'].includes(kind))
    .slice(0, CONDITIONS_MAX)
    .map((stmt) => own.findLast((each) => each.stmt === stmt) ?? { ...last, stmt, outcome: undefined })
    .reverse();
  const exits = all.filter((each) => isExit(each) && trace.turnAt(each) === trace.turnAt(last));
  const candidates = [around, lastConditions(own).slice(-1), exits.slice(-1)];
  const branch = candidates.find(({ length }) => length > 0) ?? [last];
  const returned = returnOfPredicate(trace, branch.at(-1) ?? last);
  return [...branch.map((each) => lineOf('answers', each)), ...(returned ? [lineOf('returns', returned)] : [])];
}

function isExit({ stmt, outcome }: Execution): boolean {
  return outcome === true && stmt.children.at(-1)?.kind === 'return';
}

/** The `return` of the function that a condition has asked. */
export function returnOfPredicate(trace: Trace, condition: Execution): Execution | undefined {
  const { stmt, step, position } = condition;
  const asked = stmt.kind === 'if' ? trace.program.calledBy(stmt) : [];
  const end = trace.after(condition).position;
  return trace
    .executionsIn(step)
    .filter((each) => each.position > position && each.position < end)
    .find((each) => each.stmt.kind === 'return' && asked.includes(each.stmt.func));
}

/** The conditions at which the nearest function on the way to some statements has turned back: since an event, or else in its last run. */
function ofIdle(trace: Trace, wanted: readonly Stmt[], until: RecordedStep, since: number): SeenLine[] {
  let funcs = [...new Set(wanted.map(({ func }) => func))];
  for (let calls = 0; calls < CALLS_MAX; calls++) {
    for (const func of funcs) {
      const { step } = trace.lastBefore(endOf(until), func.stmts) ?? {};
      const ran = step && step.event > since ? trace.executionsIn(step) : [];
      const checks = lastConditions(ran.filter(({ stmt }) => stmt.func === func));
      if (checks.length > 0) return checks.map((each) => lineOf('checks', each));
    }
    funcs = callersOf(trace, funcs);
  }
  const example = trace.lastBefore(endOf(until), wanted);
  const tried = example && lastTryOf(trace, until.node, example);
  return tried?.hasTurnedBack ? [lineOf('checks', tried.execution)] : [];
}

function callersOf({ program }: Trace, funcs: readonly Func[]): Func[] {
  return [...new Set(funcs.flatMap((func) => program.callSitesOf(func).map(({ stmt }) => stmt.func)))];
}

/** The functions on the way to the effect that a node fails to have. */
export function funcsTowards(trace: Trace, { criteria }: Wait): Func[] {
  const criterion = criteria.find(({ missing }) => missing);
  const step = trace.run.step(criterion?.event);
  const levels = [criterion && step ? missingStmts(trace, step, criterion).map(({ func }) => func) : []];
  while (levels.length < CALLS_MAX) levels.push(callersOf(trace, levels.at(-1) ?? []));
  return levels.flat();
}

/** The sleep that a step has ended. */
function ofSleeper(trace: Trace, step: RecordedStep): SeenLine[] {
  const isSleep = (stmt: Stmt) => trace.program.does(stmt, 'sleep');
  const [first] = step.told === 'timer' ? trace.executionsIn(step) : [];
  // Go has one timer for all its goroutines, so the step that has set it says nothing there.
  const setter = step.goroutines === undefined ? trace.run.step(step.setBy) : undefined;
  const last = setter
    ? trace.executionsIn(setter).findLast(({ stmt }) => isSleep(stmt))
    : trace.lastBefore({ step, position: 0 }, first?.stmt.func.stmts.filter(isSleep) ?? []);
  return last ? stackOf('waits', framesOf(trace, last)) : [];
}

/** An execution and its callers, up to the statement that has started their goroutine. */
export function framesOf(trace: Trace, innermost: Execution | undefined): Execution[] {
  const frames: Execution[] = [];
  for (let frame = innermost; frame !== undefined; frame = callerOf(trace, frame)) {
    const { stmt } = frame;
    if (frames.length === FRAMES_MAX || frames.some((each) => each.stmt === stmt)) break;
    if (!isHandouts(stmt.func)) frames.push(frame);
    if (stmt.kind === 'go') break;
  }
  return frames;
}

/** Calls are resolved by name, which misses a method of another package that has a namesake. The order of the step shows it. */
function callerOf(trace: Trace, execution: Execution): Execution | undefined {
  const entry = trace.entryOf(execution);
  const { func } = execution.stmt;
  const before = trace.executionsIn(entry.step).findLast(({ position }) => position < entry.position);
  const isCaller =
    before !== undefined &&
    before.stmt.func !== func &&
    trace.turnAt(before) === trace.turnAt(entry) &&
    trace.program.callsIn(before.stmt).some(({ callee }) => func.name !== '' && lastName(callee) === func.name);
  if (isCaller) return before;
  const { execution: caller, call } = trace.callerOf(execution) ?? {};
  // Without goroutines, a call of a namesake looks the same.
  const isAmbiguous = caller && call && trace.program.calleesOf(caller.stmt, call).length > 1;
  return isAmbiguous && trace.goroutineAt(execution) === undefined ? undefined : caller;
}

function stackOf(role: LineRole, frames: readonly Execution[]): SeenLine[] {
  return frames.map(({ stmt }, place) => lineOf(place === 0 ? role : 'from', { stmt }));
}

/** The last conditions among some executions. A function of a single `if`, such as `DPrintf`, decides nothing for its caller. */
function lastConditions(executions: readonly Execution[]): Execution[] {
  const isDeciding = ({ stmt, outcome }: Execution) =>
    stmt.kind === 'if' && outcome !== undefined && !isOnlyGuard(stmt);
  return lastOfEach(executions.filter(isDeciding)).sort(byTime).slice(-CONDITIONS_MAX);
}

function isOnlyGuard({ func, children }: Stmt): boolean {
  const returnsNothing = func.stmts.every(({ kind, values }) => kind !== 'return' || values.length === 0);
  const isAlone = func.body.filter(({ kind }) => kind !== 'return').length === 1;
  return isAlone && returnsNothing && children.every(({ kind }) => kind === 'plain');
}

function lineOf(role: LineRole, seen: Execution | Pick<Execution, 'stmt' | 'outcome'>): SeenLine {
  const { stmt, outcome } = seen;
  const hasOutcome = outcome !== undefined && (stmt.kind !== 'loop' || role === 'checks');
  const line = { role, file: stmt.func.file, line: stmt.line, ...(hasOutcome && { note: outcome ? 'yes' : 'no' }) };
  return 'step' in seen ? { ...line, event: seen.step.event } : line;
}
