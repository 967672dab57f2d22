import type { Change } from '../../harness/nodes/variables/changes.ts';
import { OUTCOME } from '../../harness/nodes/variables/line-log.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { type CodeOfRun, isCondition, type Ran } from './code-of-run.ts';
import type { Statement } from './own-code.ts';

export interface Decision {
  /** The statement that decided. */
  decided: Ran;
  /** That one with the condition before it, and with the statement that acted on it, as far as there are any. */
  shown: readonly Ran[];
  wrote: Ran | undefined;
}

/** The last execution of a statement that has changed a field. */
interface Write {
  ran: Ran;
  position: number;
  field: string;
  /** Number of the steps of the run in which the statement changes something. */
  times: number;
}

/** A write is routine in a step if its statement writes so many times as often as another one of the step. */
const ROUTINE_FACTOR = 3;
/** A condition so few statements before the one that decided is a part of the decision. */
const NEAR_MAX = 2;

/**
 * The condition that led to a step's main change. A refusal is a decision, too: so it is the condition of a handler's early
 * return, or the last one of a step without changes. This says where the step took its course, not that the line is wrong.
 */
export function decisionIn(code: CodeOfRun, step: RecordedStep): Decision | undefined {
  const ran = code.ranIn(step);
  const named = ran.findLast(({ statement: { file, line } }) => isAt(step.named, `${file}:${line}`));
  if (named !== undefined) return { decided: named, shown: [named], wrote: undefined };
  const main = mainWrite(code, ran, writesIn(code, ran, step.changes ?? []));
  const { turn } = main?.ran ?? ran.find(isCondition) ?? ran.at(-1) ?? {};
  const own = ran.filter((each) => each.turn === turn);
  const refusal = step.told === 'rpc' ? earlyReturn(code, own) : undefined;
  if (refusal !== undefined && ran.indexOf(refusal) > (main?.position ?? -1))
    return { decided: refusal, shown: [refusal], wrote: undefined };
  if (main !== undefined) return decisionFor(ran, main.ran.statement);
  const decided = ofHandler(own).findLast(isCondition) ?? own.at(-1);
  return decided && { decided, shown: [decided, ...actOn(code, ofHandler(own), decided)], wrote: undefined };
}

/** Each line once. */
function distinct(ran: readonly Ran[]): Ran[] {
  const places = ran.map(({ statement }) => `${statement.file}:${statement.line}`);
  return ran.filter((_each, position) => places.indexOf(places[position]!) === position);
}

/** The first thing that a handler did because a condition held, such as a send; nothing if the condition did not hold. */
function actOn(code: CodeOfRun, handler: readonly Ran[], condition: Ran): Ran[] {
  if (condition.outcome !== OUTCOME.yes) return [];
  const act = handler
    .slice(handler.indexOf(condition) + 1)
    .find(({ statement }) => !/^\s*for\b/.test(code.textOf(statement)));
  return act !== undefined && act.statement.line > condition.statement.line ? [act] : [];
}

/** The last execution of a statement, with the condition that led to it. */
export function decisionFor(ran: readonly Ran[], statement: Statement): Decision | undefined {
  const position = ran.findLastIndex((each) => each.statement === statement);
  const wrote = ran[position];
  if (wrote === undefined) return undefined;
  const guard = guardOf(ran, position);
  const before = guard < 0 ? -1 : guardOf(ran, guard);
  const chain = [ran[guard - before <= NEAR_MAX ? before : -1], ran[guard], wrote].filter((each) => each !== undefined);
  return { decided: ran[guard] ?? wrote, shown: distinct(chain), wrote };
}

/** A place begins with the module's name, and a statement's file with the folders above the module. */
function isAt(place: string | undefined, statement: string): boolean {
  const tail = (path: string) => path.split(/[/\\]/).at(-1);
  return place !== undefined && tail(place) === tail(statement);
}

/** Position of the last condition before a statement, outside of the calls that had returned by then; −1: there is none. */
function guardOf(ran: readonly Ran[], position: number): number {
  let { depth, turn } = ran[position]!;
  for (let before = position - 1; ran[before]?.turn === turn; before--) {
    if (ran[before]!.depth > depth) continue;
    depth = ran[before]!.depth;
    if (isCondition(ran[before]!)) return before;
  }
  return -1;
}

/** A time changes in nearly every step, and decides nothing in it. */
function isOfTime([, value]: Change): boolean {
  return typeof value === 'string' && value.startsWith('at ');
}

function writesIn(code: CodeOfRun, ran: readonly Ran[], changes: readonly Change[]): Write[] {
  const writes = new Map<number, Write>();
  for (const change of changes) {
    const [path, , site] = change;
    const fields = path.filter((segment) => segment.startsWith('.'));
    const isWrite = ({ statement }: Ran) => statement === code.statementAt(site);
    const position = isOfTime(change) || writes.has(site) ? -1 : ran.findLastIndex(isWrite);
    const field = fields.at(-1)?.slice(1) ?? '';
    if (position >= 0) writes.set(site, { ran: ran[position]!, position, field, times: code.timesWriting(site) });
  }
  return [...writes.values()].sort((a, b) => a.position - b.position);
}

/**
 * The last write that sets off another one, as `commitIndex` does in `lastApplied < commitIndex`. Otherwise the last one of the
 * first goroutine that writes. Routine writes do not count.
 */
function mainWrite(code: CodeOfRun, ran: readonly Ran[], writes: readonly Write[]): Write | undefined {
  const fewest = writes.reduce((least, { times }) => Math.min(least, times), Number.POSITIVE_INFINITY);
  const notable = writes.filter(({ times }) => times <= ROUTINE_FACTOR * fewest);
  const guards = notable.map(({ field, position }) => {
    const guard = guardOf(ran, position);
    return { field, guard, names: new Set(guard < 0 ? [] : code.textOf(ran[guard]!.statement).match(/#?\w+/g)) };
  });
  const setsOff = ({ field, position }: Write) =>
    guards.some((other) => other.guard > position && other.field !== field && other.names.has(field));
  return notable.findLast(setsOff) ?? notable.findLast((write) => write.ran.turn === notable[0]?.ran.turn);
}

/** The statements of the outermost function that has a condition. */
function ofHandler(ran: readonly Ran[]): Ran[] {
  const handler = ran.filter(isCondition).sort((a, b) => a.depth - b.depth)[0]?.statement.function;
  return ran.filter(({ statement }) => statement.function === handler);
}

/** The condition that has led to a `return` before the end of the handler. */
function earlyReturn(code: CodeOfRun, ran: readonly Ran[]): Ran | undefined {
  const own = ofHandler(ran);
  const position = own.findLastIndex(isCondition);
  const returns = own.slice(position + 1).some(({ statement }) => /\breturn\b/.test(code.textOf(statement)));
  const lastLine = code.code.functions[own[0]?.statement.function ?? -1]?.lastLine ?? 0;
  const isEarly = returns && own.every(({ statement }) => statement.line < lastLine);
  return isEarly && own[position]?.outcome === OUTCOME.yes ? own[position] : undefined;
}
