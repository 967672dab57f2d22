import { groupsOf } from '../../base/group-by.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { KeyEvent } from '../obligations/key-event.ts';
import { stepsOf } from '../obligations/obligation.ts';
import { changeOf } from '../obligations/raft/suspicions.ts';
import { savingOf } from '../obligations/services/restored-state.ts';
import { nameOf, operationIn } from '../record/describe-step.ts';
import { speaksMaelstrom } from '../record/maelstrom-steps.ts';
import { guardsOf } from '../slice/control-dependences.ts';
import { isSameField, type Sources, valueGiven } from '../slice/sources.ts';
import { byTime, type Execution, endOf, lastOfEach, type Trace } from '../slice/trace.ts';
import { actsForCaller } from '../source/acts-for-caller.ts';
import { isOfRaft } from '../source/is-of-raft.ts';
import { packageOf } from '../source/program.ts';
import {
  type Call,
  type Expr,
  exprsOf,
  type Func,
  inputsOf,
  isOperation,
  lastName,
  operandsOf,
  partsOf,
  receiverOf,
  type Stmt,
} from '../source/syntax.ts';

/** A line of a file in the submission. With `function`, it means the whole function that begins there. */
export interface StepPlace {
  file: string;
  line: number;
  function?: string;
}

/** A statement is followed to its caller at most this many times. */
const CALLS_MAX = 4;
/** A function with more statements is no mere setter or wrapper. */
const HELPER_STMTS_MAX = 6;

/** The rules that a written value breaks. Under the others the write is right, and something is missing beside it. */
const OF_VALUES: readonly KeyEvent['rule'][] = [
  'term-grows',
  'one-vote',
  'match-sent',
  'match-snapshot',
  'count-replicas',
  'more-than-half',
  'own-term',
  'follower-commit',
  'truncate-on-conflict',
  'leader-append-only',
  'trim-at-index',
];

/**
 * The place of a step that is proved wrong: the statement that has made its wrong value, or else the function that has
 * handled it. A step that only shows that something is missing has none, because any function may have been meant to do that.
 */
export function placeOfStep(sources: Sources, wrong: KeyEvent): StepPlace | undefined {
  const { trace } = sources;
  const place = innermostPlace(sources, wrong);
  const func = place && trace.program.funcAt(place);
  if (func === undefined || !actsForCaller(func)) return place;
  const step = trace.run.step(wrong.handledIn ?? wrong.event);
  const execution = step && trace.lastBefore(endOf(step), func.stmts);
  const caller = execution && deciderOf(trace, execution).stmt.func;
  return caller && actsForCaller(caller) ? undefined : whole(caller);
}

function innermostPlace({ trace, state }: Sources, wrong: KeyEvent): StepPlace | undefined {
  const { variable, effect, field, method, handledIn = wrong.event } = wrong;
  // A standalone program's wrong answer may come from any earlier step.
  const step = handledIn === null || speaksMaelstrom(trace.run) ? undefined : trace.run.step(handledIn);
  if (step === undefined || wrong.missing || (wrong.isOmission && !wrong.isBlocked)) return undefined;
  const all = trace.executionsIn(step).filter(({ stmt }) => !stmt.func.isTopLevel);
  const ofLayer = all.filter(({ stmt }) => isOfRaft(stmt.func) === (wrong.isOfRaft ?? false));
  const ran = ofLayer.length > 0 ? ofLayer : all;
  const does = (wanted: KeyEvent['effect']) => (stmt: Stmt) =>
    trace.program.effectsOf(stmt).some((each) => each === wanted);
  const last = (holds: (stmt: Stmt) => boolean) => ran.findLast(({ stmt }) => holds(stmt));
  const around = (execution: Execution | undefined) => whole(execution && deciderOf(trace, execution).stmt.func);
  const isDelegated = (stmts: readonly Stmt[], about?: string) =>
    all.some((each) => stmts.includes(each.stmt) && asksPredicate(trace, each, about));
  const handler = () => {
    const func = handlerIn(trace, ran, wrong);
    return func && wrong.isUnchecked && isDelegated(func.stmts, variable?.at(-1)?.slice(1)) ? undefined : whole(func);
  };
  if (wrong.isOfHandler) return whole(handlerIn(trace, all, wrong));
  if (wrong.isBlocked || handledIn !== wrong.event) {
    const waiter = all.findLast(({ stmt }) => !isOfRaft(stmt.func) && (does('wait')(stmt) || does('propose')(stmt)));
    // A function that only registers a request leaves it to others to end the wait.
    if (waiter && !waiter.stmt.func.stmts.some(does('wait'))) return undefined;
    return whole(waiter?.stmt.func) ?? (wrong.isBlocked ? undefined : handler());
  }
  // A configuration is computed before it is stored, and a function with one loop only moves what others have chosen.
  const part = variable?.at(-2)?.startsWith('[') && !wrong.isOfRaft ? variable.at(-1)?.slice(1) : undefined;
  const { func: setter } =
    last(({ assignments }) => assignments.some(({ target }) => target.kind === 'index' && lastName(target.of) === part))
      ?.stmt ?? {};
  if (effect === undefined && (part !== undefined || wrong.isNondeterministic))
    return setter?.stmts.filter(({ kind }) => kind === 'loop')[1] && whole(setter);
  if (effect === 'decode' && wrong.rule === 'restore-snapshot') {
    // A decoder may have been given a wrong snapshot. The reader is to blame only if it does not decode what was encoded.
    const saving = savingOf(trace.run, step);
    const isEncoded =
      saving && trace.executionsIn(saving).some(({ stmt }) => !isOfRaft(stmt.func) && does('encode')(stmt));
    if (last(does('decode')) || !isEncoded) return undefined;
  }
  if (effect === 'decode') return whole((last(does('decode')) ?? last(does('load')))?.stmt.func);
  // A service's state may have been spoiled when it was restored.
  const isRestored = stepsOf(trace.run, step.node, 0, step.event).some(
    ({ isRestart, installs }) => isRestart || installs,
  );
  if (isRestored && wrong.isUnchecked && !isOfRaft(ran[0]?.stmt.func)) return undefined;
  const writer = trace.code.statementAt(wrong.site ?? changeOf(trace.run, step.event, variable)?.[2] ?? -1);
  const write = all.findLast(({ stmt }) => stmt === trace.stmtOf(writer));
  if (write !== undefined) {
    // An assignment that is missing belongs beside the others, also in a helper.
    if (wrong.unassigned || wrong.rule === 'step-down') return whole(write.stmt.func);
    const { stmt } = deciderOf(trace, write);
    if (isDelegated(guardsOf(trace.program, stmt).map((guard) => guard.stmt))) return undefined;
    if (OF_VALUES.includes(wrong.rule)) return lineOf(stmt);
    // A statement that is missing may belong in a helper as well as in its only caller.
    const callees =
      stmt === write.stmt || variable
        ? []
        : trace.program.callsIn(stmt).flatMap((call) => trace.program.calleesOf(stmt, call));
    return callees.some((each) => trace.program.callSitesOf(each).length === 1) ? undefined : whole(stmt.func);
  }
  if (method !== undefined) return whole(last(({ func }) => isSameField(func.name, method))?.stmt.func);
  if (variable !== undefined) {
    const writes = state.writesTo(state.packageOf(variable) ?? '', variable.slice(1));
    return around(last(({ func }) => writes.some(({ stmt }) => stmt.func === func))) ?? handler();
  }
  if (field !== undefined && (effect === undefined ? !step.replies : effect !== 'reply' && effect !== 'role'))
    return fillerOf(trace, step, field, ran[0]?.stmt.func);
  if (effect === undefined || wrong.isUnchecked || ['reply', 'return', 'role', 'clock', 'put'].includes(effect))
    return handler();
  // A step may begin after its effect, as with the answer to a request for a file.
  const act = last(does(effect)) ?? trace.lastBefore(endOf(step), trace.program.stmts.filter(does(effect)));
  return effect === 'remove' && act ? lineOf(deciderOf(trace, act).stmt) : around(act);
}

/** The function that has computed a field of a message: the one that has filled it, or the getter that this has asked. */
function fillerOf(trace: Trace, step: RecordedStep, field: string, near: Func | undefined): StepPlace | undefined {
  const { program, run } = trace;
  const fillers = near === undefined ? [] : program.stmtsIn(packageOf(near)).filter((each) => valueGiven(each, field));
  if (fillers.length === 0) {
    // A field that is never set belongs with the others of its message.
    const names = Object.keys(run.value(run.record.messages[step.sends?.[0] ?? -1]?.args) ?? {});
    const fills = ({ stmts }: Func) => names.filter((name) => stmts.some((each) => valueGiven(each, name))).length > 1;
    return whole(trace.executionsIn(step).findLast(({ stmt }) => fills(stmt.func))?.stmt.func);
  }
  const runs = fillers.flatMap((each) => trace.lastRun(endOf(step), each) ?? []);
  const { stmt } = runs.sort(byTime).at(-1) ?? {};
  const value = stmt && valueGiven(stmt, field);
  if (stmt === undefined || value === undefined) return undefined;
  const [getter] = value.kind === 'call' && value.args.length === 0 ? program.calleesOf(stmt, value) : [];
  return whole(getter ?? stmt.func);
}

/**
 * Has a condition left its decision to another function, as in `if (mayCommit(index))`? Then the run does not show which of
 * the two is wrong. A getter such as `killed()` decides nothing, and a call that sends or changes something is an action.
 *
 * @param about the variable that had to be checked, if that is known. A function that never reads it checks something else.
 */
function asksPredicate(trace: Trace, execution: Execution, about?: string): boolean {
  const { stmt, step, position } = execution;
  const callsIn = (expr: Expr): Call[] =>
    isOperation(expr, '!', '&&', '||')
      ? operandsOf(expr).flatMap(callsIn)
      : expr.kind === 'call' && expr.args.length > 0
        ? [expr]
        : [];
  const asked = (stmt.condition ? callsIn(stmt.condition) : []).flatMap((call) => trace.program.calleesOf(stmt, call));
  const inside = trace.stmtsIn(step).slice(position + 1, trace.after(execution).position);
  const writers = trace.writersIn(step);
  const isJudging = ({ stmts }: Func) =>
    (about === undefined || stmts.flatMap(exprsOf).some((each) => lastName(each) === about)) &&
    !stmts.some((each) => trace.program.effectsOf(each).includes('send'));
  return (
    inside.some((each) => each && asked.includes(each.func) && isJudging(each.func)) &&
    !inside.some((each) => each && writers.has(each))
  );
}

/** A setter or a wrapper does what it is told, so the call is blamed for its statement. */
function deciderOf(trace: Trace, execution: Execution, calls = 0): Execution {
  const { params, stmts, name } = execution.stmt.func;
  const isTold = params.length > 0 && name !== '' && stmts.length <= HELPER_STMTS_MAX && !stmts.some(decides);
  const isFollowed = (isTold || actsForCaller(execution.stmt.func)) && calls < CALLS_MAX;
  const caller = isFollowed ? trace.callerOf(execution)?.execution : undefined;
  return caller === undefined ? execution : deciderOf(trace, caller, calls + 1);
}

/** A loop that takes a field up to a parameter, as in `for rf.commitIndex < index`, leaves the decision to the caller. */
function decides({ kind, condition, func }: Stmt): boolean {
  if (kind !== 'loop') return kind === 'if';
  const sides = condition && isOperation(condition, '<', '>') ? operandsOf(condition) : [];
  return !(sides.some((side) => side.kind === 'field') && sides.some(({ text }) => func.params.includes(text)));
}

/**
 * The function that has compared the value which the broken rule is about, or else the one that was called. If that is only
 * a wrapper, it is the one that has read most of the step's message or command. Undefined if nothing tells several apart.
 */
function handlerIn(trace: Trace, ran: readonly Execution[], wrong: KeyEvent): Func | undefined {
  const { concerned, isOfRaft, isOfHandler, effect, field } = wrong;
  const { program, run } = trace;
  const isOneOf = (names: readonly string[]) => (expr: Expr) => names.some((name) => isSameField(name, lastName(expr)));
  const isConcerned = isOneOf(concerned ? [concerned] : []);
  const decisions = lastOfEach(ran).filter(
    ({ stmt }) => stmt.condition || stmt.kind === 'return' || stmt.assignments[0],
  );
  const hasSay = (each: Execution) => effect !== 'reply' || field === undefined || leadsToField(trace, each, field);
  const { stmt } =
    decisions.find((each) => inputsOf(each.stmt).flatMap(partsOf).some(isConcerned) && hasSay(each)) ?? {};
  if (stmt !== undefined) {
    const call = program.callsIn(stmt).find(({ args }) => args.some(isConcerned));
    return (call && program.calleesOf(stmt, call)[0]) ?? stmt.func;
  }
  const step = ran[0]?.step;
  // A service's step may begin with a message of Raft.
  const message = step && (isOfRaft || !step.applies) ? run.messageOf(step) : undefined;
  const content = message ? (step?.told === 'rpc' ? message.args : message.value) : step?.applies?.at(-1)?.command;
  const isRead = isOneOf((!message && operationIn(run.value(content))?.names) || Object.keys(run.value(content) ?? {}));
  const reads = ({ stmt }: Execution) =>
    exprsOf(stmt).some(
      (expr) =>
        expr.kind === 'field' &&
        expr.of.kind === 'name' &&
        expr.of.text !== receiverOf(stmt.func)?.name &&
        isRead(expr),
    );
  const funcs = [...new Set(ran.map((each) => each.stmt.func))];
  const deciding = funcs.filter(({ stmts }) => stmts.filter(({ kind }) => kind === 'if').length > (isOfRaft ? 1 : 0));
  const called = step?.told === 'rpc' && message ? nameOf(message) : step?.returns?.at(-1)?.method;
  const handlers = isOfHandler ? funcs : deciding;
  const named = step?.applies && !isOfRaft ? undefined : handlers.find(({ name }) => isSameField(name, called ?? '.'));
  const turns = new Set(ran.filter((each) => deciding.includes(each.stmt.func)).map((each) => trace.turnAt(each)));
  const isShared = deciding.length > 1 && (turns.size > 1 || step?.applies !== undefined);
  return named ?? busiest(decisions.filter(reads)) ?? (isShared ? undefined : (deciding[0] ?? funcs[0]));
}

/** Does a function fill a field of the reply, or return a value towards one that does? Any other only carries out a decision. */
function leadsToField(trace: Trace, execution: Execution, field: string, calls = 0): boolean {
  const { stmts, results } = execution.stmt.func;
  const caller = calls < CALLS_MAX ? trace.callerOf(execution)?.execution : undefined;
  if (caller === undefined || stmts.some((each) => valueGiven(each, field))) return true;
  const hasResult = results.length > 0 || stmts.some(({ kind, values }) => kind === 'return' && values.length > 0);
  return hasResult && leadsToField(trace, caller, field, calls + 1);
}

/** The function with most of some executions. */
function busiest(executions: readonly Execution[]): Func | undefined {
  return groupsOf(executions, ({ stmt }) => stmt.func).sort((a, b) => b.length - a.length)[0]?.[0].stmt.func;
}

function lineOf({ func: { file }, line }: Stmt): StepPlace {
  return { file, line };
}

/** A function literal counts as a part of the function around it. */
function whole(func: Func | undefined): StepPlace | undefined {
  if (func === undefined || func.isTopLevel) return undefined;
  return func.name === '' ? whole(func.outer?.func) : { file: func.file, line: func.firstLine, function: func.name };
}
