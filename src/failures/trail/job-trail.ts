import { groupBy } from '../../base/group-by.ts';
import type { Json } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { Facts } from '../obligations/obligation.ts';
import { fileOperationsOf } from '../record/file-operations.ts';
import { type TaskAttempt, taskAttemptsOf } from '../record/task-attempts.ts';
import { type Holding, holdingsOf, pathsMarked } from './holdings.ts';

/** The changes of the coordinator's variables for a task. They are found by the numbers and names in its reply. */
export function statesOf({ run, code }: Facts, attempt: TaskAttempt): Holding[] {
  const marks = leavesOf(run.value(attempt.given.value)).map((leaf) => `[${JSON.stringify(leaf)}]`);
  const givings = taskAttemptsOf(run).flatMap(
    ({ task, given }) => (task === attempt.task && run.step(given.replied)) || [],
  );
  // The step that hands a task out may also finish another one.
  const each = givings.map((step) => (code === undefined ? [] : pathsMarked(code, [step], marks)));
  const paths = each[0]?.filter((path) => each.every((some) => some.some((other) => other.join() === path.join())));
  return code ? holdingsOf(run, code, paths?.slice(-2) ?? []) : [];
}

/** The last attempt of the task that the checker names; else of one that has missed a file, was never reported, or was repeated. */
export function failedAttempt({ run, failure: { evidence, kind } }: Facts): TaskAttempt | undefined {
  const attempts = taskAttemptsOf(run);
  const named = attempts.find(({ steps }) => steps.some(({ event }) => event === evidence.at(-1)?.event));
  const tasks = [...groupBy(attempts, ({ task }) => task).values()].reverse();
  const unfinished = tasks.find((own) => own.every(({ report }) => report === undefined));
  const [repeated = []] = tasks.sort((a, b) => b.length - a.length);
  if (named !== undefined) return attempts.findLast(({ task }) => task === named.task);
  const made = new Set(fileOperationsOf(run).flatMap(({ isChange, target }) => (isChange ? target : [])));
  const deprived = attempts.findLast(({ files }) =>
    files.some((use) => !use.isChange && use.isMissing && made.has(use.name)),
  );
  if (kind === 'liveness') return (repeated.length > 2 ? repeated : (unfinished ?? repeated)).at(-1);
  return deprived ?? (unfinished ?? (repeated.length > 1 ? repeated : [])).at(-1);
}

function leavesOf(value: Json): Json[] {
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(leavesOf) : [value];
}
