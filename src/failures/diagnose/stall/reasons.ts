import { groupsOf } from '../../../base/group-by.ts';
import { showTimes } from '../../../base/show-number.ts';
import { OUTCOME } from '../../../harness/nodes/variables/line-log.ts';
import type { RecordedStep } from '../../../labs/lab-test/observed-run/run-record.ts';
import { type CodeOfRun, type Execution, isCondition, type Ran } from '../../own-code/code-of-run.ts';
import { callOf } from '../../own-code/dependences.ts';
import { EFFECTS } from '../../own-code/effects.ts';
import type { Statement } from '../../own-code/own-code.ts';
import { isOfRaft } from '../../own-code/own-code.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import { type Reading, valuesByPeer, valuesRead } from './values-read.ts';
import { eventBeforeEnd, msAt, type Question, timeOf } from './wait.ts';
import { type Obstacle, WhyNot } from './why-not.ts';

/** A statement that keeps a wait from ending, with the variables that it reads; or these alone. */
export interface Reason {
  statement?: Statement;
  /** `no, 40 times`, `blocked since 3,210 ms`. */
  note?: string;
  readings: readonly Reading[];
}

export interface Subject {
  run: RecordedRun;
  code: CodeOfRun;
  node: number;
  /** The segments of the key that is waited for, and of its shard. */
  marks: readonly string[];
}

const END = Number.POSITIVE_INFINITY;
const CALLERS_MAX = 4;
const WRITERS_MAX = 2;
const LOOPS_MAX = 2;
/** A background loop has a round in this time. */
const ROUND_MS = 1_500;
/** Statements by which a service does something about its shards. */
const ACTING = /\.(start|submit|call)(<.*>)?\(/i;
const ACTING_MAX = 20;
/** Conditions that every loop has. */
const ROUTINE = /killed|stopped|leader|err|reply|\bok\b/i;

/** Answers the question of a wait from the statements that its node has run. */
export function reasonsFor(subject: Subject, question: Question): Reason[] {
  const { run, code, node } = subject;
  switch (question.kind) {
    case 'peers':
      return [{ readings: valuesByPeer(code.variables.at(node, END), question.size, question.position) }];
    case 'reaction':
      return decided(subject, question.step, lastDecision(subject, question.step));
    case 'callers':
      return callers(subject, question.step);
    case 'refusal': {
      const reasons = decided(subject, question.step, refusing(code, question) ?? lastDecision(subject, question.step));
      return question.error === undefined ? reasons : withWriters(subject, reasons);
    }
    case 'blocked':
      return blocked(subject, question.step);
    case 'result':
      return result(subject, question);
    case 'latest': {
      const whyNot = new WhyNot(code, run, node);
      const last = whyNot.latest(whyNot.statementsLike(question.statement), 'first');
      if (last === undefined) return [];
      return [{ statement: last.ran.statement, note: `last ran at ${timeOf(run, last.step.event)}`, readings: [] }];
    }
    case 'idle':
      return idle(subject);
    case 'missing':
      return missing(subject, question);
  }
}

/** The obstacle to an effect. If that is a look at some variables, also the obstacle to their change. */
function missing(subject: Subject, { effect, since, until }: Extract<Question, { kind: 'missing' }>): Reason[] {
  const whyNot = new WhyNot(subject.code, subject.run, subject.node, until);
  const targets = whyNot.statementsWith(effect);
  const [first] = whyNot.obstacles(targets, since);
  if (first === undefined) return [];
  const reasons = reasonsOf(subject, first);
  const isBeside = (each: Statement) => each.function === first.ran.statement.function;
  // A variable that has changed since the last look at it does not lack a writer.
  const isStale = reasons.some(({ readings }) => readings.some(({ writer }) => writer.event > first.step.event));
  const writers =
    effect.isIndirect && !isStale ? writersOf(whyNot, subject.code.textOf(first.ran.statement), reasons) : [];
  const [next] = whyNot.obstacles(
    writers.filter((each) => !isBeside(each)),
    since,
  );
  // The furthest that any step has come need not be where the steps turn back in the end.
  const [usual] =
    until === undefined ? whyNot.obstacles(targets, Math.max(since, eventBeforeEnd(subject.run, ROUND_MS))) : [];
  const others = [usual?.ran.statement === first.ran.statement ? undefined : usual, next];
  return [...reasons, ...others.flatMap((each) => (each === undefined ? [] : reasonsOf(subject, each)))];
}

/** A service's reason for a refusal, and the conditions in the way of the statements that could change its variables. */
function withWriters(subject: Subject, reasons: Reason[]): Reason[] {
  const { run, code, node } = subject;
  const { statement } = reasons[0] ?? {};
  if (statement === undefined || isOfRaft(statement)) return reasons;
  const whyNot = new WhyNot(code, run, node);
  const writers = writersOf(whyNot, code.textOf(statement), reasons).filter((each) => !isOfRaft(each));
  const obstacles = writers.flatMap((each) => whyNot.obstacles([each], 0).slice(0, 1));
  // Every entry of the log passes the dispatch by its type.
  const telling = obstacles.filter(
    ({ ran }) => ran.statement !== statement && !isOfRaft(ran.statement) && /\bif\b/.test(code.textOf(ran.statement)),
  );
  const distinct = groupsOf(telling, ({ ran }) => ran.statement).map(([first]) => first);
  return [...reasons, ...distinct.slice(0, WRITERS_MAX).flatMap((each) => reasonsOf(subject, each))];
}

/** The conditions that keep a service from adding to its log or calling another group, as far as they are about its own state. */
function idle(subject: Subject): Reason[] {
  const { run, code, node } = subject;
  const end = Math.min(run.record.endMs, msAt(run, run.record.code?.fullAt ?? END));
  const since = eventBeforeEnd(run, run.record.endMs - end + ROUND_MS);
  const whyNot = new WhyNot(code, run, node);
  const acting = whyNot.statementsLike(ACTING).filter((each) => !isOfRaft(each));
  const obstacles = acting.slice(0, ACTING_MAX).flatMap((each) => whyNot.obstacles([each], since).slice(0, 1));
  const isOwn = ({ name, writer }: Reading) =>
    writer.event <= since && !isOfRaft(code.statementAt(writer.site)) && !/leader|stopped|killed/i.test(name);
  // The handlers of clients' requests are no part of a loop.
  const inLoops = obstacles.filter(
    ({ ran, step, blockedAt }) => !isOfRaft(ran.statement) && (step.told !== 'rpc' || blockedAt !== undefined),
  );
  return [...new Map(inLoops.map((each) => [each.ran.statement, each])).values()]
    .flatMap((each) =>
      reasonsOf(subject, each).map((reason) => ({ ...reason, readings: reason.readings.filter(isOwn), each })),
    )
    .filter(
      ({ readings, each }) => readings.length > 0 || each.blockedAt || !ROUTINE.test(code.textOf(each.ran.statement)),
    )
    .sort((a, b) => Math.sign(b.readings.length) - Math.sign(a.readings.length))
    .map(({ each, ...reason }) => reason)
    .slice(0, LOOPS_MAX);
}

/** The outermost first. */
function callers(subject: Subject, step: RecordedStep): Reason[] {
  const { code } = subject;
  const last = lastDecision(subject, step);
  const stack: Execution[] = [];
  let call = last && callOf(code, code.executionAt(step, code.ranIn(step).indexOf(last)));
  // Methods of several types may have the same name.
  const isNew = ({ statement }: Execution) => stack.every((each) => each.statement !== statement);
  for (; call !== undefined && isNew(call) && stack.length < CALLERS_MAX; call = callOf(code, call))
    stack.unshift(call);
  return stack.map(({ statement }) => ({ statement, readings: [] }));
}

/** The `return` of a function's last call. If that computes nothing, the last statement before it that reads a variable. */
function result(subject: Subject, { name, until }: Extract<Question, { kind: 'result' }>): Reason[] {
  const { code, run, node } = subject;
  const isIt = ({ function: inside }: Statement) =>
    code.code.functions[inside]?.name.toLowerCase() === name.toLowerCase();
  const { step } = new WhyNot(code, run, node, until).latest(code.code.statements.filter(isIt), 'last') ?? {};
  if (step === undefined) return [];
  const reasons = code
    .ranIn(step)
    .filter((ran) => isIt(ran.statement) && (isCondition(ran) || /\breturn\b/.test(code.textOf(ran.statement))))
    .flatMap((ran) => decided(subject, step, ran));
  const isComputed = ({ statement, readings }: Reason) =>
    readings.length > 0 || (statement !== undefined && /^return .*[^\w;]/.test(code.textOf(statement)));
  return reasons.filter(isComputed).slice(-1);
}

function decided({ code, node, marks }: Subject, step: RecordedStep, ran: Ran | undefined, more = ''): Reason[] {
  if (ran === undefined) return [];
  const { statement, outcome } = ran;
  const note = outcome === OUTCOME.none ? '' : `${outcome === OUTCOME.yes ? 'yes' : 'no'}${more}`;
  const position = code.ranIn(step).lastIndexOf(ran);
  const isPast = position >= 0 && step.event !== END;
  const root = isPast ? code.variablesBefore({ step, position }) : code.variables.at(node, step.event);
  return [{ statement, note, readings: valuesRead(code, statement, root, marks) }];
}

/** A function that is blocked has the values of the end: they may have changed without waking it. */
function reasonsOf(subject: Subject, { ran, step, times, blockedAt }: Obstacle): Reason[] {
  const since = timeOf(subject.run, step.event);
  if (blockedAt === undefined) return decided(subject, step, ran, times > 1 ? `, ${showTimes(times)}` : ` at ${since}`);
  const note = `blocked since ${since}`;
  const [condition] = decided(subject, { ...step, event: END }, ran);
  if (ran.statement === blockedAt) return [{ readings: [], ...condition, note }];
  return [{ readings: [], ...condition, note: `${condition?.note}, then ${note} in line ${blockedAt.line}` }];
}

/** The statements that assign to the variables which a condition names. If it names none, to those that it reads. */
function writersOf(whyNot: WhyNot, condition: string, reasons: readonly Reason[]): Statement[] {
  const fields = reasons.flatMap(({ readings }) => readings.flatMap(({ name }) => /\w+$/.exec(name)?.[0] ?? []));
  const named = fields.filter((name) => condition.includes(name));
  if (fields.length === 0) return [];
  return whyNot.statementsLike(
    new RegExp(`\\b(${(named.length > 0 ? named : fields).join('|')})(\\[.*\\])? *(=[^=]|\\+[+=])`),
  );
}

/** The last condition about a reply, or else about a variable, in the goroutine that the step's event has woken. */
function lastDecision({ run, code, node }: Subject, step: RecordedStep): Ran | undefined {
  const all = code.ranIn(step);
  // A clerk or a controller does one thing at a time.
  if (step.told === 'reply' && run.statusAt(node, step.event).term === 0) return all.findLast(isCondition);
  const { turn } = all.find(isCondition) ?? all[0] ?? {};
  const own = all.filter((ran) => ran.turn === turn).reverse();
  const root = code.variables.at(node, step.event);
  const isOfReply = ({ statement }: Ran) =>
    step.told === 'reply' && /\b(reply|resp|res)\w*\./i.test(code.textOf(statement));
  const reads = ({ statement }: Ran) => valuesRead(code, statement, root).length > 0;
  const conditions = own.filter(isCondition);
  return all.filter(isCondition).findLast(isOfReply) ?? conditions.find(reads) ?? own.find(reads) ?? conditions[0];
}

/** The condition before the statement that names the error, or else the first that never goes this way in an accepting step. */
function refusing(code: CodeOfRun, { step, error, accepted }: Extract<Question, { kind: 'refusal' }>): Ran | undefined {
  const ran = code.ranIn(step);
  // `ErrWrongGroup` may be written `WRONG_GROUP`. A comparison with it does not produce it.
  const word = error?.toLowerCase().replace(/^err|_/g, '');
  const names = ({ statement, outcome }: Ran) =>
    word &&
    outcome !== OUTCOME.no &&
    code
      .textOf(statement)
      .toLowerCase()
      .replaceAll(/[=!]=+ *\S+|_/g, '')
      .includes(word);
  // In TypeScript a statement may begin before the calls in its condition, and is decided after them.
  const isOpen = (each: Ran, at: number) =>
    !isCondition(each) && ran.slice(at).some((later) => later.statement === each.statement && isCondition(later));
  const position = ran.findIndex((each, at) => names(each) && !isOpen(each, at));
  const isGuard = (each: Ran) => isCondition(each) && each.statement.function === ran[position]?.statement.function;
  if (position >= 0) return ran.slice(0, position + 1).findLast(isGuard) ?? ran[position];
  if (accepted.length === 0) return undefined;
  const keyOf = ({ statement: { file, line }, outcome }: Ran) => `${file}:${line} ${outcome}`;
  const paths = new Map(accepted.map((each) => [each.ran, each]));
  const usual = new Set([...paths.values()].flatMap((each) => code.ranIn(each).map(keyOf)));
  const unusual = ran.filter(
    (each) => isCondition(each) && !usual.has(keyOf(each)) && !/\bthrow\b/.test(code.textOf(each.statement)),
  );
  // A helper also serves other callers, so its caller's condition says more.
  return unusual.find(({ depth }) => unusual.every((other) => other.depth >= depth));
}

/** The line at which a call has stopped, the condition that it keeps checking, and the obstacle to its being woken. */
function blocked(subject: Subject, step: RecordedStep): Reason[] {
  const { run, code, node } = subject;
  const last = code
    .ranIn(step)
    .findLast(
      ({ turn, statement }) =>
        turn === 0 && (EFFECTS.blocking.test(code.textOf(statement)) || code.textOf(statement).includes('Sleep(')),
    );
  if (last === undefined) return [];
  const { statement } = last;
  const whyNot = new WhyNot(code, run, node);
  const waiting = decided(subject, { ...step, event: END }, last).map((reason) => ({ ...reason, note: 'waits here' }));
  const conditions = whyNot.statementsLike(/^(\} else )?(if|for|while) /).filter(({ file }) => file === statement.file);
  const check = [conditions.filter((each) => each.function === statement.function), conditions]
    .map((some) => whyNot.latest(some, 'last'))
    .find((found) => found !== undefined && found.step.event > step.event);
  const wakers = whyNot.statementsLike(EFFECTS.waking).filter(({ file }) => file === statement.file);
  const [obstacle] = whyNot.obstacles(
    wakers.filter((each) => each.function !== statement.function),
    step.event,
  );
  // A statement that wakes, and has run since, has woken somebody else or nobody.
  const woken = whyNot.latest(
    wakers.filter((each) => each.function !== statement.function),
    'last',
  );
  const wakes =
    woken === undefined || woken.step.event < step.event
      ? []
      : decided(subject, woken.step, woken.ran).map((each) => ({
          ...each,
          note: `last ran at ${timeOf(run, woken.step.event)}`,
        }));
  return [
    ...waiting,
    ...(check === undefined || check.ran.statement === obstacle?.ran.statement
      ? []
      : decided(subject, check.step, check.ran, ` at ${timeOf(run, check.step.event)}`)),
    ...(obstacle === undefined ? wakes : reasonsOf(subject, obstacle)),
  ];
}
