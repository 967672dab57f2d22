import { power } from '../../base/portable-math.ts';
import { languageOf } from '../../languages/readers.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { field as fieldOf } from '../record/describe-step.ts';
import { speaksMaelstrom } from '../record/maelstrom-steps.ts';
import { RESULTS } from '../source/effects.ts';
import { isOfRaft } from '../source/is-of-raft.ts';
import {
  accessOf,
  type Expr,
  exprsOf,
  type Func,
  isOperation,
  lastName,
  operandsOf,
  type Stmt,
} from '../source/syntax.ts';
import type { Criterion } from './focus.ts';
import { replierOf, senderOf, sendIn } from './messages.ts';
import { notAssigned, notDecoded } from './omissions.ts';
import { askValue, askWhyNotRun, askWhyRan, blame, examine, type Lead, ofWrite, scaled } from './question.ts';
import { resultOf } from './returns.ts';
import { isSameField, type Sources } from './sources.ts';
import { type Execution, endOf, lastOfEach, type Trace } from './trace.ts';
import { notRestored } from './variables.ts';

/** The questions with which the search for the statements behind a wrong step begins. */
export function leadsOf(sources: Sources, criterion: Criterion, trustsRaft: boolean): Lead[] {
  const { trace } = sources;
  const step = trace.run.step(criterion.event);
  if (step === undefined) return [];
  if (criterion.unassigned !== undefined)
    return [
      ...scaled(1.6, notAssigned(trace, step, criterion.unassigned, criterion)),
      ...scaled(0.8, ofVariable(sources, step, { event: step.event, variable: criterion.unassigned })),
    ];
  const named = [
    ...ofSite(trace, step, criterion),
    ...ofVariable(sources, step, criterion),
    ...ofMethod(trace, step, criterion),
    ...(criterion.missing ? ofMissing(trace, step, criterion) : ofEffect(trace, step, criterion, trustsRaft)),
    ...(criterion.isUnchecked ? ofChecks(trace, step, trustsRaft, criterion) : []),
    ...ofConcerned(trace, step, criterion),
    ...(criterion.isNondeterministic ? sourcesOfChance(sources, step) : []),
    ...(criterion.isMisdirected ? ofReceiver(trace, step) : []),
    ...(criterion.isBlocked ? ofBlocked(trace, step) : []),
  ];
  const isSilent = criterion.missing !== undefined || criterion.isBlocked || criterion.isMisdirected;
  return isSilent || named.length > 0 ? named : scaled(0.8, ofWholeStep(trace, step));
}

function ofSite(trace: Trace, step: RecordedStep, { site = -1 }: Criterion): Lead[] {
  const stmt = trace.stmtAt(site);
  if (stmt === undefined) return [];
  const since = { step, position: 0 };
  const execution = trace.lastBefore(endOf(step), [stmt], { since });
  return execution ? ofChange(trace, execution) : [askWhyNotRun(1, stmt, { since, until: endOf(step) })];
}

function ofChange({ program }: Trace, execution: Execution): Lead[] {
  const writes = program.writesOf(execution.stmt);
  return writes.length === 0
    ? examine(1, execution)
    : writes.flatMap((write) => ofWrite(execution, write, [], { control: 0.95 }));
}

/** The assignments of a variable in a step; without any, those that it has left out. */
function ofVariable(sources: Sources, step: RecordedStep, { variable }: Criterion): Lead[] {
  const { trace, state } = sources;
  const name = variable && state.packageOf(variable);
  if (variable === undefined || name === undefined) return [];
  const [since, until] = [{ step, position: 0 }, endOf(step)];
  const writes = state.writersOf(name, variable);
  const ran = trace.executionsIn(step).filter(({ stmt }) => writes.includes(stmt));
  // The path to a part of a large variable tells more than the statement that has stored the whole.
  const isPart = variable.some((segment) => segment.startsWith('[')) && variable.at(-1)?.startsWith('.') === true;
  const skipped = writes.filter((stmt) => !ran.some((each) => each.stmt === stmt));
  return [
    ...ran
      .toReversed()
      .flatMap((each, place) => scaled((isPart ? 0.5 : 1) * power(0.85, place), ofChange(trace, each))),
    ...skipped.map((stmt) => askWhyNotRun(isPart ? 0.3 : ran.length > 0 ? 0.6 : 1, stmt, { since, until })),
    ...(writes.some(({ func }) => trace.stmtsIn(step).some((stmt) => stmt?.func === func))
      ? []
      : notAssigned(trace, step, variable)),
    ...scaled(1.3, notRestored(sources, step, name, variable)),
    [isPart ? 1.3 : 0.3, { kind: 'variable', moment: until, package: name, path: variable }],
  ];
}

function funcsNamed({ program }: Trace, method: string): Func[] {
  return program.funcs.filter(({ name }) => name.toLowerCase() === method.toLowerCase());
}

function ofMethod(trace: Trace, step: RecordedStep, { method, field }: Criterion): Lead[] {
  if (method === undefined) return [];
  const funcs = funcsNamed(trace, method);
  const own = trace.executionsIn(step).filter(({ stmt }) => funcs.includes(stmt.func));
  const stmts = funcs.flatMap((func) => func.stmts);
  const last = own.at(-1) ?? trace.lastBefore(endOf(step), stmts);
  const isOver = last?.stmt.kind === 'return' || step.returns !== undefined;
  if (last !== undefined && isOver)
    return [...own.flatMap((each) => examine(0.6, each)), ...ofResult(last, method, field)];
  // It has not returned yet, or has had nothing to return.
  const called = trace.stepsOf(step.node).findLast(({ call, event }) => call && event <= step.event);
  const returns = stmts.filter(({ kind }) => kind === 'return');
  const since = { step: called ?? step, position: 0 };
  return [
    ...own.flatMap((each) => examine(0.6, each)),
    ...returns.map((stmt) => askWhyNotRun(0.9, stmt, { since, until: endOf(step) })),
  ];
}

/** The result of a method of the hand-out. */
function ofResult(execution: Execution, method: string, field: string | undefined): Lead[] {
  const place = RESULTS[method.toLowerCase()]?.indexOf(field?.toLowerCase() ?? '') ?? -1;
  const { returnsSeveral } = languageOf(execution.stmt.func.file);
  const count = Math.max(execution.stmt.values.length, execution.stmt.func.results.length, 1);
  const all = Array.from({ length: count }, (_, at) => (count > 1 ? [`#${at}`] : []));
  const paths = field === undefined ? all : returnsSeveral ? (place < 0 ? all : [[`#${place}`]]) : [[`.${field}`]];
  const values = paths.flatMap((each): Lead[] => {
    const { value, path } = resultOf(execution, each);
    return value && execution.stmt.kind === 'return' ? [askValue(0.95, execution, value, path)] : [];
  });
  return [blame(1, execution), ...values, askWhyRan(0.95, execution, { isLocal: true })];
}

function ofEffect(trace: Trace, step: RecordedStep, { effect, field, method }: Criterion, trustsRaft = false): Lead[] {
  const { run } = trace;
  if (method !== undefined || (effect === undefined && field === undefined)) return [];
  const has = (text: number | undefined) =>
    field === undefined ||
    [run.value(text), fieldOf(run.value(text), 'reply')].some((each) => fieldOf(each, field) !== undefined);
  const path = field === undefined ? [] : [`.${field}`];
  const messages = (places: readonly number[] = []) => places.flatMap((place) => run.record.messages[place] ?? []);
  const is = (wanted: Criterion['effect']) => effect === wanted || effect === undefined;
  const replies = is('reply') ? messages(step.replies) : [];
  const reply = replies.find(({ value }) => has(value));
  const request = is('send') ? messages(step.sends).find(({ args }) => has(args)) : undefined;
  if (reply !== undefined || (effect === undefined && request === undefined && replies.length > 0)) {
    const message = reply ?? replies[0]!;
    const value = fieldOf(run.value(message.value), 'reply') ?? run.value(message.value);
    const paths =
      field === undefined && typeof value === 'object' ? Object.keys(value ?? {}).map((name) => [`.${name}`]) : [path];
    const replier = replierOf(trace, message);
    // A reply without any content only confirms that the request has arrived.
    const isBlank = field === undefined && !/[1-9]|true|"[^",:]+"[,}\]]/.test(JSON.stringify(value) ?? '');
    const weight = (paths.length > 2 ? 0.7 : 1) * (isBlank ? 0.4 : 1);
    return [
      ...paths.map((each): Lead => [weight, { kind: 'message', message, side: 'reply', path: each }]),
      ...(replier ? [askWhyRan(0.9, replier, { isLocal: true })] : []),
    ];
  }
  if (request !== undefined) {
    const execution = senderOf(trace, request);
    return [
      [field === undefined ? 0.7 : 1, { kind: 'message', message: request, side: 'request', path }],
      ...(execution ? [askWhyRan(field === undefined ? 1 : 0.45, execution)] : []),
    ];
  }
  if (effect === 'return' || effect === undefined) return ofReturn(trace, step, field);
  if (effect === 'reply' || effect === 'role') return [];
  const all = trace.program.stmts.filter((stmt) => trace.program.does(stmt, effect));
  const stmts = all.filter(({ func }) => !trustsRaft || !isOfRaft(func));
  const executions = executionsOf(trace, step, stmts);
  if (executions.length > 0)
    return executions.flatMap((execution, place) => scaled(power(0.8, place), ofCall(execution, path)));
  const [since, until] = [{ step, position: 0 }, endOf(step)];
  return [
    ...stmts.map((stmt) => askWhyNotRun(0.9 / Math.sqrt(stmts.length), stmt, { since, until })),
    ...(effect === 'decode' && trustsRaft ? notDecoded(trace, step) : []),
  ];
}

/** The last `return` of the method that has returned in a step, or else the last statement of the step. */
function ofReturn(trace: Trace, step: RecordedStep, field: string | undefined): Lead[] {
  const method = step.returns?.at(-1)?.method ?? '';
  const [all, funcs] = [trace.executionsIn(step), funcsNamed(trace, method)];
  const last = all.findLast(({ stmt }) => funcs.includes(stmt.func) && stmt.kind !== 'defer') ?? all.at(-1);
  if (last === undefined) return [];
  // A program that speaks on its standard output has its answer printed by a function that prints all others, too.
  if (last.stmt.kind !== 'return' && trace.program.does(last.stmt, 'print'))
    return [...examine(0.9, last).slice(1), askWhyRan(0.9, last)];
  // In Go, such a step ends in the loop that reads the next line.
  const prints = all.filter(({ stmt }) => trace.program.does(stmt, 'print'));
  if (speaksMaelstrom(trace.run) && last.stmt.kind !== 'return' && prints.length > 0)
    return [...prints.slice(-1), ...prints.slice(0, 1)].map((each, place) =>
      askWhyRan(place === 0 ? 1.8 : 1.1, { ...each, caller: trace.callerOf(each) }),
    );
  // A method may only pass on that another one has returned.
  const inner = all
    .filter(({ stmt }) => stmt.kind === 'return' && stmt.parent !== undefined && stmt.func !== last.stmt.func)
    .slice(-2);
  return [
    ...inner.map((execution) => askWhyRan(0.6, execution, { isLocal: true })),
    ...ofResult(last, method, field),
    ...(funcs.includes(last.stmt.func) ? [] : [askWhyRan(0.9, last)]),
  ];
}

/** The last ones first, each statement once. A step may begin after the effect, as with the answer to a request for a file. */
function executionsOf(trace: Trace, step: RecordedStep, stmts: readonly Stmt[]): Execution[] {
  const inStep = trace.executionsIn(step).filter(({ stmt }) => stmts.includes(stmt));
  const isResumed = inStep.length === 0 && ['answer', 'timer', 'reply'].includes(step.told);
  const all = isResumed ? [trace.lastBefore(endOf(step), stmts) ?? []].flat() : inStep;
  return lastOfEach(all).reverse().slice(0, 4);
}

function ofCall(execution: Execution, path: readonly string[]): Lead[] {
  const { stmt } = execution;
  const sent = stmt.assignments.find(({ target }) => isOperation(target, '<-'))?.value;
  const [argument] = [...stmt.values, ...stmt.assignments.flatMap(({ value }) => value ?? [])]
    .map((each) => (each.kind === 'operation' && each.operator === 'await' ? each.operands[0] : each))
    .flatMap((each) => (each?.kind === 'call' ? each.args : []));
  const expr = sent ?? argument;
  if (path.length === 0 || expr === undefined) return [...examine(1, execution), askWhyRan(0.85, execution)];
  return [askValue(1, execution, expr, path), askWhyRan(0.6, execution)];
}

/** The statements that could have had a missing effect. */
export function missingStmts(trace: Trace, step: RecordedStep, { effect, missing }: Criterion): Stmt[] {
  const { program, run } = trace;
  const all = program.stmts.filter((stmt) => program.effectsOf(stmt).some((each) => each === effect));
  // Only Raft's sends come with examples.
  const own = effect === 'send' ? all.filter(({ func }) => isOfRaft(func) === (missing?.like !== undefined)) : all;
  const hasRun = (stmt: Stmt, steps: readonly RecordedStep[]) =>
    steps.some((each) => trace.stmtsIn(each).includes(stmt));
  const like = missing?.like?.flatMap((event) => run.step(event) ?? []);
  // An RPC that has never been sent comes from a statement that has never run.
  const alike =
    like &&
    own.filter((stmt) =>
      like.length > 0 ? hasRun(stmt, like) : !trace.hasRun(stmt.func) || !hasRun(stmt, trace.stepsOf(step.node)),
    );
  return alike?.length ? alike : own;
}

function ofMissing(trace: Trace, step: RecordedStep, criterion: Criterion): Lead[] {
  const stmts = missingStmts(trace, step, criterion);
  const first = trace.stepsOf(step.node).find(({ event }) => event > (criterion.missing?.since ?? 0)) ?? step;
  const [since, until] = [{ step: first, position: 0 }, endOf(step)];
  return stmts.map((stmt) => askWhyNotRun(1 / Math.sqrt(stmts.length), stmt, { since, until }));
}

/** The conditions of the goroutine that has got the step's message, the last ones first. */
function ofChecks(trace: Trace, step: RecordedStep, trustsRaft: boolean, { site = -1 }: Criterion): Lead[] {
  const ran = trace.executionsIn(step).filter(({ stmt }) => !trustsRaft || isOfService(trace, step, stmt));
  // A check after the wrong write could not have prevented it.
  const all = ran.slice(0, ran.findIndex(({ stmt }) => stmt === trace.stmtAt(site)) + 1 || undefined);
  const first = all.find(({ stmt }) => stmt.condition !== undefined) ?? all[0];
  const own = all.filter((each) => first !== undefined && (trustsRaft || trace.turnAt(each) === trace.turnAt(first)));
  const depthOf = ({ position }: Execution) => trace.code.ranIn(step)[position]?.depth ?? 0;
  // A silent condition shows only as a guard of what ran after it, or of its own block.
  const silent = [...new Set(own.map(({ stmt }) => stmt.func))]
    .flatMap(({ stmts }) => stmts.filter((stmt) => stmt.kind === 'if' && trace.isSilent(stmt)))
    .flatMap((stmt) => (first && trace.lastRun(endOf(step), stmt, { since: { step, position: 0 } })) ?? []);
  const conditions = [...own.filter(isCheck), ...silent].sort((a, b) => b.position - a.position);
  const top = Math.min(...conditions.map(depthOf));
  const writers = trace.writersIn(step);
  const change = own.find(({ stmt }) => writers.has(stmt));
  const checks = conditions.flatMap((each, place) =>
    examine(0.8 * power(0.93, place) * (depthOf(each) > top ? 0.75 : 1), each),
  );
  // The step's first change is the one that a check should have prevented.
  return change ? [...checks, askWhyRan(0.95, change, { isLocal: true })] : checks;
}

/** Could a condition have turned the message away? One that has only skipped some assignments could not. */
function isCheck({ stmt, outcome }: Execution): boolean {
  const turns = ({ kind, isElse }: Stmt) => isElse || kind === 'return' || kind === 'jump';
  return stmt.kind === 'if' && (outcome !== false || stmt.children.some(turns));
}

/** The comparisons of the field that the broken rule is about. */
function ofConcerned(trace: Trace, step: RecordedStep, { concerned = '.' }: Criterion): Lead[] {
  const compares = (expr: Expr) =>
    expr.kind === 'operation' && expr.operands.some((each) => isSameField(lastName(each), concerned));
  return lastOfEach(trace.executionsIn(step)).flatMap((each) =>
    exprsOf(each.stmt).some(compares) ? [blame(1.2, each)] : [],
  );
}

/** The choice of the node to which a step has sent its last request. */
function ofReceiver(trace: Trace, { sends = [] }: RecordedStep): Lead[] {
  const message = trace.run.record.messages[sends.at(-1) ?? -1];
  const execution = message && senderOf(trace, message);
  const callee = execution && sendIn(trace, execution.stmt)?.callee;
  return execution && callee?.kind === 'field' ? [askValue(1.5, execution, callee.of)] : [];
}

/** Overlapping calls take turns in the step of the last one. The call that gets furthest there represents all. */
function furthestOfOverlap(trace: Trace, step: RecordedStep): Execution | undefined {
  const calls = simultaneousCalls(trace.run, step).map((each) => trace.executionsIn(each));
  const all = calls[0]?.length === 0 ? (calls.at(-1) ?? []) : [];
  return all
    .filter(({ stmt }) => stmt.func === all[0]?.stmt.func)
    .sort((a, b) => a.stmt.at - b.stmt.at)
    .at(-1);
}

/** The statement up to which a call or a handler has got in its first step, and the way there in its function. */
function ofBlocked(trace: Trace, step: RecordedStep): Lead[] {
  const first = furthestOfOverlap(trace, step) ?? trace.executionsIn(step)[0];
  const execution = first && trace.lastOfGoroutine(first, endOf(first.step));
  return execution ? [...examine(1, execution), askWhyRan(1, execution, { isLocal: true })] : [];
}

/** Without a focus: what a step has changed, answered and decided. A service's step often begins in Raft, which is not in question then. */
function ofWholeStep(trace: Trace, step: RecordedStep): Lead[] {
  const all = trace.executionsIn(step);
  const isService = all.some(({ stmt }) => !isOfRaft(stmt.func));
  const own = all.filter(({ stmt }) => !isService || isOfService(trace, step, stmt));
  const writers = trace.writersIn(step);
  const isChange = ({ stmt }: Execution) =>
    writers.has(stmt) && stmt.assignments.some(({ target }) => accessOf(target).path.length > 0);
  const leadsOfOne = (each: Execution) => {
    if (isChange(each)) return scaled(0.8, ofChange(trace, each));
    if (each.stmt.condition && each.stmt.kind !== 'loop') return examine(0.55, each);
    return each.stmt.kind === 'return' ? [blame(0.3, each)] : [];
  };
  const isOwnReply = !isService || step.applies !== undefined || all.every(({ stmt }) => !isOfRaft(stmt.func));
  return [
    ...lastOfEach(own).flatMap(leadsOfOne),
    ...(step.replies && isOwnReply ? ofEffect(trace, step, { event: step.event, effect: 'reply' }) : []),
    ...(step.returns ? ofReturn(trace, step, undefined) : []),
  ];
}

/** A service asks after each entry whether its log is too long, which has no part in the entry's result unless it is. */
function isOfService({ program }: Trace, { persists }: RecordedStep, stmt: Stmt): boolean {
  if (persists?.some(({ snapshot }) => snapshot !== undefined)) return !isOfRaft(stmt.func);
  const measures = (each: Stmt) => program.does(each, 'measure');
  const called = program.calledBy(stmt);
  return (
    !isOfRaft(stmt.func) && !measures(stmt) && !called.some(({ body }) => body.length === 1 && body.some(measures))
  );
}

/** The statements of a service's step whose result differs between replicas: random numbers, and in Go loops over a map. */
function sourcesOfChance(sources: Sources, step: RecordedStep): Lead[] {
  const { trace } = sources;
  const own = trace.executionsIn(step).filter(({ stmt }) => !isOfRaft(stmt.func));
  return lastOfEach(own).flatMap((execution) => {
    const { stmt } = execution;
    if (trace.program.does(stmt, 'chance')) return [blame(1.5, execution, 'is random')];
    const [over] = exprsOf(stmt).flatMap((expr) => (isOperation(expr, 'range', 'keys') ? operandsOf(expr) : []));
    return over !== undefined && languageOf(stmt.func.file).hasRandomMapOrder ? [blame(1, execution)] : [];
  });
}

/** The calls of one method that a node gets at the moment of this one. If they overlap, all begin in the step of the last. */
function simultaneousCalls(run: RecordedRun, { node, atMs, call }: RecordedStep): RecordedStep[] {
  if (call === undefined) return [];
  return run.record.steps.filter(
    (each) => each.atMs === atMs && each.node === node && each.call?.method === call.method,
  );
}
