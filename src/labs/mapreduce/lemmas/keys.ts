import { cutMiddle } from '../../../base/cut-middle.ts';
import type { KeyEvent } from '../../../failures/obligations/key-event.ts';
import { asMistake, cause, mistake } from '../../../failures/obligations/key-event.ts';
import { firstOf, type Obligation } from '../../../failures/obligations/obligation.ts';
import { shorten } from '../../../failures/record/describe-step.ts';
import { type FileOperation, textOf, writesUpTo } from '../../../failures/record/file-operations.ts';
import type { Action } from '../../../testkit/lab-test/actions/action.ts';
import type { RecordedRun } from '../../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../../testkit/lab-test/observed-run/run-record.ts';
import type { FailedJob } from './failed-job.ts';
import { attemptAt, showTask, type TaskAttempt, taskAttemptsOf } from './task-attempts.ts';

/** A file as a task has left it. */
interface Product {
  maker: TaskAttempt;
  /** The operation that has given the file its last name. */
  naming: FileOperation;
  /** Does it hold the key that is wrong in the output? */
  hasKey: boolean;
}

/** The values of a key are counted once, and the key is reduced once. */
export const reducesKeyOnce: Obligation<FailedJob> = (job) => {
  const { run, question } = job;
  const key = shorten(question.subject ?? null);
  const reducers = reducersOf(job);
  const [first] = reducers;
  if (first === undefined) return undefined;
  const twice = firstOf(reducers, ({ attempt }) => readsOneTaskTwice(job, attempt));
  if (twice !== undefined) return twice;
  const unsorted = reducers.find(({ times }) => times > 1);
  if (unsorted !== undefined) {
    const what: Action = { kind: 'reduces-key-again', times: unsorted.times, key };
    return [
      {
        ...mistake(run, unsorted.step.event, what, 'mapreduce.sequential-equivalence/group-by-key'),
        effect: 'callback',
      },
    ];
  }
  const second = reducers.find(({ attempt }) => attempt.task !== first.attempt.task);
  const [own, other] = [first, second].map(
    (each) => each && sourcesOf(job, each.attempt).filter(({ hasKey }) => hasKey),
  );
  const one = own?.[0];
  const two = other?.[0];
  if (second === undefined || one === undefined || two === undefined) return undefined;
  const shared = other?.find(({ naming }) => own?.some((each) => each.naming.target === naming.target));
  if (shared !== undefined)
    return [
      reading(run, second.attempt, shared, {
        kind: 'reads-file-of-other-task',
        file: shared.naming.target,
        task: showTask(run, first.attempt),
      }),
    ];
  const what: Action = {
    kind: 'puts-key-elsewhere',
    key,
    file: two.naming.target,
    task: showTask(run, one.maker),
    otherFile: one.naming.target,
  };
  return [asMistake(cause(run, lastWriting(job, two.maker), what, { effect: 'print' }))];
};

/** A reduce task needs one file from each map task. */
function readsOneTaskTwice(job: FailedJob, attempt: TaskAttempt): KeyEvent[] | undefined {
  const { run } = job;
  const sources = sourcesOf(job, attempt);
  const all = productsOf(job);
  return firstOf(sources, (source) => {
    if (sources.filter((each) => each === source).length > 1)
      return [asMistake(reading(run, attempt, source, { kind: 'reads-file-twice', file: source.naming.target }))];
    const other = sources.find(
      ({ maker, naming }) => maker.task === source.maker.task && naming.target !== source.naming.target,
    );
    // A solution may have a file for each key.
    const isFew = all.filter(({ maker }) => maker === source.maker).length <= taskAttemptsOf(run).length;
    if (other === undefined || !isFew) return undefined;
    const both: Action = {
      kind: 'reads-task-twice',
      file: other.naming.target,
      otherFile: source.naming.target,
      task: showTask(run, source.maker),
    };
    return [naming(run, other), reading(run, attempt, other, both)];
  });
}

function naming(run: RecordedRun, { naming: { event, target } }: Product): KeyEvent {
  return cause(run, event, { kind: 'writes-file', file: cutMiddle(target, 60) }, { effect: 'rename' });
}

function reading(run: RecordedRun, { files }: TaskAttempt, { naming: { target } }: Product, action: Action): KeyEvent {
  const { event = 0 } = files.find(({ name }) => name === target) ?? {};
  return cause(run, event, action, { effect: 'read' });
}

/** The event of an attempt's last step that writes, or else of its last call of the application. */
function lastWriting({ code }: FailedJob, { steps }: TaskAttempt): number {
  const last = steps.findLast((step) => code?.hasEffect(step, 'print')) ?? steps.findLast(({ observes }) => observes);
  return (last ?? steps.at(-1))?.event ?? 0;
}

/** The attempts that have called the reduce function for the key. */
function reducersOf(job: FailedJob): { attempt: TaskAttempt; step: RecordedStep; times: number }[] {
  return taskAttemptsOf(job.run).flatMap((attempt) => {
    const counts = attempt.steps.map((step) => calls(job, step, 'reduce-begin'));
    const step = attempt.steps[counts.findLastIndex((count) => count > 0)];
    return step === undefined ? [] : { attempt, step, times: counts.reduce((sum, count) => sum + count) };
  });
}

function calls({ run, question }: FailedJob, { observes = [] }: RecordedStep, topic: string): number {
  return observes.filter((each) => each.topic === topic && run.value(each.value) === question.subject).length;
}

/** The operations on the way of the failure's key from the map tasks to the output: the reads of its files, and the readers' writes. */
export function operationsOnKey(job: FailedJob): FileOperation[] {
  return taskAttemptsOf(job.run).flatMap((attempt) => {
    const names = sourcesOf(job, attempt).flatMap(({ hasKey, naming }) => (hasKey ? naming.target : []));
    return names.length === 0 ? [] : attempt.files.filter(({ isChange, name }) => isChange || names.includes(name));
  });
}

/** The files of map tasks that an attempt has read. */
function sourcesOf(job: FailedJob, { files }: TaskAttempt): Product[] {
  const products = productsOf(job);
  return files.flatMap(({ operation, name, event }) =>
    operation === 'read'
      ? (products.findLast(({ naming }) => naming.target === name && naming.event < event) ?? [])
      : [],
  );
}

const products = new WeakMap<FailedJob, Product[]>();

/** The files that map tasks have left, in the order of time. The key is recognized as a word, in any encoding. */
function productsOf(job: FailedJob): Product[] {
  const known = products.get(job);
  if (known !== undefined) return known;
  const { run, question } = job;
  const letter = '[\\p{L}\\d.-]';
  const key = String(question.subject ?? '').replace(/[$(-+.?[-^{-}]/g, '\\$&');
  const word = new RegExp(`(?<!${letter})${key}(?!${letter})`, 'u');
  const maps = taskAttemptsOf(run).filter(({ kind }) => kind === 'map');
  const all = maps.flatMap((maker) => {
    const left = new Map<string, FileOperation>();
    for (const each of maker.files) {
      if (!each.isChange || (each.isMissing && each.operation !== 'write')) continue;
      left.delete(each.name);
      if (each.operation !== 'remove') left.set(each.target, each);
    }
    return [...left.values()].map((last) => {
      const isWrite = last.operation === 'write';
      const writes = writesUpTo(isWrite ? last : last.lastWrite).filter(({ event }) => attemptAt(run, event) === maker);
      const hasKey = key !== '' && writes.some((write) => word.test(textOf(run, write)));
      return { maker, naming: isWrite ? (writes[0] ?? last) : last, hasKey };
    });
  });
  all.sort((a, b) => a.naming.event - b.naming.event);
  products.set(job, all);
  return all;
}
