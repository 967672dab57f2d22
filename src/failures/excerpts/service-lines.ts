// Finds the lines that a service has run for a change or for a reply.

import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { Request } from '../record/requests.ts';
import type { Execution, Trace } from '../slice/trace.ts';
import { isHandouts } from '../source/is-handouts.ts';
import { isOfRaft } from '../source/is-of-raft.ts';
import { isPrint } from '../source/is-print.ts';
import { type Expr, exprsOf, isOperation, lastName, operandsOf, parentsOf, type Stmt } from '../source/syntax.ts';
import { ofAnswer } from '../waits/executed-lines.ts';
import { executionOf, type Passage, subjectOf } from './passage.ts';

const GUARDS_MAX = 2;
/** A second condition that is further above mostly tells the kinds of entries apart. */
const NEAR_LINES = 20;
/** A function with no more statements, and no condition but a fatal one, only does what its caller has decided. */
const HELPER_STMTS_MAX = 5;

export function serviceLinesIn(trace: Trace, step: RecordedStep | undefined): Execution[] {
  const all = step ? trace.executionsIn(step) : [];
  return all.filter(({ stmt }) => !isOfRaft(stmt.func) && !isHandouts(stmt.func) && !isPrint(stmt));
}

/** The execution that has made a change. Values are exact on a replica that has run the statement only once in its step. */
export function writerOf(
  trace: Trace,
  replicas: readonly { step: RecordedStep | undefined; site: number }[],
): Execution | undefined {
  const found = replicas.flatMap(({ step, site }) => {
    const stmt = trace.stmtAt(site);
    return serviceLinesIn(trace, step).findLast((each) => each.stmt === stmt) ?? [];
  });
  return found.find((each) => each.stmt === found[0]?.stmt && trace.ranOnce(each)) ?? found[0];
}

export function mentions(stmt: Stmt, name: string): boolean {
  return exprsOf(stmt).some(
    (expr) => lastName(expr) === name || (expr.kind === 'literal' && expr.text.slice(1, -1) === name),
  );
}

export function leavesEarly({ kind, children }: Stmt): boolean {
  return kind === 'if' && children.some((each) => each.kind === 'return' || each.kind === 'jump');
}

/** The conditions that have let a statement run, the nearest one first: those around it, and the early exits before it. */
export function guardsOf(trace: Trace, execution: Execution): Execution[] {
  const { stmt } = execution;
  const parents = parentsOf(stmt);
  const isBefore = (each: Stmt) => each.at < stmt.at && (each.parent === undefined || parents.includes(each.parent));
  const ran = serviceLinesIn(trace, execution.step).filter(({ position }) => position <= execution.position);
  return stmt.func.stmts
    .filter((each) => each.kind === 'if' && (parents.includes(each) || (isBefore(each) && leavesEarly(each))))
    .flatMap((guard) => ran.findLast((each) => each.stmt === guard) ?? [])
    .reverse();
}

/** A statement with its conditions. That of a small helper comes after the call. */
export function withGuards(trace: Trace, execution: Execution | undefined, lead: string): Passage[] {
  if (execution === undefined) return [];
  const { stmts } = execution.stmt.func;
  const decides = ({ condition, children }: Stmt) =>
    condition !== undefined && !children.some((each) => trace.program.does(each, 'exit'));
  const isHelper = stmts.length <= HELPER_STMTS_MAX && !stmts.some(decides);
  const caller = trace.callerOf(execution)?.execution;
  const passageOf = (own: Execution): Passage => {
    // A condition on the statement's own line has the values that matter.
    const guards = guardsOf(trace, own)
      .filter(({ stmt }, at) => at === 0 || own.stmt.line - stmt.line <= NEAR_LINES)
      .slice(0, GUARDS_MAX);
    const main = guards.find(({ stmt }) => stmt.line === own.stmt.line) ?? own;
    return { subjects: [subjectOf(main), ...guards.filter((each) => each !== main).map((each) => subjectOf(each))] };
  };
  const isCalled = caller?.step === execution.step && !isOfRaft(caller.stmt.func);
  const first = isHelper && isCalled ? caller : execution;
  const predicates = guardsOf(trace, first)
    .slice(0, GUARDS_MAX)
    .flatMap((guard) => withPredicate(trace, guard, {}).slice(1));
  const others = isCalled
    ? [
        isHelper
          ? passageOf(execution)
          : { ...passageOf(caller), lead: `The call of ${execution.stmt.func.name || 'that function'}` },
      ]
    : [];
  return [
    { ...passageOf(first), lead },
    ...predicates.slice(0, 1),
    ...others.map((each): Passage => ({ ...each, isAside: true })),
  ];
}

/** A condition, and the `return` of the last function that it has asked. */
export function withPredicate(trace: Trace, condition: Execution, passage: Omit<Passage, 'subjects'>): Passage[] {
  const returned = answerTo(trace, condition);
  // A function that returns a constant has its reason in the condition before that.
  const isConstant = returned?.stmt.values.every(({ text }) => /^(true|false)$/.test(text));
  const reason = (returned && isConstant && guardsOf(trace, returned)[0]) || returned;
  const own: Passage = { ...passage, subjects: [subjectOf(condition)] };
  return reason ? [own, { subjects: [subjectOf(reason)] }] : [own];
}

/** A statement's condition, or that of its first `?:`. */
export function questionOf(stmt: Stmt): Expr | undefined {
  const choice = exprsOf(stmt).find((expr) => isOperation(expr, '?:'));
  return stmt.condition ?? (choice && operandsOf(choice)[0]);
}

/** The last `return` of a function that a statement has called. One that only passes the question on is left out. */
function answerTo(trace: Trace, asking: Execution): Execution | undefined {
  const { stmt, step, position } = asking;
  const question = questionOf(stmt)?.text ?? stmt.text;
  const asked = trace.program.calledBy(stmt).filter(({ name }) => stmt.condition ?? question.includes(name));
  const end = trace.after(asking).position;
  const returned = serviceLinesIn(trace, step).findLast(
    (each) =>
      each.position > position && each.position < end && each.stmt.kind === 'return' && asked.includes(each.stmt.func),
  );
  const passesOn = returned?.stmt.func.stmts.length === 1 && returned.stmt.values[0]?.kind === 'call';
  return (passesOn && answerTo(trace, returned)) || returned;
}

/** The steps of a server from a request's arrival to its reply. */
export function stepsFor(trace: Trace, { to, arrived = 0, replied = arrived }: Request): RecordedStep[] {
  return trace.stepsOf(to).filter(({ event }) => arrived <= event && event <= replied);
}

/** The condition under which a server has written the error of its reply, however many functions and channels lie between. */
export function refusalOf(trace: Trace, request: Request, lead: string): Passage[] {
  const { err, replied } = request;
  const namesError = ({ stmt }: Execution) =>
    stmt.condition === undefined && stmt.kind !== 'case' && mentions(stmt, String(err));
  for (const step of err ? stepsFor(trace, request).toReversed() : []) {
    // Another request's handler may give the same error.
    if (step.event !== replied && step.replies?.length && !step.applies) continue;
    const named = serviceLinesIn(trace, step).filter(namesError);
    const [guard] = named.flatMap((each) => guardsOf(trace, each).slice(0, 1));
    const isGuess = step.event !== replied || (step.applies?.length ?? 0) > 1;
    // The reason may also be a case of a `select`, or that nothing has gone wrong.
    const { kind } = named[0]?.stmt.parent ?? {};
    const found = kind === 'case' || (err === 'OK' && kind !== 'if') ? named[0] : (guard ?? named[0]);
    if (found !== undefined) return withPredicate(trace, found, { lead, isGuess });
    // Go's optimizer may leave no trace of a statement that only returns a constant.
    const around = serviceLinesIn(trace, step).findLast(
      ({ stmt, outcome }) =>
        stmt.kind === 'if' &&
        stmt.children.some(
          (each) =>
            each.kind === 'return' && outcome !== each.isElse && trace.isSilent(each) && mentions(each, String(err)),
        ),
    );
    if (around) return withPredicate(trace, around, { lead, isGuess: isGuess || around.outcome === undefined });
  }
  const branch = executionOf(
    trace,
    ofAnswer(trace, request).findLast(({ role }) => role === 'answers'),
  );
  return branch ? withPredicate(trace, branch, { lead }) : [];
}
