import { basename } from 'node:path';
import { cutMiddle } from '../../../base/cut-middle.ts';
import type { KeyEvent } from '../../../failures/obligations/key-event.ts';
import { asConsequence, asMistake, cause, mistake } from '../../../failures/obligations/key-event.ts';
import { firstOf, type Obligation, stepsOf } from '../../../failures/obligations/obligation.ts';
import type { Ran } from '../../../failures/own-code/code-of-run.ts';
import { shorten } from '../../../failures/record/describe-step.ts';
import {
  type FileOperation,
  fileOperationsOf,
  showFileOperation,
  textOf,
  writesUpTo,
} from '../../../failures/record/file-operations.ts';
import type { Focus } from '../../../failures/slice/focus.ts';
import type { Action } from '../../../testkit/lab-test/actions/action.ts';
import { isOutputName } from '../../../testkit/lab-test/observations/output-files.ts';
import type { RecordedRun } from '../../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../../testkit/lab-test/observed-run/run-record.ts';
import type { FailedJob } from './failed-job.ts';
import { surplusReport } from './job-steps.ts';
import { attemptAt, messageIn, showTask, type TaskAttempt, taskAttemptsOf } from './task-attempts.ts';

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
    if (sources.filter((each) => each === source).length > 1) {
      const reads = reading(run, attempt, source, { kind: 'reads-file-twice', file: source.naming.target });
      return listedTwice(job, attempt, source, reads) ?? [asMistake(reads)];
    }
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
    const reads = reading(run, attempt, other, both);
    return listedTwice(job, attempt, other, reads) ?? [naming(run, other), reads];
  });
}

/** A worker that reads the files which its task lists is right. The coordinator has then stored the result of a task twice. */
function listedTwice(job: FailedJob, attempt: TaskAttempt, read: Product, reads: KeyEvent): KeyEvent[] | undefined {
  const { run } = job;
  const copies = sourcesOf(job, attempt).filter(({ maker }) => maker.task === read.maker.task);
  if (!copies.every((each) => isListed(run, attempt, each))) return undefined;
  const [stores] = copies.flatMap(({ naming }) => surplusReport(job, attempt.given.sent, basename(naming.target)));
  return stores && [stores, asConsequence(reads)];
}

function isListed(run: RecordedRun, { given }: TaskAttempt, { naming }: Product): boolean {
  return run.record.texts[given.value ?? -1]?.includes(`${basename(naming.target)}"`) === true;
}

/** The reduce task of a key reads a file of every map task that has emitted the key. */
export const readsEveryMap: Obligation<FailedJob> = (job) => {
  const { run, question } = job;
  const { attempt, step } = reducersOf(job).at(-1) ?? {};
  if (attempt === undefined || step === undefined) return readsNothing(job);
  const sources = sourcesOf(job, attempt);
  const missed = productsOf(job).findLast(
    ({ hasKey, maker }) => hasKey && maker.report && sources.every((each) => each.maker.task !== maker.task),
  );
  // In other designs, the values reach a reduce task in RPCs, or in files that the coordinator has merged.
  if (missed === undefined || !sources.some(({ hasKey }) => hasKey)) return undefined;
  const lack = {
    key: shorten(question.subject ?? null),
    file: missed.naming.target,
    task: showTask(run, missed.maker),
  };
  if (sources.every((each) => isListed(run, attempt, each)) && !isListed(run, attempt, missed))
    return [cause(run, attempt.given.sent, { kind: 'omits-file', worker: run.name(attempt.node), ...lack })];
  const { event } = attempt.files.find(({ operation }) => operation === 'read') ?? step;
  return [cause(run, event, { kind: 'skips-file', ...lack }, readingIn(job, event))];
};

/** The statement that reads a file in a step. The ranking would prefer the line that has chosen the kind of task. */
function readingIn({ run, code }: FailedJob, event: number): Focus {
  const step = run.step(event);
  const reads = ({ statement }: Ran) => {
    const stmt = code?.stmtOf(statement);
    return stmt !== undefined && code?.program.does(stmt, 'read');
  };
  const read = step && code?.ranIn(step).findLast(reads);
  return code && read ? { site: code.siteOf(read.statement) } : { effect: 'read' };
}

/** A job that writes its output, although nobody reads what the map tasks have written. */
function readsNothing(job: FailedJob): KeyEvent[] | undefined {
  const { run } = job;
  const all = fileOperationsOf(run);
  const [example] = productsOf(job);
  const output = all.find(({ isChange, target }) => isChange && isOutputName(target));
  const isRead = all.some(({ operation, lastWrite }) => operation === 'read' && lastWrite !== undefined);
  const given = output && stepsOf(run, output.node, 0, output.event).findLast((step) => messageIn(run, step));
  if (example === undefined || output === undefined || given === undefined || isRead) return undefined;
  const tried = all.find(({ node, event, isChange }) => node === output.node && event >= given.event && !isChange);
  const what: Action = {
    kind: 'reads-no-result',
    operation: tried ? showFileOperation(tried) : `goes on to write ${output.target}`,
    example: example.naming.target,
  };
  return [cause(run, (tried ?? given).event, what, { effect: 'read' })];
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
  // A second attempt may have emptied a file, and not have written the key yet.
  const withKey = new Set(productsOf(job).flatMap(({ hasKey, naming }) => (hasKey ? naming.target : [])));
  return taskAttemptsOf(job.run).flatMap((attempt) => {
    const names = sourcesOf(job, attempt).flatMap(({ naming: { target } }) => (withKey.has(target) ? target : []));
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
