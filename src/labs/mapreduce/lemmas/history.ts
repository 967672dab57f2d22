import type { KeyEvent } from '../../../failures/obligations/key-event.ts';
import { stepsOf } from '../../../failures/obligations/obligation.ts';
import type { ParsedCode } from '../../../failures/own-code/parsed-code.ts';
import {
  type FileOperation,
  fileOperationsOf,
  showFileOperation,
  textOf,
} from '../../../failures/record/file-operations.ts';
import type { Row } from '../../../failures/record/row.ts';
import type { History } from '../../../failures/trail/history.ts';
import { historyOfChanges } from '../../../failures/trail/history-of.ts';
import { holdingsOf, pathsMarked } from '../../../failures/trail/holdings.ts';
import type { Json } from '../../../testkit/lab-test/observed-run/recorded-run.ts';
import type { FailedJob } from './failed-job.ts';
import { taskAttemptsOf } from './task-attempts.ts';

interface Known extends FailedJob {
  code: ParsedCode;
  keyEvents: readonly KeyEvent[];
}

/** The history of the file that has gone wrong, or else that of its task. */
export function historyOfJob(known: Known): History | undefined {
  return ofFile(known) ?? ofTask(known);
}

/** The coordinator's variables for the task of a key event. They are found by the numbers and names in the reply that hands it out. */
function ofTask(known: Known): History | undefined {
  const { run, code, keyEvents } = known;
  const isKey = (event: number | undefined) => keyEvents.some((each) => each.event === event);
  const attempts = taskAttemptsOf(run);
  const attempt = attempts.find(({ given, steps }) => isKey(given.sent) || steps.some(({ event }) => isKey(event)));
  if (attempt === undefined) return undefined;
  const marks = leavesOf(run.value(attempt.given.value)).map((leaf) => `[${JSON.stringify(leaf)}]`);
  const givings = attempts.flatMap(({ task, given }) => (task === attempt.task && run.step(given.sent)) || []);
  // The step that hands a task out may also finish another one.
  const each = givings.map((step) => pathsMarked(code, [step], marks));
  const paths = each[0]?.filter((path) => each.every((some) => some.some((other) => other.join() === path.join())));
  return historyOfChanges(code, 'the task', holdingsOf(run, code, paths?.slice(-2) ?? []));
}

function leavesOf(value: Json): Json[] {
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(leavesOf) : [value];
}

/** The file of a key event, or else one that was missed or emptied after it had been written. Its earlier names count, too. */
function ofFile(known: Known): History | undefined {
  const { run, keyEvents, attempt } = known;
  const all = fileOperationsOf(run).filter(({ operation }) => operation !== 'list');
  const fileIn = (events: readonly KeyEvent[]) =>
    all.findLast((each) => events.some(({ event }) => event === each.event));
  const isLoss = ({ destroys, operation }: FileOperation) => destroys !== undefined && operation !== 'rename';
  const lost = new Set(all.filter(isLoss).map(({ name }) => name));
  const { target: subject } =
    fileIn(keyEvents.filter(({ role }) => role === 'mistake')) ??
    attempt?.files.find(({ isMissing, isChange, name }) => isMissing && !isChange && lost.has(name)) ??
    all.find((each) => isLoss(each) && each.name.startsWith('mr-out') && textOf(run, each.destroys!) !== '') ??
    fileIn(keyEvents) ??
    {};
  if (subject === undefined) return undefined;
  const names = new Set(all.flatMap(({ name, target }) => (target === subject ? [name, target] : [])));
  const rows = all
    .filter(({ name }) => names.has(name))
    .map(
      (each): Row => ({
        event: each.event,
        node: each.node,
        // No step's own row says that a write has replaced something.
        ...(each.operation === 'write' && each.destroys
          ? { text: `overwrites ${each.name}` }
          : { text: showFileOperation(each), topic: 'file' }),
        place: lineOf(known, each),
        isLoss: isLoss(each),
      }),
    );
  return { subject, rows };
}

/** A request for a file ends its step. Buffered bytes may be written at an unrelated statement, which is not named. */
function lineOf({ run, code }: Known, { node, event, operation }: FileOperation): Row['place'] {
  const step = stepsOf(run, node, 0, event).findLast((each) => code.ranIn(each).length > 0);
  const stmts = step ? code.ranIn(step).map(({ statement }) => code.stmtOf(statement)) : [];
  const stmt = stmts.findLast((each) => each && code.program.effectsOf(each).length > 0);
  const wanted = operation === 'write' ? ['create', 'print'] : [operation === 'link' ? 'rename' : operation];
  const isIt = stmt && code.program.effectsOf(stmt).some((each) => wanted.includes(each));
  return isIt ? { file: stmt.func.file, line: stmt.line } : undefined;
}
