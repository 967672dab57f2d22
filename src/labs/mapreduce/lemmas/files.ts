import type { KeyEvent } from '../../../failures/obligations/key-event.ts';
import { cause, consequence, mistake, seen } from '../../../failures/obligations/key-event.ts';
import { firstOf, type Obligation, stepsOf } from '../../../failures/obligations/obligation.ts';
import {
  type FileOperation,
  fileOperationsOf,
  showFileOperation,
  writesUpTo,
} from '../../../failures/record/file-operations.ts';
import { executionAt } from '../../../failures/slice/frames.ts';
import { SlicedRun } from '../../../failures/slice/sliced-run.ts';
import { placesIn } from '../../../runner/submission/stack-map.ts';
import type { Action } from '../../../testkit/lab-test/actions/action.ts';
import { isOutputName } from '../../../testkit/lab-test/observations/output-files.ts';
import type { RecordedRun } from '../../../testkit/lab-test/observed-run/recorded-run.ts';
import type { TextId } from '../../../testkit/lab-test/observed-run/run-record.ts';
import type { FailedJob } from './failed-job.ts';
import { operationsOnKey } from './keys.ts';
import { attemptAt, showMessage, type TaskAttempt, taskAttemptsOf } from './task-attempts.ts';

/** No other file has the name of an output file. */
export const onlyOutputLooksLikeOutput: Obligation<FailedJob> = ({ run, question: { subject } }) => {
  const all = fileOperationsOf(run).filter(({ isChange }) => isChange);
  const isRenamed = all.some(({ operation, name }) => operation === 'rename' && name.startsWith('mr-out'));
  const isLeft = ({ name }: FileOperation) => all.findLast((each) => each.name === name)?.operation === 'write';
  const made =
    all.find(({ target }) => target === subject) ??
    all.find((each) => isRenamed && each.name.startsWith('mr-out') && isLeft(each));
  if (made === undefined) return undefined;
  const found = mistake(
    run,
    made.event,
    { kind: 'uses-file', operation: showFileOperation(made) },
    'mapreduce.clean-output',
  );
  return [{ ...found, effect: made.operation === 'write' ? 'create' : 'rename' }];
};

/** An output file appears whole, and then stays as it is. */
export const outputAppearsWhole: Obligation<FailedJob> = ({ run, question }) => {
  const named = question.evidence.find(({ role }) => role === 'mistake');
  const change = fileOperationsOf(run).find(({ event, isChange }) => isChange && event === named?.event);
  if (named === undefined || change === undefined) return undefined;
  if (change.operation !== 'write') return [{ ...named, certainty: 'proved', effect: 'remove' }];
  const opening = writesUpTo(change).find(({ node }) => node === change.node) ?? change;
  return [
    {
      ...mistake(run, opening.event, { kind: 'writes-in-place', file: change.name }, 'mapreduce.atomic-output'),
      effect: 'create' as const,
    },
  ];
};

/** No operation destroys what another task has written, or spoils a file before it is used. */
export const filesStayIntact: Obligation<FailedJob> = (job) => {
  const { run, attempt } = job;
  const ofKey = operationsOnKey(job);
  const all = fileOperationsOf(run);
  const read = new Set(all.flatMap(({ operation, lastWrite }) => (operation === 'read' && lastWrite) || []));
  const found =
    firstOf(all, (each) => (read.has(each.destroys!) ? undefined : overwrite(run, each))) ??
    firstOf(ofKey.length > 0 ? ofKey : (attempt?.files ?? []), (use) => spoilerOf(run, use));
  return crashesElsewhere(job) ? undefined : found;
};

/** A spoiled file explains a crash only at a statement that handles a file, decodes one, or gives up. */
function crashesElsewhere({ run, question: { thrown, stack, event } }: FailedJob): boolean {
  const [place] = thrown === undefined ? [] : placesIn(stack);
  if (place === undefined || !(run instanceof SlicedRun)) return false;
  const { trace } = run.sources;
  const { stmt } = executionAt(trace, place, event) ?? {};
  if (stmt === undefined || stmt.text.startsWith('throw')) return false;
  return !trace.program.does(stmt, 'read', 'remove', 'decode', 'exit');
}

function overwrite(run: RecordedRun, change: FileOperation): KeyEvent[] | undefined {
  const own = attemptAt(run, change.event);
  const other = attemptAt(run, change.destroys?.event);
  if (own === undefined || other?.report === undefined || change.operation === 'remove') return undefined;
  if (own.task === other.task || own.given.value === other.given.value) return undefined;
  // Two attempts at one task may differ in their replies and in their files, but not in what they give to the application.
  const inputs = inputsOf(own);
  const others = new Set(inputsOf(other));
  if (inputs.some((input) => others.has(input))) return undefined;
  if (inputs.length === 0 || others.size === 0) {
    const replaces: Action = {
      kind: 'replaces-file-of-worker',
      file: change.target,
      worker: run.name(other.node),
      reply: showMessage(run, other.given),
    };
    return [cause(run, change.event, replaces, { effect: 'rename' })];
  }
  const what: Action = { kind: 'replaces-file-of-task', file: change.target, task: showMessage(run, other.given) };
  return [
    { ...mistake(run, change.event, what, 'mapreduce.sequential-equivalence/own-files'), effect: 'rename' as const },
  ];
}

/** The files and keys for which an attempt has called the map or the reduce function. */
function inputsOf({ steps }: TaskAttempt): TextId[] {
  return steps.flatMap(({ observes = [] }) =>
    observes.flatMap(({ topic, value }) => (topic.endsWith('-begin') ? value : [])),
  );
}

function spoilerOf(run: RecordedRun, use: FileOperation): KeyEvent[] | undefined {
  if (use.isChange && (use.operation !== 'write' || !isOutputName(use.name))) return undefined;
  const changes = fileOperationsOf(run).filter(
    ({ isChange, name, target }) => isChange && (name === use.name || target === use.name),
  );
  // A read takes time, and returns what is there at its end.
  const [end = use] = use.isChange || use.isMissing ? [] : stepsOf(run, use.node, use.event);
  const before = changes.filter(({ event }) => event < end.event);
  const last = before.at(-1);
  const uses = use.isChange
    ? []
    : [consequence(run, use.event, { kind: 'uses-file', operation: showFileOperation(use) })];
  const opens = (write: FileOperation, what: Action) => [
    { ...mistake(run, write.event, what, 'mapreduce.atomic-output'), effect: 'create' as const },
    ...uses,
  ];
  if (use.isMissing) {
    if (use.isChange || last === undefined || last.isMissing) return undefined;
    const what: Action = { kind: 'removes-needed-file', operation: showFileOperation(last) };
    return [
      { ...mistake(run, last.event, what, 'mapreduce.re-execution/keep-inputs'), effect: 'remove' as const },
      ...uses,
    ];
  }
  const makerOf = (write: FileOperation | undefined) => attemptAt(run, write?.event);
  const writes = writesUpTo(use.isChange ? use : use.lastWrite);
  const again = writes.find(
    (write) =>
      write.isAppend &&
      write.lastWrite !== undefined &&
      makerOf(write.lastWrite) !== makerOf(write) &&
      (use.isChange ||
        writes.some((other) => other.event < write.event && makerOf(other)?.task === makerOf(write)?.task)),
  );
  if (again?.lastWrite !== undefined)
    return [
      seen(run, again.lastWrite.event, { kind: 'writes-file', file: use.name }),
      ...opens(again, { kind: 'appends-to-earlier-attempt', file: use.name }),
    ];
  const writer = last?.operation === 'write' && last.node !== use.node ? makerOf(last) : undefined;
  const finished = writer?.files.findLast(({ name }) => name === use.name)?.event ?? 0;
  const isUnfinished = writer && (writer.steps.find(({ event }) => event > finished)?.event ?? end.event) >= end.event;
  const wasWhole = taskAttemptsOf(run).some(
    ({ task, report }) => task === writer?.task && report && report.sent < use.event,
  );
  if (use.isChange || !wasWhole || !isUnfinished) return undefined;
  const opening = writer.files.find(({ name, isChange }) => isChange && name === use.name) ?? use;
  return opens(opening, { kind: 'writes-while-read', file: use.name });
}
