import { groupBy } from '../../../base/group-by.ts';
import { firstOf } from '../../../failures/obligations/obligation.ts';
import { field, shorten } from '../../../failures/record/describe-step.ts';
import { type FileOperation, fileOperationsOf } from '../../../failures/record/file-operations.ts';
import { oncePerRun, type RecordedRun } from '../../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedMessage, RecordedStep, TextId } from '../../../testkit/lab-test/observed-run/run-record.ts';

/** The request or the reply of an RPC. Mostly the workers call the coordinator, but in some designs it calls them. */
export interface Message {
  rpc: RecordedMessage;
  value: TextId | undefined;
  /** The events of the sender and of the receiver. */
  sent: number;
  arrived: number | undefined;
}

/** The work of a MapReduce worker on a task that the coordinator has given it. */
export interface TaskAttempt {
  node: number;
  kind: 'map' | 'reduce';
  /** Equal for the attempts of one task: the first file that is read, or else the coordinator's message. */
  task: string;
  given: Message;
  /** The first message to the coordinator after the last read and the last call of the application; absent: the worker has ended, or is still busy. */
  report: Message | undefined;
  steps: RecordedStep[];
  files: FileOperation[];
}

/** The steps of a worker from one message of the coordinator to the next. */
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
    const { given } = stretch;
    const read = firstRead(stretch);
    const isMap = calls(stretch, 'map-begin') || (read !== undefined && (mapped.has(read) || isInput(run, stretch)));
    const task = (isMap || !isShared ? read : undefined) ?? String(given.value);
    return { ...stretch, kind: isMap ? 'map' : 'reduce', task, report: reportOf(run, stretch) };
  });
});

function reportOf(run: RecordedRun, { steps, files }: Stretch): Message | undefined {
  const lastCall = steps.findLast(({ observes }) => observes);
  // What a worker sends while it is in the application's function is a heartbeat.
  if (lastCall?.observes?.at(-1)?.topic.endsWith('-begin')) return undefined;
  const lastRead = files.findLast(({ operation, name }) => operation === 'read' && !name.includes('mr-out'));
  const worked = Math.max(lastCall?.event ?? 0, (lastRead?.event ?? -1) + 1);
  const rpcsAt = (places: readonly number[] = []) => places.flatMap((place) => run.record.messages[place] ?? []);
  return firstOf(steps, ({ event, sends, replies }) => {
    if (event < worked) return undefined;
    const request = rpcsAt(sends).find(({ to }) => isCoordinator(run, to));
    const reply = rpcsAt(replies).find(({ from }) => isCoordinator(run, from));
    return request ? requestOf(request) : reply && replyOf(reply);
  });
}

function requestOf(rpc: RecordedMessage): Message {
  return { rpc, value: rpc.args, sent: rpc.sent, arrived: rpc.arrived };
}

export function replyOf(rpc: RecordedMessage): Message {
  return { rpc, value: rpc.value, sent: rpc.replied ?? 0, arrived: rpc.returned };
}

function isCoordinator(run: RecordedRun, node: number): boolean {
  return run.name(node) === 'coordinator';
}

/** The message of the coordinator that a worker gets in a step. Workers may also ask each other for their values. */
export function messageIn(run: RecordedRun, step: RecordedStep): Message | undefined {
  const rpc = run.messageOf(step);
  if (rpc?.returned === step.event && isCoordinator(run, rpc.to)) return replyOf(rpc);
  return rpc?.arrived === step.event && isCoordinator(run, rpc.from) ? requestOf(rpc) : undefined;
}

/** Has a report of the task, by any worker, reached the coordinator up to an event? */
export function isReported(run: RecordedRun, { task }: TaskAttempt, until: number): boolean {
  return taskAttemptsOf(run).some((each) => each.task === task && (each.report?.arrived ?? Number.NaN) <= until);
}

/** True only if the run shows that a task has been given out up to an event, and that nobody has reported it. */
export function isOpen(run: RecordedRun, attempt: TaskAttempt, until: number): boolean {
  return attempt.given.sent <= until && twinsOf(run, attempt).every((each) => !isReported(run, each, until));
}

/**
 * The attempts that may be at the same task. Two of them may read their files in different orders, and of one that has
 * ended before its first read, only the coordinator's message is known, which may have a serial number.
 */
export function twinsOf(run: RecordedRun, attempt: TaskAttempt): TaskAttempt[] {
  const read = firstRead(attempt);
  const isLater = ({ given }: TaskAttempt) => given.sent > attempt.given.sent;
  const reads = ({ files }: TaskAttempt) => files.some(({ operation, name }) => operation === 'read' && name === read);
  return taskAttemptsOf(run).filter(
    (each) => each.task === attempt.task || (read === undefined ? isLater(each) : reads(each)),
  );
}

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
  return output === undefined ? `the task ${showMessage(run, given)}` : `the reduce task for ${output}`;
}

/** A reply is shown without the wrapper of Go's `net/rpc`. */
export function showMessage(run: RecordedRun, { value }: Message): string {
  return shorten(field(run.spelled(value), 'reply') ?? run.spelled(value), 90);
}

function stretchesOf(run: RecordedRun): Stretch[] {
  const files = groupBy(fileOperationsOf(run), ({ event }) => event);
  const stretches: Stretch[] = [];
  const current = new Map<number, Stretch>();
  for (const step of files.size === 0 ? [] : run.record.steps) {
    const { node, event } = step;
    const given = messageIn(run, step);
    if (given !== undefined) {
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

/** A worker that has ended before its call of the map function has read one file: the one that its task names. */
function isInput(run: RecordedRun, { files: [read, ...rest], given }: Stretch): boolean {
  const isNamed = run.record.texts[given.value ?? -1]?.includes(`${read?.name}"`) === true;
  return isNamed && read?.lastWrite === undefined && !rest.some(({ operation }) => operation !== 'list');
}
