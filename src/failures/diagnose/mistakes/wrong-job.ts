import { isOutputName } from '../../../labs/mapreduce/output.ts';
import { cleanOutput, oneReducePerKey } from '../../../labs/mapreduce/properties.ts';
import { field, nameOf, shorten } from '../../record/describe-step.ts';
import { type FileOperation, fileOperationsOf, showFileOperation } from '../../record/file-operations.ts';
import { taskAttemptsOf } from '../../record/task-attempts.ts';
import type { KeyEvent } from '../key-event.ts';
import type { StepCheck, Trail } from '../trail/trail.ts';
import { firstOf, mistake, msBetween, seen, stepsOf } from './detector.ts';

/** Go's `net/rpc` does not know the method that a worker calls. */
export const unknownMethod: StepCheck = ({ run }) =>
  firstOf(run.record.messages, ({ value, sent, method }) => {
    const error = run.record.texts[value ?? -1]?.startsWith('{"error":') ? field(run.value(value), 'error') : undefined;
    if (typeof error !== 'string' || !error.startsWith("rpc: can't find")) return undefined;
    return [mistake(run, sent, `calls ${method}, and gets the error ${shorten(error, 80)}`, 'rpc-name')];
  });

/** A coordinator need not believe a report that comes later than this after the task began. */
const IN_TIME_MS = 5_000;
/** A task that was done in time so often is not repeated because of a fault. */
const ROUNDS_MIN = 3;

/** A task is done in time, again and again. Its worker does not report it, or the coordinator does not count the report. */
export const ignoredReport: StepCheck = ({ run, attempt, failure }) => {
  const timely = taskAttemptsOf(run).flatMap(({ task, given, report, node, files }) => {
    const isInTime =
      report?.arrived !== undefined &&
      msBetween(run, given.sent, report.arrived) < IN_TIME_MS + msBetween(run, given.sent, given.replied);
    // Reduce tasks that all read the same files differ in their output.
    const isSame =
      task === attempt?.task &&
      (given.value === attempt.given.value || files.at(-1)?.target === attempt.files.at(-1)?.target);
    // A worker's first RPC reports nothing.
    const first = run.record.messages.find(({ from }) => from === node);
    return isInTime ? { isSame, report, isSilent: first?.method === report.method && first.args === report.args } : [];
  });
  const own = timely.filter(({ isSame }) => isSame);
  if (own.length < ROUNDS_MIN || failure.kind !== 'liveness') return undefined;
  const { report, isSilent } = own[0]!;
  const what = `${nameOf(report)} ${shorten(run.value(report.args), 100)}`;
  if (isSilent && timely.some((other) => !other.isSilent))
    return [mistake(run, report.sent, `calls ${what} without having reported its task, in ${own.length} attempts`)];
  return [mistake(run, report.arrived ?? 0, `reassigns the task after ${what}`, 'count-report')];
};

/** The maps have written files, and nobody reads any of them. */
export const unreadFiles: StepCheck = ({ run }) => {
  const all = fileOperationsOf(run);
  const made = all.filter(({ isChange, target }) => isChange && !target.includes('mr-out'));
  const names = new Set(made.map(({ target }) => target));
  const example = made.findLast(({ operation }) => operation === 'rename') ?? made[0];
  const output = all.find(({ target }) => target.startsWith('mr-out'));
  const hasReduced = run.record.steps.some(({ observes }) => observes?.some(({ topic }) => topic === 'reduce-begin'));
  if (!example || !output || hasReduced || all.some(({ isChange, name }) => !isChange && names.has(name)))
    return undefined;
  const what = `creates ${shorten(output.target)}, but has never read a file that a map task wrote`;
  return [
    seen(run, example.event, `writes ${shorten(example.target, 60)}`),
    mistake(run, output.event, what, 'read-intermediate'),
  ];
};

/** Goes back from each file of the failed attempt, or from a stray file, to the operation that has spoiled it. */
export const spoiledFile: StepCheck = (trail) => {
  const { run, attempt, failure } = trail;
  const all = fileOperationsOf(run);
  const isLeft = ({ name }: FileOperation) =>
    all.findLast((each) => each.isChange && each.name === name)?.operation === 'write';
  const isRenaming = all.some(({ operation, name }) => operation === 'rename' && name.startsWith('mr-out'));
  const isStray = ({ name }: FileOperation) =>
    isRenaming || (!isOutputName(name) && all.some(({ target }) => isOutputName(target)));
  const isAboutNames = [cleanOutput.name, oneReducePerKey.name].includes(failure.property);
  const stray = isAboutNames
    ? all.find((each) => each.isChange && each.name.startsWith('mr-out') && isLeft(each) && isStray(each))
    : undefined;
  if (stray === undefined) return firstOf(attempt?.files ?? [], (use) => spoilerOf(trail, use));
  return [
    mistake(
      run,
      stray.event,
      `writes the temporary file ${stray.name}, which is left behind and counts as output`,
      'write-and-rename',
    ),
  ];
};

function spoilerOf({ run }: Trail, use: FileOperation): KeyEvent[] | undefined {
  const attemptOf = (operation: FileOperation | undefined) =>
    taskAttemptsOf(run).find(({ files }) => files.includes(operation!));
  if (use.isChange && (use.operation !== 'write' || !isOutputName(use.name))) return undefined;
  const changes = fileOperationsOf(run).filter(
    ({ isChange, name, target }) => isChange && [name, target].includes(use.name),
  );
  // A read takes time, and returns what is there at its end.
  const [end = use] = use.isChange || use.isMissing ? [] : stepsOf(run, use.node, use.event);
  const before = changes.filter(({ event }) => event < end.event);
  const [last, next] = [before.at(-1), changes[before.length]];
  const uses: KeyEvent = { ...seen(run, use.event, showFileOperation(use)), role: 'consequence' };
  if (use.isChange) {
    const other = before.findLast((each) => each.operation === 'write' && each === last && each.node !== use.node);
    if (other === undefined || !use.isAppend) return undefined;
    return [
      seen(run, other.event, `writes ${use.name}`),
      mistake(run, use.event, `appends to ${use.name}, which ${run.name(other.node)} has written`, 'write-and-rename'),
    ];
  }
  if (use.isMissing && last !== undefined && !last.isMissing)
    return [mistake(run, last.event, `${showFileOperation(last)}, which another attempt of the task needs`), uses];
  if (use.isMissing) {
    const written =
      next && fileOperationsOf(run).findLast(({ name, event }) => name === next.name && event < next.event);
    const report = attemptOf(written)?.report;
    if (report === undefined || next === undefined || report.sent > Math.min(use.event, next.event)) return undefined;
    return [
      mistake(run, report.sent, `calls ${nameOf(report)} before it has renamed ${next.name} to ${use.name}`),
      uses,
    ];
  }
  const writes = before.slice(before.findLastIndex(({ operation }) => operation !== 'write') + 1);
  const again = writes.find(
    (write) =>
      write.isAppend &&
      writes.some(
        (other) =>
          other.args === write.args &&
          attemptOf(other) !== attemptOf(write) &&
          other.event < write.event &&
          attemptOf(other)?.task === attemptOf(write)?.task,
      ),
  );
  if (again !== undefined && writes.slice(writes.indexOf(again)).every(({ isAppend }) => isAppend))
    return [
      mistake(
        run,
        again.event,
        `appends to ${use.name} what an earlier attempt of the task has appended`,
        'write-and-rename',
      ),
      uses,
    ];
  const writer = attemptOf(writes.at(-1));
  const isUnfinished =
    writer !== undefined &&
    writer.node !== use.node &&
    (writer.steps.find(({ event }) => event > (writer.files.findLast(({ name }) => name === use.name)?.event ?? 0))
      ?.event ?? end.event) >= end.event;
  const wasWhole = before.some((each) => (attemptOf(each)?.report?.sent ?? use.event) < use.event);
  if (last === undefined || !wasWhole || !isUnfinished) return undefined;
  return [
    mistake(
      run,
      last.event,
      `writes ${use.name} in place, and has not finished when the file is read`,
      'write-and-rename',
    ),
    uses,
  ];
}

export const OF_JOBS = [unknownMethod, ignoredReport, unreadFiles, spoiledFile];
