import { groupBy } from '../../base/group-by.ts';
import type { RecordedMessage, RecordedStep } from '../../labs/lab-test/observed-run/run-record.ts';
import { type FileOperation, fileOperationsOf } from './file-operations.ts';
import { oncePerRun } from './once-per-run.ts';

/** The work of a MapReduce worker between a reply of the coordinator and the worker's next RPC. */
export interface TaskAttempt {
  node: number;
  /** Equal for the attempts of one task: the first file that is read, or else the reply. */
  task: string;
  given: RecordedMessage;
  /** The next RPC; absent: the worker has ended, or is still busy. */
  report: RecordedMessage | undefined;
  steps: RecordedStep[];
  files: FileOperation[];
}

/** All attempts that have looked for a file or called the application, in the order of their beginnings. */
export const taskAttemptsOf = oncePerRun((run): readonly TaskAttempt[] => {
  const files = groupBy(fileOperationsOf(run), ({ event }) => event);
  if (files.size === 0) return [];
  const attempts: TaskAttempt[] = [];
  const current = new Map<number, TaskAttempt>();
  for (const step of run.record.steps) {
    const { node, event, told, sends = [] } = step;
    const given = run.messageOf(step);
    if (told === 'boot') current.delete(node);
    if (given?.returned === event) {
      const next: TaskAttempt = { node, task: '', given, report: undefined, steps: [], files: [] };
      current.set(node, next);
      attempts.push(next);
    }
    const attempt = current.get(node);
    attempt?.steps.push(step);
    for (const operation of files.get(event) ?? []) attempt?.files.push(operation);
    if (attempt !== undefined) attempt.report ??= run.record.messages[sends[0] ?? -1];
  }
  return attempts
    .filter(
      ({ files, steps }) =>
        files.some(({ isChange }) => !isChange) || steps.some(({ observes }) => observes !== undefined),
    )
    .map((attempt) => {
      const read = attempt.files.find(({ operation }) => operation === 'read');
      return { ...attempt, task: read?.name ?? String(attempt.given.value) };
    });
});
