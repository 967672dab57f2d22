import { groupBy } from '../../../base/group-by.ts';
import { field, shorten } from '../../../failures/record/describe-step.ts';
import { type FileOperation, fileOperationsOf } from '../../../failures/record/file-operations.ts';
import { type Json, oncePerRun, type RecordedRun } from '../../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedMessage, RecordedStep } from '../../../testkit/lab-test/observed-run/run-record.ts';

/** The work of a MapReduce worker on a task that a reply of the coordinator has given it. */
export interface TaskAttempt {
  node: number;
  kind: 'map' | 'reduce';
  /** Equal for the attempts of one task: the first file that is read, or else the reply. */
  task: string;
  given: RecordedMessage;
  /** The first RPC after the last read and the last call of the application; absent: the worker has ended, or is still busy. */
  report: RecordedMessage | undefined;
  steps: RecordedStep[];
  files: FileOperation[];
}

/** The steps of a worker from one reply to the next. */
type Stretch = Pick<TaskAttempt, 'node' | 'given' | 'steps' | 'files'>;

/** All attempts that have looked for a file or called the application, in the order of their beginnings. */
export const taskAttemptsOf = oncePerRun((run): readonly TaskAttempt[] => {
  const joined: Stretch[] = [];
  const current = new Map<number, Stretch>();
  for (const stretch of stretchesOf(run)) {
    const earlier = current.get(stretch.node);
    if (earlier !== undefined && continues(stretch, earlier)) {
      earlier.steps = earlier.steps.concat(stretch.steps);
      earlier.files = earlier.files.concat(stretch.files);
    } else if (stretch.files.some(({ isChange }) => !isChange) || stretch.steps.some(({ observes }) => observes)) {
      current.set(stretch.node, stretch);
      joined.push(stretch);
    }
  }
  const mapped = new Set(joined.flatMap((each) => (calls(each, 'map-begin') && firstRead(each)) || []));
  // Reduce tasks that all read the same files differ in their output.
  const isShared = [...groupBy(joined, firstRead).values()].some(
    (same) => new Set(same.flatMap((each) => outputOf(each) ?? [])).size > 1,
  );
  return joined.map((stretch) => {
    const { steps, files, given } = stretch;
    const read = firstRead(stretch);
    const isMap = calls(stretch, 'map-begin') || (read !== undefined && (mapped.has(read) || isInput(run, stretch)));
    const worked = Math.max(
      steps.findLast(({ observes }) => observes)?.event ?? 0,
      (files.findLast(({ operation, name }) => operation === 'read' && !name.includes('mr-out'))?.event ?? -1) + 1,
    );
    const sent = steps.find(({ event, sends }) => event >= worked && sends)?.sends?.[0];
    const task = (isMap || !isShared ? read : undefined) ?? String(given.value);
    return { ...stretch, kind: isMap ? 'map' : 'reduce', task, report: run.record.messages[sent ?? -1] };
  });
});

/** The attempt that a worker's step belongs to. */
export function attemptAt(run: RecordedRun, event: number | undefined): TaskAttempt | undefined {
  return attemptsByEvent(run).get(event ?? -1);
}

const attemptsByEvent = oncePerRun(
  (run) => new Map(taskAttemptsOf(run).flatMap((attempt) => attempt.steps.map(({ event }) => [event, attempt]))),
);

/** `the map of "a.txt"`, `the reduce task that writes mr-out-3` */
export function showTask(run: RecordedRun, { kind, task, given }: TaskAttempt): string {
  if (kind === 'map') return `the map of ${shorten(task, 40)}`;
  const output = taskAttemptsOf(run).flatMap((each) => (each.task === task && outputOf(each)) || [])[0];
  return output === undefined ? `the task ${showReply(run, given)}` : `the reduce task for ${output}`;
}

/** The reply of the coordinator, without the wrapper of Go's `net/rpc`. */
function replyOf(run: RecordedRun, { value }: RecordedMessage): Json {
  return field(run.spelled(value), 'reply') ?? run.spelled(value);
}

export function showReply(run: RecordedRun, message: RecordedMessage): string {
  return shorten(replyOf(run, message), 90);
}

function stretchesOf(run: RecordedRun): Stretch[] {
  const files = groupBy(fileOperationsOf(run), ({ event }) => event);
  const stretches: Stretch[] = [];
  const current = new Map<number, Stretch>();
  for (const step of files.size === 0 ? [] : run.record.steps) {
    const { node, event } = step;
    const given = run.messageOf(step);
    // Workers may also ask each other for their values.
    if (given?.returned === event && run.name(given.to) === 'coordinator') {
      const next = { node, given, steps: [], files: [] };
      current.set(node, next);
      stretches.push(next);
    }
    current.get(node)?.steps.push(step);
    for (const operation of files.get(event) ?? []) current.get(node)?.files.push(operation);
  }
  return stretches;
}

/** A worker may send a heartbeat in the middle of a task, or its report before it renames a file. */
function continues(stretch: Stretch, earlier: Stretch): boolean {
  const first = stretch.steps.find(({ requests, observes }) => requests ?? observes);
  if (first === undefined || (calls(stretch, 'reduce-begin') && calls(earlier, 'map-begin'))) return false;
  // Go opens a folder without a recorded request. The goroutine that has got the reply was waiting for no other answer.
  const isWoken = first.goroutines?.some((each) => stretch.steps[0]?.goroutines?.includes(each));
  if ((first.told === 'answer' && !isWoken) || first.observes?.[0]?.topic.endsWith('-end')) return true;
  if (firstRead(stretch) !== undefined || first.observes !== undefined) return false;
  const [change, last] = [stretch.files.find(({ isChange }) => isChange), earlier.steps.at(-1)?.event ?? 0];
  if (change === undefined) return false;
  return (change.lastWrite?.event ?? Number.NaN) <= last || !earlier.files.some(({ isChange }) => isChange);
}

function calls({ steps }: Stretch, topic: string): boolean {
  return steps.some(({ observes }) => observes?.some((each) => each.topic === topic));
}

function firstRead({ files }: Stretch): string | undefined {
  return files.find(({ operation, name }) => operation === 'read' && !name.includes('mr-out'))?.name;
}

function outputOf({ files }: Stretch): string | undefined {
  return files.findLast(({ isChange, target }) => isChange && /^mr-out-\d{1,3}$/.test(target))?.target;
}

/** A worker that has ended before its call of the map function has read one file: the one that the reply names. */
function isInput(run: RecordedRun, { files: [read, ...rest], given }: Stretch): boolean {
  const isNamed = run.record.texts[given.value ?? -1]?.includes(`${read?.name}"`) === true;
  return isNamed && read?.lastWrite === undefined && !rest.some(({ operation }) => operation !== 'list');
}
