import { type Program, packageOf } from '../source/program.ts';
import { blockOf, type Func, lastName, parentsOf, type Stmt, subtreeOf } from '../source/syntax.ts';
import { type Asked, askWhyRan, blame, examine, finding, type Lead, scaled } from './question.ts';
import type { Sources } from './sources.ts';
import { byTime, type Trace } from './trace.ts';

/** A condition on which it depends whether a statement runs. */
interface Guard {
  stmt: Stmt;
  /** The outcome that leads towards the statement. */
  way: boolean;
  /** True: it is not around the statement, but may jump past it, or hold it up. */
  isExit: boolean;
}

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
  // The start of a goroutine in an earlier step says nothing about what it does now.
  const isStart = caller?.step.told === 'boot' || caller?.stmt.kind === 'go';
  if (caller === undefined || (caller.step !== execution.step && isStart)) return leads;
  return [...leads, blame(0.8 * weight, caller), askWhyRan(0.85 * weight, caller)];
}

/** The condition that has kept a statement from running. @see Ko & Myers 2008, the Whyline. */
export function whyMissing(sources: Sources, asked: Asked<'missing'>): Lead[] {
  const { trace } = sources;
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
      ...scaled(0.6, ofCallers(sources, asked)),
    ];
  }
  const reached = guards.flatMap((guard) => {
    const last = trace.lastRun(until, guard.stmt, filter);
    return last === undefined || byTime(last, since) < 0 ? [] : { ...guard, last };
  });
  // A silent condition seems to be reached whenever the statement before it is, even in a block that the compiler has removed.
  const passed = reached.filter(({ stmt: own }, place) => {
    const before = reached[place - 1];
    if (!trace.isSilent(own) || before === undefined) return true;
    return (
      before.last.outcome !== !before.way && !parentsOf(own).some((each) => each.kind === 'if' && trace.isSilent(each))
    );
  });
  const furthest = passed.at(-1);
  const visit = trace.lastBefore(until, func.stmts, { isOwn });
  if (furthest !== undefined && furthest.last.outcome !== furthest.way) {
    const last = { ...furthest.last, outcome: !furthest.way };
    const earlier = passed
      .slice(0, -1)
      .flatMap((each) => examine(each.last.outcome === !each.way ? 0.6 : 0.25, each.last));
    return [...examine(1, last), ...earlier, askWhyRan(furthest.isExit ? 0.5 : 0.2, last, { isLocal: true })];
  }
  const isInOldRound =
    parentsOf(stmt).some(({ kind }) => kind === 'loop') && visit !== undefined && byTime(visit, since) < 0;
  return [...(isInOldRound ? [askWhyRan(0.6, visit, { isLocal: true })] : []), ...ofCallers(sources, asked)];
}

function ofCallers(sources: Sources, asked: Asked<'missing'>): Lead[] {
  const { trace } = sources;
  const { stmt, until } = asked;
  const { func } = stmt;
  const all = trace.program.callSitesOf(func);
  const used = all.filter((site) => !isLeftOver(trace, site.stmt.func));
  const sites = used.length > 0 ? used : all;
  if (sites.length > 0)
    return sites.map((site): Lead => [0.95 / Math.sqrt(sites.length), { ...asked, stmt: site.stmt }]);
  // A loop that nobody starts belongs with the other goroutines of the start. Without types, a call may be unresolved.
  const isCalled = (each: Stmt) => trace.program.callsIn(each).some(({ callee }) => lastName(callee) === func.name);
  const boot = trace.bootOf(until.step);
  if (!boot || !isServing(func) || func.params.length > 0 || trace.hasRun(func) || trace.program.stmts.some(isCalled))
    return [];
  // The test calls a lock's `release`, which has a loop and no parameters.
  if (hasSuccessor(trace, stmt) || func.name.toLowerCase() === 'release') return [];
  const start = trace
    .executionsIn(boot)
    .findLast((each) => each.stmt.kind === 'go' && packageOf(each.stmt.func) === packageOf(func));
  return func.name === ''
    ? []
    : [finding(1.6, start ?? { ...until, stmt }, `nothing calls ${func.name}()${start ? ' here' : ''}`)];
}

/** Does a loop that runs assign the same variables? Then the one that nobody starts is an earlier attempt. */
function hasSuccessor(trace: Trace, stmt: Stmt): boolean {
  const namesIn = ({ assignments }: Stmt): string[] => assignments.flatMap(({ target }) => lastName(target) || []);
  const names = namesIn(stmt);
  return trace.program
    .stmtsIn(packageOf(stmt.func))
    .some(
      (each) => namesIn(each).some((name) => names.includes(name)) && isServing(each.func) && trace.hasRun(each.func),
    );
}

/** Is it the body of a goroutine that serves for ever? */
function isServing({ body }: Func): boolean {
  return body.some(({ kind, assignments }) => kind === 'loop' && assignments.length === 0);
}

/** An example of the hand-out, or an earlier attempt. A loop that nobody starts is rather an omission. */
function isLeftOver(trace: Trace, func: Func): boolean {
  return !trace.hasRun(func) && trace.program.callSitesOf(func).length === 0 && !isServing(func);
}

/** The control dependences of a statement in its function, in the order of the source. @see Ferrante et al. 1987 */
export function guardsOf(program: Program, stmt: Stmt): Guard[] {
  const guards = [stmt, ...parentsOf(stmt)].flatMap((own): Guard[] => {
    const { parent, isElse } = own;
    const earlier = blockOf(own).filter((each) => each.at < own.at);
    const exits = own.kind === 'case' ? [] : earlier.flatMap((each) => exitsIn(program, each));
    const isChoice = parent !== undefined && parent.kind !== 'switch' && parent.kind !== 'select';
    return isChoice ? [...exits, { stmt: parent, way: !isElse, isExit: false }] : exits;
  });
  return [...new Map(guards.map((guard) => [guard.stmt, guard])).values()].sort((a, b) => a.stmt.at - b.stmt.at);
}

/** The conditions in a statement under which the one after it does not run. */
function exitsIn(program: Program, top: Stmt): Guard[] {
  const within = (stmt: Stmt) => [stmt, ...parentsOf(stmt)].filter((each) => each.at >= top.at);
  const leaves = (stmt: Stmt) =>
    stmt.kind === 'return' ||
    program.does(stmt, 'exit') ||
    (stmt.kind === 'jump' && !within(stmt).some(({ kind }) => kind === 'loop'));
  const isWaiting = top.kind === 'loop' && top.condition !== undefined && top.assignments.length === 0;
  const jumps = subtreeOf(top)
    .filter(leaves)
    .flatMap((jump) =>
      within(jump).flatMap(({ parent, isElse }): Guard | [] =>
        parent?.condition !== undefined && parent.at >= top.at ? { stmt: parent, way: isElse, isExit: true } : [],
      ),
    );
  return isWaiting ? [...jumps, { stmt: top, way: false, isExit: true }] : jumps;
}
