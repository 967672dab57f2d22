import type { Change } from '../../harness/nodes/variables/changes.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { type CodeOfRun, isCondition, type Ran, type Statement } from './code-of-run.ts';

export interface Decision {
  /** The statement that decided. */
  decided: Ran;
  /** That one, and the statement that acted on it. */
  shown: readonly Ran[];
  wrote: Ran | undefined;
}

/**
 * The last change of the step's first goroutine that makes one, or else its last condition. This says where the step took its
 * course, not that the line is wrong.
 */
export function decisionIn(code: CodeOfRun, step: RecordedStep): Decision | undefined {
  const ran = code.ranIn(step);
  const named = ran.findLast(({ statement: { file, line } }) => isAt(step.named, `${file}:${line}`));
  const writers = new Set(step.changes?.map((change) => (isOfTime(change) ? undefined : code.statementAt(change[2]))));
  const writes = ran.filter(({ statement }) => writers.has(statement));
  const write = writes.findLast(({ turn }) => turn === writes[0]?.turn);
  if (named === undefined && write !== undefined) return decisionFor(ran, write.statement);
  const decided = named ?? ran.findLast((each) => each.turn === 0 && isCondition(each)) ?? ran.at(-1);
  return decided && { decided, shown: [decided], wrote: undefined };
}

/** The last execution of a statement, with the condition that led to it. */
export function decisionFor(ran: readonly Ran[], statement: Statement): Decision | undefined {
  const position = ran.findLastIndex((each) => each.statement === statement);
  const wrote = ran[position];
  if (wrote === undefined) return undefined;
  const decided = ran[guardOf(ran, position)] ?? wrote;
  const isOneLine = decided.statement.line === statement.line && decided.statement.file === statement.file;
  return { decided, shown: isOneLine ? [decided] : [decided, wrote], wrote };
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
