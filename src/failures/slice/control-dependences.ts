import { guardsOf } from '../source/guards.ts';
import { packageOf } from '../source/program.ts';
import { type Expr, exprsOf, isOperation, lastName, operandsOf, parentsOf, type Stmt } from '../source/syntax.ts';
import { sendsOn } from './data-dependences.ts';
import { evaluate } from './evaluate.ts';
import { blame, examine, type Lead, type Question, scaled } from './question.ts';
import type { Sources } from './sources.ts';
import { byTime, type Execution, type Moment, type Trace } from './trace.ts';

type Asked<Kind> = Extract<Question, { kind: Kind }>;

/** The conditions that have let a statement run, the nearest first, and the call of its function. */
export function whyReached({ trace }: Sources, { execution, isLocal }: Asked<'reach'>): Lead[] {
  const guards = guardsOf(trace.program, execution.stmt).reverse();
  let weight = 1;
  const leads = guards.flatMap(({ stmt, way, isExit }) => {
    const last = trace.lastRun(execution, stmt, { isOwn: true });
    if (last === undefined || (stmt.condition === undefined && stmt.kind !== 'case')) return [];
    const share = weight * (isExit ? 0.75 : 1) * (stmt.kind === 'loop' ? 0.6 : 1);
    weight *= isExit ? 0.92 : 0.75;
    // The statement has run, so the conditions around it went its way.
    return examine(share, { ...last, outcome: isExit ? last.outcome : way, caller: execution.caller }, execution);
  });
  const caller = isLocal ? undefined : trace.callerOf(execution)?.execution;
  // The start of a goroutine that serves for ever says nothing about one of its rounds.
  if (caller === undefined || (caller.step.told === 'boot' && caller.step !== execution.step)) return leads;
  return [...leads, blame(0.8 * weight, caller), [0.85 * weight, { kind: 'reach', execution: caller }]];
}

/** The condition or the wait that has kept a statement from running. @see Ko & Myers 2008, the Whyline. */
export function whyMissing({ trace }: Sources, asked: Asked<'missing'>): Lead[] {
  const { stmt, since, until, isOwn = false } = asked;
  const { func } = stmt;
  const guards = guardsOf(trace.program, stmt).filter(
    (each) => each.stmt.condition !== undefined || each.stmt.kind === 'case',
  );
  const filter = { since, isOwn };
  const ran = trace.isSilent(stmt) ? undefined : trace.lastBefore(until, [stmt], filter);
  if (ran !== undefined) {
    // It has run for another peer, or for another request.
    const turned = guards.flatMap(
      ({ stmt: guard, way }) => trace.lastRun(until, guard, { ...filter, outcome: !way }) ?? [],
    );
    return [
      ...turned.flatMap((each) => examine(0.6, each)),
      ...examine(0.4, ran),
      ...scaled(0.6, ofCallers(trace, asked)),
    ];
  }
  const reached = guards.flatMap((guard) => {
    const last = trace.lastRun(until, guard.stmt, filter);
    return last === undefined || byTime(last, since) < 0 ? [] : { ...guard, last };
  });
  // A silent condition seems to be reached whenever the statement before it is.
  const passed = reached.filter(({ stmt: own }, place) => {
    const before = reached[place - 1];
    return !trace.isSilent(own) || before === undefined || before.last.outcome !== !before.way;
  });
  const furthest = passed.at(-1);
  const visit = trace.lastBefore(until, func.stmts, { isOwn });
  const waits =
    visit && !isOwn && isBlocked(trace, visit) ? [[0.9, { kind: 'wait', execution: visit, until }] as const] : [];
  if (furthest !== undefined && furthest.last.outcome !== furthest.way) {
    const last = { ...furthest.last, outcome: !furthest.way };
    const earlier = passed
      .slice(0, -1)
      .flatMap((each) => examine(each.last.outcome === !each.way ? 0.6 : 0.25, each.last));
    return [
      ...examine(1, last),
      ...earlier,
      ...scaled(0.7, waits),
      [furthest.isExit ? 0.5 : 0.2, { kind: 'reach', execution: last, isLocal: true }],
    ];
  }
  if (waits.length > 0) return waits;
  const isServing =
    parentsOf(stmt).some(({ kind }) => kind === 'loop') && visit !== undefined && byTime(visit, since) < 0;
  return [
    ...(isServing ? [[0.6, { kind: 'reach', execution: visit, isLocal: true }] as const] : []),
    ...ofCallers(trace, asked),
  ];
}

function ofCallers(trace: Trace, asked: Asked<'missing'>): Lead[] {
  const { stmt, until } = asked;
  const { func } = stmt;
  const sites = trace.program.callSitesOf(func);
  if (sites.length > 0)
    return sites.map((site): Lead => [0.95 / Math.sqrt(sites.length), { ...asked, stmt: site.stmt }]);
  const isExported = func.file.endsWith('.go')
    ? /^[A-Z]/.test(func.name) && func.params.length === 2
    : func.outer !== undefined;
  if (trace.hasRun(func) || isExported || func.name === '') return [];
  // The function should have been called where its conditions have come to hold.
  const idle = { step: until.step, position: until.position, stmt };
  const conditions = guardsOf(trace.program, stmt).flatMap((guard) => guard.stmt.condition ?? []);
  return [
    blame(0.9, idle, `nothing calls ${func.name}()`),
    ...conditions.map((expr): Lead => [0.8, { kind: 'value', execution: idle, expr, path: [] }]),
  ];
}

/** Is an execution the last one of its turn, apart from its calls, and can it block? */
function isBlocked(trace: Trace, execution: Execution): boolean {
  const last = trace.lastOfGoroutine(execution, execution);
  const effects = trace.program.effectsOf(last.stmt);
  const isWithin = trace.after(execution).position > trace.endOfTurn(execution).position;
  return isWithin && last.stmt.kind !== 'return' && effects.some((each) => ['wait', 'lock', 'sleep'].includes(each));
}

/** The reasons why nothing has ended a wait. */
export function whyWaiting(sources: Sources, { execution: begin, until }: Asked<'wait'>): Lead[] {
  const { trace } = sources;
  const { program } = trace;
  const execution = trace.lastOfGoroutine(begin, until);
  const { stmt } = execution;
  const own = stmt.kind === 'select' ? stmt.children : stmt.parent?.kind === 'select' ? stmt.parent.children : [stmt];
  const effects = own.flatMap((each) => program.effectsOf(each));
  if (effects.includes('lock')) return [blame(0.4, execution), ...ofHolder(trace, execution)];
  const loop = parentsOf(stmt).find(({ kind }) => kind === 'loop');
  const missing = (weight: number, stmts: readonly Stmt[]) =>
    stmts.map((each): Lead => [weight / Math.sqrt(stmts.length), { kind: 'missing', stmt: each, since: begin, until }]);
  const near = program.stmtsIn(packageOf(stmt.func)).filter((each) => !own.includes(each));
  const channels = own.flatMap((each) =>
    exprsOf(each).flatMap((expr) => (isOperation(expr, '<-', 'keys') ? operandsOf(expr) : [])),
  );
  const isSend = own.some(({ assignments }) => assignments.some(({ target }) => isOperation(target, '<-')));
  const isReceive = (each: Stmt) =>
    program.effectsOf(each).includes('wait') && exprsOf(each).some((expr) => channels.some((one) => isSame(one, expr)));
  const wakers = near.filter((each) =>
    program.effectsOf(each).some((effect) => effect === 'wake' || effect === 'callback'),
  );
  const partners = isSend
    ? near.filter(isReceive)
    : channels.length > 0
      ? channels.flatMap((each) => (each.kind === 'call' ? [] : sendsOn(trace, stmt, each)))
      : wakers.filter(({ assignments }) => effects.includes('wait') && assignments.length === 0);
  const leaves =
    loop === undefined
      ? []
      : stmt.func.stmts.filter((each) => ['return', 'jump'].includes(each.kind) && parentsOf(each).includes(loop));
  return [
    ...examine(isSend || effects.includes('sleep') ? 0.8 : 0.4, execution),
    [0.5, { kind: 'reach', execution }],
    ...missing(0.9, [...new Set(partners)]),
    ...missing(0.7, leaves),
    ...(loop?.condition ? ofCondition(sources, { ...until, stmt: loop }, execution, loop.condition) : []),
  ];
}

function isSame(a: Expr, b: Expr): boolean {
  return lastName(a) !== '' && lastName(a) === lastName(b);
}

/** The condition of a loop around a wait, as it is in the end. If it no longer holds, a wake-up is missing. */
function ofCondition(sources: Sources, end: Execution, wait: Execution, condition: Expr): Lead[] {
  const { trace, state } = sources;
  const checked = trace.lastBefore(wait, [end.stmt], { isOwn: true });
  const leads: Lead[] = [
    [0.8, { kind: 'value', execution: end, expr: condition, path: [] }],
    ...(checked ? [blame(0.7, checked)] : []),
  ];
  if (evaluate(sources, end, condition)?.plain !== false) return leads;
  const writers = exprsOf(end.stmt).flatMap((expr) => {
    const [source] =
      expr.kind === 'field' && expr.of.kind === 'name' ? sources.of(end, expr.of, [`.${expr.name}`]) : [];
    const { event, site = -1 } = (source?.kind === 'state' && state.at(end, source.path)?.variable.writer) || {};
    const [step, stmt] = [trace.run.step(event), trace.stmtOf(trace.code.statementAt(site))];
    const write = step && stmt && trace.lastBefore({ step, position: Number.MAX_SAFE_INTEGER }, [stmt]);
    return write && byTime(write, wait) > 0
      ? [blame(1.6, write, `nothing then wakes the goroutine that waits in line ${wait.stmt.line}`)]
      : [];
  });
  return [...writers, ...leads];
}

/** The way that the goroutine has taken which holds a lock: the last one that has locked it and gone on. */
function ofHolder(trace: Trace, waiter: Execution): Lead[] {
  const { program } = trace;
  const locks = program.stmts.filter(
    (each) => program.effectsOf(each).includes('lock') && packageOf(each.func) === packageOf(waiter.stmt.func),
  );
  for (let last = trace.lastBefore(waiter, locks), tries = 0; last !== undefined && tries < 200; tries++) {
    if (trace.after(last).position < trace.endOfTurn(last).position) return whyHeld(trace, last, waiter);
    last = trace.lastBefore(last, locks);
  }
  return [];
}

/** The statement at which a goroutine should have unlocked at the latest: its first wait, or its way out of the function or the round. */
export function whyHeld(trace: Trace, lock: Execution, until: Moment): Lead[] {
  const { program } = trace;
  const end = trace.endOfTurn(lock).position;
  const way = trace
    .executionsIn(lock.step)
    .filter(({ position, stmt }) => position > lock.position && position < end && stmt.func === lock.stmt.func);
  const round = way.findIndex(({ stmt }) => stmt.at <= lock.stmt.at);
  const own = round < 0 ? way : way.slice(0, round);
  const unlocks = lock.stmt.func.stmts.filter(
    (each) => each.at > lock.stmt.at && program.effectsOf(each).includes('unlock'),
  );
  const note = `still holds the lock of line ${lock.stmt.line}`;
  return [
    ...own
      .slice(-3)
      .reverse()
      .map((each, place) => blame(0.9 * 0.6 ** place, each, place === 0 ? note : undefined)),
    blame(0.75, lock, 'takes the lock'),
    ...unlocks.map(
      (stmt): Lead => [
        0.4,
        { kind: 'missing', stmt, since: lock, until: { ...until, ...trace.endOfTurn(lock) }, isOwn: true },
      ],
    ),
  ];
}
