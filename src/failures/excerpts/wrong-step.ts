import { groupsOf } from '../../base/group-by.ts';
import { applyOrder } from '../../testkit/raft/contract.ts';
import { deciderOf, lastWriteIn } from '../explain/place-of-step.ts';
import type { KeyEvent } from '../obligations/key-event.ts';
import { firstOf } from '../obligations/obligation.ts';
import type { Path } from '../own-code/variable.ts';
import { sentenceOf } from '../record/row.ts';
import { guardsOf } from '../slice/control-dependences.ts';
import { isSameField, type Sources, valueGiven } from '../slice/sources.ts';
import { GUESSES_MAX, type Suspect } from '../slice/suspect.ts';
import { type Execution, endOf, type Trace } from '../slice/trace.ts';
import { isHandouts } from '../source/is-handouts.ts';
import { type Expr, exprsOf, type Func, lastName, receiverOf, type Stmt } from '../source/syntax.ts';
import { returnOfPredicate } from '../waits/executed-lines.ts';
import { sameCallAs } from './excerpt-of.ts';
import { isAccused, mayBeGuessed } from './may-be-guessed.ts';
import { messageBefore } from './message-before.ts';
import { executionOf, type Passage, type Subject, subjectOf, type Traced } from './passage.ts';

/** The statement that is proved wrong, and the other lines of its step that have a part in it. */
export function ofWrongStep(traced: Traced, execution: Execution): Passage[] {
  const own: Passage = {
    subjects: [subjectOf(execution)],
    context: messageBefore(traced.sources.trace.run, execution),
  };
  return [own, ...otherSide(traced, execution.step), ...behind(traced, execution)];
}

/** Without a place: the statement that has given what the failure is about. */
export function ofKeyEvent(traced: Traced): Passage[] {
  const { full, sources } = traced;
  const { keyEvents, decisiveEvents, run } = full.explanation;
  const event = decisiveEvents[0] ?? keyEvents.findLast(({ role }) => role !== 'before')?.event;
  const keyEvent = keyEvents.find((each) => each.event === event);
  // A server that does nothing after its start has no statement to show for that.
  if (run.step(event)?.told === 'boot' && !run.step(event)?.isRestart) return [];
  const delivery = keyEvent && deliveryIn(sources.trace, keyEvent);
  const sides = keyEvent ? otherSide(traced, keyEvent) : [];
  const isOwn = (each: Execution) =>
    !isHandouts(each.stmt.func) && mayBeGuessed(sources.trace, each, full.question, keyEvent);
  // What a wrong step has done last is a part of the mistake. Of any other step, only the slice shows what matters.
  const subjectOfStep = (isWanted: (each: Execution) => boolean) =>
    suspectIn(traced, event, isWanted) ?? (isAccused(keyEvent) ? lastActIn(sources.trace, event, isWanted) : undefined);
  const guess = subjectOfStep(isOwn);
  const actors = keyEvent ? goroutinesOf(sources.trace, keyEvent) : [];
  // The event's sentence must not introduce the line of a goroutine that it is not about.
  const mayBeActor = (each: Execution) => actors.length === 0 || actors.includes(sources.trace.goroutineAt(each));
  const isOfActor = (each: Execution) => isOwn(each) && mayBeActor(each);
  const isOfOther = guess?.execution !== undefined && !mayBeActor(guess.execution);
  const seen = delivery && sides.length > 0 ? subjectOf(delivery) : undefined;
  const home = keyEvent && decidingFunction(sources, keyEvent, guess?.execution?.stmt);
  const isAtHome = (each: Execution) => each.stmt.func === home;
  const ranked =
    subjectOfStep((each) => isAtHome(each) && mayBeActor(each)) ??
    // A handler may leave its decision to another goroutine, such as an event loop.
    subjectOfStep(isAtHome) ??
    subjectOfStep(isOfActor) ??
    (isOfOther ? lastActIn(sources.trace, event, isOfActor) : undefined);
  const subject = seen ?? (home || keyEvent?.unassigned ? ranked : toldBy(sources.trace, ranked));
  if (subject?.execution === undefined) return [];
  const lead = keyEvent && sentenceOf(run, keyEvent);
  const own: Passage = { lead, subjects: [subject], context: messageBefore(run, subject.execution), isGuess: !seen };
  const others: Passage[] =
    isOfOther && !seen ? [{ lead: 'Another goroutine runs in the same step', subjects: [guess], isGuess: true }] : [];
  return [own, ...sides, ...others, ...behind(traced, subject.execution)];
}

/**
 * A missing check has no statement for the ranking to find. So the excerpt of a wrong reaction is from the method that the rule
 * names, the function that has changed or compared what the rule is about, or else the one that has read most of the step's message.
 * The step's first suspect counts only if it may have kept a variable from changing.
 */
function decidingFunction(sources: Sources, wrong: KeyEvent, suspect: Stmt | undefined): Func | undefined {
  const { trace } = sources;
  const { event, role, method, effect, isUnchecked, variable } = wrong;
  const step = role === 'mistake' ? trace.run.step(event) : undefined;
  if (step === undefined) return undefined;
  const stmts = [...new Set(trace.executionsIn(step).map(({ stmt }) => stmt))].filter(({ func }) => !isHandouts(func));
  if (method !== undefined) return stmts.find(({ func }) => isSameField(func.name, method))?.func;
  const isOfVariable = variable !== undefined && effect === undefined;
  const write = isOfVariable && !isUnchecked ? lastWriteIn(trace, wrong) : undefined;
  if (write !== undefined) return deciderOf(trace, write).stmt.func;
  const isReaction = isUnchecked || effect === 'reply' || effect === 'clock' || isOfVariable;
  if (!isReaction) return undefined;
  if (isOfVariable && !isUnchecked && suspect && guardsWrite(sources, suspect, variable)) return suspect.func;
  const message = trace.run.messageOf(step);
  const fields = Object.keys(trace.run.value(step.told === 'rpc' ? message?.args : message?.value) ?? {});
  const reads = (stmt: Stmt) =>
    exprsOf(stmt).some(
      (expr) =>
        expr.kind === 'field' &&
        expr.of.kind === 'name' &&
        expr.of.text !== receiverOf(stmt.func)?.name &&
        fields.some((name) => isSameField(name, expr.name)),
    );
  const [busiest] = groupsOf(stmts.filter(reads), ({ func }) => func).sort((a, b) => b.length - a.length);
  return comparingFunction(stmts, wrong) ?? busiest?.[0].func;
}

/**
 * The function that compares what a rule is about, among those of some statements that have run. The mistake may be that the
 * comparison is skipped or missing, so the lines that have not run count, too, and then the other values of the same check.
 */
export function comparingFunction(
  ran: readonly Stmt[],
  { concerned, alongside = [], field = '.' }: Pick<KeyEvent, 'concerned' | 'alongside' | 'field'>,
): Func | undefined {
  // A function without a result only carries out a decision, unless it fills the reply.
  const hasSay = (stmt: Stmt) => (stmt.kind === 'return' && stmt.values.length > 0) || valueGiven(stmt, field);
  const funcs = [...new Set(ran.map(({ func }) => func))].filter(({ stmts }) => stmts.some(hasSay));
  const all = [...ran.filter(({ func }) => funcs.includes(func)), ...funcs.flatMap(({ stmts }) => stmts)];
  return firstOf([concerned, ...alongside], (name = '.') => {
    const compares = (expr: Expr) =>
      expr.kind === 'operation' && expr.operands.some((each) => isSameField(lastName(each), name));
    return all.find((stmt) => exprsOf(stmt).some(compares))?.func;
  });
}

/** Does a condition decide whether a variable is assigned, or whether its setter is called? */
function guardsWrite({ trace: { program }, state }: Sources, condition: Stmt, variable: Path): boolean {
  const writes = state.writersOf(state.packageOf(variable) ?? '', variable);
  const guardsAround = (stmt: Stmt) => guardsOf(program, stmt).map((guard) => guard.stmt);
  const inSetters = writes.filter((write) => guardsAround(write).length === 0);
  const calls = inSetters.flatMap(({ func }) => program.callSitesOf(func).map(({ stmt }) => stmt));
  return [...writes, ...calls].flatMap(guardsAround).includes(condition);
}

/** A setter's line says less than the call of it. */
function toldBy(trace: Trace, subject: Subject | undefined): Subject | undefined {
  const own = subject?.execution;
  const decider = own?.stmt.assignments.some(({ declares }) => !declares) ? deciderOf(trace, own) : own;
  return decider && decider !== own ? subjectOf(decider) : subject;
}

/** The goroutines of a step that have done what a key event says. Empty if the record does not show which ones have. */
function goroutinesOf(trace: Trace, { event, site = -1, effect }: KeyEvent): (number | undefined)[] {
  const step = trace.run.step(event);
  if (step?.goroutines === undefined) return [];
  const all = trace.executionsIn(step);
  const writer = trace.stmtAt(site);
  const acts = all.filter(({ stmt }) =>
    writer ? stmt === writer : trace.program.effectsOf(stmt).some((each) => each === effect),
  );
  // A step that applies or sends something may be about any of the goroutines that its event has woken.
  const isOnlyReaction = step.message !== undefined && !(step.applies ?? step.installs ?? step.sends ?? step.mayBeLate);
  return (acts.length === 0 && isOnlyReaction ? all.slice(0, 1) : acts).map((each) => trace.goroutineAt(each));
}

/** The first statement of a step on which the failure depends. */
function suspectIn(
  traced: Traced,
  event: number | undefined,
  isWanted: (execution: Execution) => boolean,
): Subject | undefined {
  const suspects = traced.full.suspects.filter((each) => each.event === event);
  return suspectsThatRan(traced, suspects).find(({ execution }) => isWanted(execution));
}

/** A step's last change, or else its last statement. */
function lastActIn(
  trace: Trace,
  event: number | undefined,
  isWanted: (execution: Execution) => boolean,
): Subject | undefined {
  const step = trace.run.step(event);
  const ran = step ? trace.executionsIn(step).filter(isWanted) : [];
  const last = ran.findLast((each) => trace.writersIn(each.step).has(each.stmt)) ?? ran.at(-1);
  return last && subjectOf(last);
}

/** A suspect may be one line of a longer statement, such as a field of a message. */
function suspectsThatRan({ sources }: Traced, suspects: readonly Suspect[]): (Subject & { execution: Execution })[] {
  return suspects.flatMap((each) => {
    const execution = executionOf(sources.trace, each);
    return execution ? { file: each.file, line: each.line, execution } : [];
  });
}

/** The other functions that have a part in a statement's decision. */
function behind(traced: Traced, execution: Execution): Passage[] {
  const { full, sources } = traced;
  const { trace } = sources;
  const isInTurn = (other: Execution) =>
    other.step === execution.step && trace.turnAt(other) === trace.turnAt(execution);
  const near = suspectsThatRan(traced, full.suspects.slice(0, GUESSES_MAX)).filter((each) => isInTurn(each.execution));
  // A mistake has no place if its check has asked a predicate, because either of the two may be wrong.
  const checks = [execution, ...sameCallAs(trace, execution)];
  const predicates = (full.wrongStep?.execution ? [] : checks)
    .flatMap((each) => returnOfPredicate(trace, each) ?? [])
    .slice(0, 1);
  const helpers = [...predicates.map((each) => ({ ...subjectOf(each), execution: each })), ...near];
  return helpers.map((each) => ({ subjects: [each], isGuess: near.includes(each) }));
}

/** If messages reach a service out of order, the last delivery by another statement is the other side of the conflict. */
function otherSide({ full, sources: { trace } }: Traced, wrong: Pick<KeyEvent, 'event'>): Passage[] {
  const own = full.question?.property === applyOrder.name ? deliveryIn(trace, wrong) : undefined;
  const other = own && deliveryIn(trace, wrong, own.stmt);
  const lead = 'Before that, another line has sent to the service';
  // Go's sends are known by their channel. In TypeScript, any function may be called `apply`.
  return other && (other.step.goroutines ?? other.step.applies ?? other.step.installs)
    ? [{ lead, isOtherSide: true, subjects: [subjectOf(other)], context: messageBefore(trace.run, other) }]
    : [];
}

/** A send that had to wait for its receiver has begun in an earlier step. */
function deliveryIn(trace: Trace, { event }: Pick<KeyEvent, 'event'>, except?: Stmt): Execution | undefined {
  const step = trace.run.step(event);
  if (step === undefined || !(step.applies ?? step.installs)) return undefined;
  const sends = trace.program.stmts
    .filter((stmt) => trace.program.does(stmt, 'apply'))
    // Go records lines, so a send within `go func() { … }()` shows as that statement.
    .map((stmt) => (stmt.func.outer?.line === stmt.line && trace.isSilent(stmt) ? stmt.func.outer : stmt))
    .filter((stmt) => stmt !== except);
  return trace.lastBefore(endOf(step), sends);
}
