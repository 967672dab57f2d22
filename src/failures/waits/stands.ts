import { uniqueBy } from '../../base/group-by.ts';
import type { RecordedMessage, RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { StandRole } from '../../testkit/lab-test/root-cause.ts';
import { firstOfCall, missingStmts } from '../slice/criteria.ts';
import type { Criterion } from '../slice/focus.ts';
import { replierOf, senderOf } from '../slice/messages.ts';
import { isSameField } from '../slice/sources.ts';
import { byTime, type Execution, endOf, lastOfEach, type Trace } from '../slice/trace.ts';
import { isHandouts } from '../source/is-handouts.ts';
import { isOfRaft } from '../source/is-of-raft.ts';
import { exprsOf, type Func, isOperation, lastName, parentsOf, type Stmt, subtreeOf } from '../source/syntax.ts';
import type { Wait } from './wait.ts';

/** A line at which a goroutine of a wait was seen. It may well be correct. */
export interface Stand {
  role: StandRole;
  /** Its path in the submission. */
  file: string;
  line: number;
  /** The outcome of a condition, or the thing that the line waits for. */
  note?: string;
}

const FRAMES_MAX = 4;
const CONDITIONS_MAX = 2;
const BACKGROUND_CONDITIONS_MAX = 3;
/** The goroutine that should act is looked for in so many levels of callers. */
const CALLS_MAX = 4;

/** Where the code of a wait stands, as the recorded statements show it. Nothing here is ranked or blamed. */
export function standsOf(trace: Trace, { sends, answers, criteria }: Wait): Stand[] {
  const stands = [
    ...criteria.flatMap((each) => ofCriterion(trace, each)),
    ...(sends ? ofSender(trace, sends) : []),
    ...(answers ? ofAnswer(trace, answers) : []),
  ];
  return uniqueBy(stands, ({ file, line }) => `${file}:${line}`);
}

function ofCriterion(trace: Trace, criterion: Criterion): Stand[] {
  const { event, isBlocked, missing, method, isUnchecked, effect } = criterion;
  const step = trace.run.step(event);
  if (step === undefined) return [];
  if (isBlocked) return ofBlocked(trace, step);
  // A service sends all its RPCs through one helper, which says nothing about the one that is missing.
  if (missing && effect === 'send' && missing.like === undefined) return ofBackground(trace, step, missing.since);
  if (missing) {
    const wanted = missingStmts(trace, step, criterion).filter(({ func }) => effect !== 'propose' || !isOfRaft(func));
    return ofIdle(trace, wanted, step, missing.since);
  }
  if (effect === 'sleep') return ofSleeper(trace, step);
  if (method === undefined || isUnchecked) return [];
  const own = trace.executionsIn(step).filter(({ stmt }) => isSameField(stmt.func.name, method));
  return own.filter(({ stmt }) => stmt.kind === 'return').map((each) => standAt('returns', each));
}

/** The goroutine that has sent an RPC, the conditions that it has checked afterwards, and the loop that they have led back to. */
function ofSender(trace: Trace, message: RecordedMessage): Stand[] {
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
  const conditions = lastConditions(own);
  return [
    ...stackOf('sends', frames),
    ...(conditions.length > 0 ? conditions : lastConditions(after)).map((each) => standAt('then', each)),
    ...(loop ? [standAt('loop', { stmt: loop })] : []),
  ];
}

/** The statements that the sender of an RPC has run when it learned of its end, until it has sent again. */
function turnAfter(trace: Trace, { returned, failed }: RecordedMessage): Execution[] {
  const step = trace.run.step(returned ?? failed);
  // With holds, the step may be that of another goroutine.
  const all = step === undefined || step.mayBeLate ? [] : trace.executionsIn(step);
  const own = all.filter((each) => trace.turnAt(each) === trace.turnAt(all[0]!) && !isHandouts(each.stmt.func));
  const end = own.findIndex(({ stmt }, place) => place > 0 && trace.program.effectsOf(stmt).includes('send'));
  return end < 0 ? own : own.slice(0, end);
}

/** The branch in which a handler has ended, or a function that it has left the answer to; or else its last condition. */
function ofAnswer(trace: Trace, message: RecordedMessage): Stand[] {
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
  return [...branch.map((each) => standAt('answers', each)), ...predicateOf(trace, branch.at(-1) ?? last)];
}

function isExit({ stmt, outcome }: Execution): boolean {
  return outcome === true && stmt.children.at(-1)?.kind === 'return';
}

/** The `return` of the function that a condition has asked. */
function predicateOf(trace: Trace, condition: Execution): Stand[] {
  const { stmt, step, position } = condition;
  const asked =
    stmt.kind === 'if' ? trace.program.callsIn(stmt).flatMap((call) => trace.program.calleesOf(stmt, call)) : [];
  const end = trace.after(condition).position;
  return trace
    .executionsIn(step)
    .filter((each) => each.position > position && each.position < end)
    .filter((each) => each.stmt.kind === 'return' && asked.includes(each.stmt.func))
    .slice(0, 1)
    .map((each) => standAt('returns', each));
}

/** The goroutine that a step has started or woken, where it waits in the end. One that has got on is shown where it had to wait. */
function ofBlocked(trace: Trace, step: RecordedStep): Stand[] {
  const begin = firstOfCall(trace, step);
  const end = trace.stepsOf(step.node).findLast((each) => trace.bootOf(each) === trace.bootOf(step));
  if (begin === undefined || end === undefined) return [];
  const stops = [end, step].map((until) => trace.lastOfGoroutine(begin, endOf(until)));
  const stop = stops.find(({ stmt }) => awaitedBy(trace, stmt) !== undefined);
  return stop ? ofWaiting(trace, stop) : [];
}

function ofWaiting(trace: Trace, execution: Execution): Stand[] {
  const { stmt } = execution;
  const waiting = stmt.parent?.kind === 'select' ? stmt.parent : stmt;
  const [guard] = parentsOf(waiting).filter(({ condition }) => condition !== undefined);
  const checked = guard && trace.lastBefore(execution, [guard], { isOwn: true });
  const [first, ...callers] = stackOf('waits', framesOf(trace, { ...execution, stmt: waiting }));
  return [
    ...(checked ? [standAt('checks', checked)] : []),
    ...(first ? [{ ...first, note: `for ${awaitedBy(trace, stmt)}` }] : []),
    ...callers,
  ];
}

/**
 * The goroutine that should run one of some statements. It is in the nearest function on the way to them that waits, or that has
 * run since an event and has turned back.
 */
function ofIdle(trace: Trace, wanted: readonly Stmt[], until: RecordedStep, since: number): Stand[] {
  let funcs = [...new Set(wanted.map(({ func }) => func))];
  for (let calls = 0; calls < CALLS_MAX; calls++) {
    const [stands] = funcs.map((func) => whereIn(trace, func, until, since)).filter(({ length }) => length > 0);
    if (stands !== undefined) return stands;
    funcs = [...new Set(funcs.flatMap((func) => trace.program.callSitesOf(func).map(({ stmt }) => stmt.func)))];
  }
  return [];
}

function whereIn(trace: Trace, func: Func, until: RecordedStep, since: number): Stand[] {
  const last = trace.lastBefore(endOf(until), func.stmts);
  if (last === undefined) return [];
  const own = trace.executionsIn(last.step).filter(({ stmt }) => stmt.func === func);
  const checks = last.step.event > since ? lastConditions(own).map((each) => standAt('checks', each)) : [];
  const isWaiting = awaitedBy(trace, last.stmt) !== undefined && !trace.goesOn(last);
  return isWaiting ? [...checks, ...ofWaiting(trace, last)] : checks;
}

/** The conditions at which the background loops of a service have last turned back. Only timers wake these loops. */
function ofBackground(trace: Trace, { node, event }: RecordedStep, since: number): Stand[] {
  const woken = trace
    .stepsOf(node)
    .filter((each) => each.event > since && each.event <= event && each.told === 'timer');
  const own = uniqueBy(woken.toReversed(), ({ ran }) => ran)
    .toReversed()
    .map((each) => trace.executionsIn(each).filter(({ stmt }) => !isOfRaft(stmt.func)))
    .filter((all) => all.every(({ stmt }) => !trace.program.effectsOf(stmt).includes('propose')));
  const turnsBack = (each: Execution) =>
    each.outcome === true
      ? ['return', 'jump'].includes(each.stmt.children.at(-1)?.kind ?? '')
      : each.stmt.children.flatMap(subtreeOf).some((stmt) => trace.program.callsIn(stmt).length > 0);
  return lastConditions(own.flat().filter(turnsBack), BACKGROUND_CONDITIONS_MAX).map((each) => standAt('checks', each));
}

/** The sleep that a step has ended. */
function ofSleeper(trace: Trace, step: RecordedStep): Stand[] {
  const isSleep = (stmt: Stmt) => trace.program.effectsOf(stmt).includes('sleep');
  const [first] = step.told === 'timer' ? trace.executionsIn(step) : [];
  // Go has one timer for all its goroutines, so the step that has set it says nothing there.
  const setter = step.goroutines === undefined ? trace.run.step(step.setBy) : undefined;
  const last = setter
    ? trace.executionsIn(setter).findLast(({ stmt }) => isSleep(stmt))
    : trace.lastBefore({ step, position: 0 }, first?.stmt.func.stmts.filter(isSleep) ?? []);
  return last ? stackOf('waits', framesOf(trace, last)) : [];
}

/** The thing that a statement waits for; undefined if it cannot wait. */
function awaitedBy({ program }: Trace, stmt: Stmt): string | undefined {
  if (stmt.kind === 'select' || stmt.parent?.kind === 'select') return 'one of its cases';
  const effects = stmt.kind === 'go' || stmt.kind === 'defer' ? [] : program.effectsOf(stmt);
  if (stmt.assignments.some(({ target }) => isOperation(target, '<-'))) return 'a receiver';
  if (effects.includes('send')) return 'the reply';
  if (effects.includes('lock')) return 'the lock';
  if (exprsOf(stmt).some((each) => isOperation(each, 'await'))) return 'the promise';
  if (exprsOf(stmt).some((each) => each.kind === 'call' && /\.Sleep$/.test(each.callee.text))) return 'its time';
  if (!effects.includes('wait')) return undefined;
  return stmt.kind === 'loop' || exprsOf(stmt).some((each) => isOperation(each, '<-')) ? 'a sender' : 'a signal';
}

/** An execution and its callers, up to the statement that has started their goroutine. */
function framesOf(trace: Trace, innermost: Execution | undefined): Execution[] {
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

function stackOf(role: StandRole, frames: readonly Execution[]): Stand[] {
  return frames.map(({ stmt }, place) => standAt(place === 0 ? role : 'from', { stmt }));
}

/** The last conditions among some executions. A function of a single `if`, such as `DPrintf`, decides nothing for its caller. */
function lastConditions(executions: readonly Execution[], most = CONDITIONS_MAX): Execution[] {
  const isDeciding = ({ stmt, outcome }: Execution) =>
    stmt.kind === 'if' && outcome !== undefined && !isOnlyGuard(stmt);
  return lastOfEach(executions.filter(isDeciding)).sort(byTime).slice(-most);
}

function isOnlyGuard({ func, children }: Stmt): boolean {
  const returnsNothing = func.stmts.every(({ kind, values }) => kind !== 'return' || values.length === 0);
  const isAlone = func.body.filter(({ kind }) => kind !== 'return').length === 1;
  return isAlone && returnsNothing && children.every(({ kind }) => kind === 'plain');
}

function standAt(role: StandRole, { stmt, outcome }: Pick<Execution, 'stmt' | 'outcome'>): Stand {
  const hasOutcome = outcome !== undefined && (stmt.kind !== 'loop' || role === 'checks');
  return { role, file: stmt.func.file, line: stmt.line, ...(hasOutcome && { note: outcome ? 'yes' : 'no' }) };
}
