import { packageOf } from '../source/program.ts';
import {
  accessOf,
  type Expr,
  exprsOf,
  isOperation,
  lastName,
  operandsOf,
  parentsOf,
  type Stmt,
} from '../source/syntax.ts';
import { sendsOn } from './channels.ts';
import { whyLocked } from './locks.ts';
import { type Asked, blame, examine, type Lead } from './question.ts';
import type { Sources } from './sources.ts';
import { byTime, type Execution, type Moment, type Trace } from './trace.ts';

/** The variables of a condition are looked for in so many levels of calls. */
const CALLS_MAX = 2;

/** Is an execution the last one of its turn, apart from its calls, and can it block? */
export function isBlocked(trace: Trace, execution: Execution): boolean {
  const { stmt } = trace.lastOfGoroutine(execution, execution);
  const blocks = trace.program.effectsOf(stmt).some((each) => ['wait', 'lock', 'sleep'].includes(each));
  return blocks && !trace.goesOn(execution);
}

/** The reasons why nothing has ended a wait. */
export function whyWaiting(sources: Sources, { execution: begin, until }: Asked<'wait'>): Lead[] {
  const { trace } = sources;
  const execution = trace.lastOfGoroutine(begin, until);
  const { stmt } = execution;
  const own = stmt.kind === 'select' ? stmt.children : stmt.parent?.kind === 'select' ? stmt.parent.children : [stmt];
  const effects = own.flatMap((each) => trace.program.effectsOf(each));
  if (effects.includes('lock')) return whyLocked(trace, execution);
  const loop = parentsOf(stmt).find(({ kind }) => kind === 'loop');
  const missing = (weight: number, stmts: readonly Stmt[], isOwn: boolean) =>
    stmts.map(
      (each): Lead => [
        weight / Math.sqrt(stmts.length),
        {
          kind: 'missing',
          stmt: each,
          since: begin,
          until: isOwn ? { ...execution, position: execution.position + 0.5 } : until,
          isOwn,
        },
      ],
    );
  const isSend = own.some(({ assignments }) => assignments.some(({ target }) => isOperation(target, '<-')));
  const exits = stmt.func.stmts.filter(
    (each) => ['return', 'jump'].includes(each.kind) && loop && parentsOf(each).includes(loop),
  );
  const isPolling = execution.step !== begin.step;
  return [
    ...examine(isSend ? 0.9 : effects.includes('sleep') && !isPolling ? 0.8 : 0.4, execution),
    [0.5, { kind: 'reach', execution }],
    ...(effects.includes('wait') ? missing(0.9, partnersOf(trace, stmt, own, isSend), false) : []),
    ...missing(isPolling ? 1.2 : 0.7, exits, true),
    ...(loop?.condition && loop.assignments.length === 0
      ? ofCondition(sources, { ...until, stmt: loop }, execution, loop.condition)
      : []),
  ];
}

/** The other ends of the channels of a wait, or else whatever wakes a goroutine. */
function partnersOf(trace: Trace, stmt: Stmt, cases: readonly Stmt[], isSend: boolean): Stmt[] {
  const { program } = trace;
  const near = program.stmtsIn(packageOf(stmt.func)).filter((each) => !cases.includes(each));
  const channelsOf = (each: Stmt) =>
    exprsOf(each).flatMap((expr) => (isOperation(expr, '<-', 'keys') ? operandsOf(expr) : []));
  const channels = cases.flatMap(channelsOf).filter(({ kind }) => kind !== 'call');
  if (isSend)
    return near.filter((each) =>
      channelsOf(each).some((one) => channels.some((other) => lastName(one) === lastName(other))),
    );
  if (channels.length > 0) return [...new Set(channels.flatMap((each) => sendsOn(program, stmt, each)))];
  return near.filter(
    (each) =>
      each.assignments.length === 0 && program.effectsOf(each).some((one) => one === 'wake' || one === 'callback'),
  );
}

/** The condition of a loop around a wait, as it is in the end. If its variables have changed since, a wake-up may be missing. */
function ofCondition(sources: Sources, end: Execution, wait: Execution, condition: Expr): Lead[] {
  const { trace } = sources;
  const checked = trace.lastBefore(wait, [end.stmt], { isOwn: true });
  const write = trace.program.effectsOf(wait.stmt).includes('wait')
    ? lastChangeOf(sources, [end.stmt], end)
    : undefined;
  const note = `nothing then wakes the goroutine that waits in line ${wait.stmt.line}`;
  return [
    ...(write && byTime(write, wait) > 0 ? [blame(1.6, write, note)] : []),
    [0.8, { kind: 'value', execution: end, expr: condition, path: [] }],
    ...(checked ? [blame(0.7, checked)] : []),
  ];
}

/** The last execution that has changed a variable which some statements read, also in the functions that they call. */
function lastChangeOf({ trace, state }: Sources, stmts: readonly Stmt[], until: Moment): Execution | undefined {
  const { program } = trace;
  const readers = new Set(stmts);
  for (let calls = 0; calls < CALLS_MAX; calls++)
    for (const stmt of [...readers])
      for (const each of program
        .callsIn(stmt)
        .flatMap((call) => program.calleesOf(stmt, call))
        .flatMap((func) => func.stmts))
        readers.add(each);
  const writes = [...readers].flatMap((stmt) =>
    exprsOf(stmt).flatMap((expr) => {
      const { base, path } = accessOf(expr);
      const owner =
        path.length === 1 && state.isBase(stmt, base) && state.ownerOf(until.step.node, stmt, base, path[0]!);
      return (owner && state.writerOf(until, [...owner, ...path])) || [];
    }),
  );
  return writes
    .filter(({ stmt, step }) => !readers.has(stmt) && step.told !== 'boot')
    .sort(byTime)
    .at(-1);
}
