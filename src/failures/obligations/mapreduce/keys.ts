import { cutMiddle } from '../../../base/cut-middle.ts';
import { showTimes } from '../../../base/show-number.ts';
import { oneReducePerKey } from '../../../contract/mapreduce.ts';
import { isOutputName } from '../../../labs/mapreduce/output.ts';
import type { RecordedStep } from '../../../testkit/lab-test/observed-run/run-record.ts';
import { shorten } from '../../record/describe-step.ts';
import {
  type FileOperation,
  fileOperationsOf,
  showFileOperation,
  textOf,
  writesUpTo,
} from '../../record/file-operations.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import { attemptAt, showReply, showTask, type TaskAttempt, taskAttemptsOf } from '../../record/task-attempts.ts';
import type { Effect } from '../../source/effects.ts';
import type { Trail } from '../../trail/trail.ts';
import type { KeyEvent } from '../key-event.ts';
import type { Obligation } from '../obligation.ts';
import { asMistake, cause, consequence, firstOf, mistake, seen } from '../obligation.ts';
import { coordinatorOf, exitsOf } from './job-steps.ts';
import { endingOf } from './order.ts';

/** A file as a task has left it. */
interface Product {
  maker: TaskAttempt;
  /** The operation that has given the file its last name. */
  naming: FileOperation;
  /** Does it hold the key that is wrong in the output? */
  hasKey: boolean;
}

/** The values of a key are counted once, and the key is reduced once. */
export const reducesKeyOnce: Obligation<Trail> = (trail) => {
  const { run, failure } = trail;
  const key = shorten(failure.subject ?? null);
  const reducers = reducersOf(trail);
  const [first] = reducers;
  if (first === undefined) return undefined;
  const twice = firstOf(reducers, ({ attempt }) => readsOneTaskTwice(trail, attempt));
  if (twice !== undefined) return twice;
  const unsorted = reducers.find(({ times }) => times > 1);
  if (unsorted !== undefined) {
    const what = `calls the reduce function ${showTimes(unsorted.times)} for ${key} in one task`;
    return [{ ...mistake(run, unsorted.step.event, what, 'group-by-key'), effect: 'callback' }];
  }
  const second = reducers.find(({ attempt }) => attempt.task !== first.attempt.task);
  const [own, other] = [first, second].map(
    (each) => each && sourcesOf(trail, each.attempt).filter(({ hasKey }) => hasKey),
  );
  const [one, two] = [own?.[0], other?.[0]];
  if (second === undefined || one === undefined || two === undefined) return undefined;
  const shared = other?.find(({ naming }) => own?.some((each) => each.naming.target === naming.target));
  if (shared !== undefined)
    return [reading(run, second.attempt, shared, `, which ${showTask(run, first.attempt)} has read, too`)];
  const what = `puts ${key} into ${two.naming.target}, but ${showTask(run, one.maker)} has put it into ${one.naming.target}`;
  return [asMistake(partitioning(trail, two.maker, what))];
};

/** A reduce task needs one file from each map task. */
function readsOneTaskTwice(trail: Trail, attempt: TaskAttempt): KeyEvent[] | undefined {
  const { run } = trail;
  const sources = sourcesOf(trail, attempt);
  const all = productsOf(trail, 'map');
  return firstOf(sources, (source) => {
    if (sources.filter((each) => each === source).length > 1)
      return [asMistake(reading(run, attempt, source, ' twice'))];
    const other = sources.find(
      ({ maker, naming }) => maker.task === source.maker.task && naming.target !== source.naming.target,
    );
    // A solution may have a file for each key.
    const isFew = all.filter(({ maker }) => maker === source.maker).length <= taskAttemptsOf(run).length;
    if (other === undefined || !isFew) return undefined;
    const both = `, and has read ${source.naming.target}: both come from ${showTask(run, source.maker)}`;
    return [naming(run, other), reading(run, attempt, other, both)];
  });
}

/** A reduce task reads each file into which a map task has written the key. */
export const readsEveryFile: Obligation<Trail> = (trail) => {
  const { run } = trail;
  const reduces = taskAttemptsOf(run).filter(({ kind }) => kind === 'reduce');
  const read = reduces.flatMap((attempt) => sourcesOf(trail, attempt));
  const unread = productsOf(trail, 'map').find(
    ({ hasKey, maker, naming }) =>
      hasKey &&
      !isOutputName(naming.target) &&
      maker.report &&
      !read.some((each) => each.hasKey && each.maker.task === maker.task),
  );
  if (unread === undefined) return undefined;
  const { target } = unread.naming;
  const tries = reduces.flatMap(({ files }) => files.filter(({ operation }) => operation === 'read'));
  const reducer = reducersOf(trail)[0]?.attempt ?? (read.length === 0 ? reduces[0] : undefined);
  if (reducer !== undefined) {
    const reads = reducer.files.filter(({ isChange }) => !isChange);
    const last = reads.find(({ isMissing }) => isMissing) ?? tries.findLast((each) => reads.includes(each)) ?? reads[0];
    const event = last?.event ?? reducer.given.returned ?? 0;
    const what = last === undefined ? 'starts a reduce task' : showFileOperation(last);
    const effect = 'read';
    // A task that reduces the key has got its values in some way, if only by RPC.
    const found =
      read.length > 0 || reducersOf(trail).length > 0
        ? cause(run, event, `${what}, but never reads ${target}`)
        : mistake(run, event, `${what}, and has never read a file that a map task wrote`, 'read-intermediate');
    // A task that finds all the files that it looks for has their names right.
    const isNamedWell = read.length > 0 && last?.operation === 'read' && !last.isMissing;
    const written = naming(run, unread);
    return [isNamedWell ? seen(run, written.event, `writes ${target}`) : written, { ...found, effect }];
  }
  const lost = seen(run, unread.naming.event, `writes ${target}, which no reduce task reads`);
  const again = reduces.find((each) =>
    reduces.some(
      (other) =>
        other.task === each.task && (other.report || other.node !== each.node) && other.given.sent < each.given.sent,
    ),
  );
  if (again?.given.replied !== undefined && run.record.faults.length === 0)
    return [lost, cause(run, again.given.replied, `gives out ${showReply(run, again.given)} a second time`)];
  const exit = exitsOf(run).find(({ node }) => node === coordinatorOf(run));
  const state = `, although no reduce task has read ${target}`;
  return exit && [lost, ...endingOf(trail, exit, state)];
};

/** The key gets from the map tasks to its line in the output. */
export const keyReachesOutput: Obligation<Trail> = (trail) => {
  const { run, failure } = trail;
  const attempts = taskAttemptsOf(run);
  const maps = attempts.filter(({ kind }) => kind === 'map');
  if (failure.subject === undefined)
    return maps[0] && failure.property === oneReducePerKey.name
      ? [partitioning(trail, maps[0], 'partitions its keys')]
      : undefined;
  const key = shorten(failure.subject);
  const reducer = reducersOf(trail).findLast(({ attempt }) => attempt.report) ?? reducersOf(trail).at(-1);
  if (reducer === undefined) {
    const reader = attempts.find((each) => sourcesOf(trail, each).some(({ hasKey }) => hasKey));
    const source = reader && sourcesOf(trail, reader).find(({ hasKey }) => hasKey);
    if (reader === undefined || source === undefined) return maps[0] && lostInMap(trail, maps[0], key);
    const { target, event } = source.naming;
    const read = reader.files.find(({ operation, name }) => operation === 'read' && name === target);
    // A reader gets only the bytes that a file has at that time.
    if (read && source.maker.files.some((each) => each.isChange && each.name === target && each.event >= read.event)) {
      const writes = `writes ${target} in place, and has not finished when the file is read`;
      return [cause(run, event, writes, { effect: 'create' }), consequence(run, read.event, showFileOperation(read))];
    }
    const step = reader.steps.findLast(({ observes }) => observes);
    const what = `has read ${key} in ${target}, but never calls the reduce function for it`;
    if (step !== undefined) return [asMistake(cause(run, step.event, what, { effect: 'callback' }))];
    const effect = 'decode';
    return [writing(trail, source), cause(run, lastWith(trail, reader, effect), what, { effect })];
  }
  const { attempt, step } = reducer;
  const product = productsOf(trail, 'reduce').findLast(({ maker, hasKey }) => maker === attempt && hasKey);
  const end = attempt.steps.find((each) => calls(trail, each, 'reduce-end') > 0) ?? step;
  const printing = { effect: 'print' as const };
  const lines = attempt.files
    .flatMap((write) => textOf(run, write))
    .join('')
    .split('\n');
  const line =
    lines.find((each) => each.startsWith(`${failure.subject} `)) ??
    lines.find((each) => each.includes(`${failure.subject}`));
  const silent = cause(run, end.event, `reduces ${key}, but writes no line for it`, printing);
  // The record has only the beginning of a very long text.
  if (line === undefined)
    return [attempt.report && !lines.some((each) => each.includes('…')) ? asMistake(silent) : silent];
  const hasLine = (write: FileOperation) => `\n${textOf(run, write)}`.includes(`\n${line}\n`);
  const emptying = attempt.files.find(
    ({ operation, destroys }) => operation === 'write' && writesUpTo(destroys).some(hasLine),
  );
  if (product === undefined && emptying !== undefined)
    return [
      {
        ...mistake(run, emptying.event, `empties ${emptying.name}, which holds the line for ${key}`),
        effect: 'create',
      },
    ];
  // The last line needs no line break.
  const keys = attempt.steps.flatMap(({ observes = [] }) => observes.filter(({ topic }) => topic === 'reduce-begin'));
  if (!line.startsWith(`${failure.subject} `) || (lines.length === 1 && keys.length > 1))
    return [{ ...mistake(run, end.event, `writes ${shorten(line, 48)} for ${key}`, 'line-format'), ...printing }];
  if (product !== undefined && !isOutputName(product.naming.target)) {
    const last = attempt.files.findLast(({ isChange }) => isChange) ?? product.naming;
    const what = `${showFileOperation(last)}; the line for ${key} stays in ${product.naming.target}`;
    return [cause(run, last.event, what, { effect: last.operation === 'rename' ? 'rename' : 'create' })];
  }
  const [source] = sourcesOf(trail, attempt).filter(({ hasKey }) => hasKey);
  const missing = attempt.files.find(({ operation, isMissing }) => operation === 'read' && isMissing);
  return [
    ...(source === undefined ? [] : [writing(trail, source)]),
    ...(missing === undefined ? [] : [consequence(run, missing.event, showFileOperation(missing))]),
    cause(run, step.event, `reduces ${key}, and writes ${shorten(line, 48)}`, { effect: 'callback' }),
  ];
};

function lostInMap(trail: Trail, map: TaskAttempt, key: string): KeyEvent[] {
  const { run } = trail;
  const missing = fileOperationsOf(run).find(({ operation, isMissing }) => operation === 'read' && isMissing);
  const event = lastWith(trail, map, 'print');
  return [
    cause(run, event, `writes its intermediate files; those of all map tasks lack ${key}`, {
      effect: 'print',
    }),
    ...(missing === undefined ? [] : [consequence(run, missing.event, showFileOperation(missing))]),
  ];
}

function naming(run: RecordedRun, { naming: { event, target } }: Product): KeyEvent {
  return cause(run, event, `writes ${cutMiddle(target, 60)}`, { effect: 'rename' });
}

function writing(trail: Trail, { maker, naming: { event, target } }: Product): KeyEvent {
  const steps = maker.steps.filter((step) => step.event <= event);
  const what = `writes ${shorten(trail.failure.subject ?? null)} for ${target}`;
  return cause(trail.run, lastWith(trail, { ...maker, steps }, 'print'), what, { effect: 'print' });
}

function reading(run: RecordedRun, { files }: TaskAttempt, { naming: { target } }: Product, more: string): KeyEvent {
  const { event = 0 } = files.find(({ name }) => name === target) ?? {};
  return cause(run, event, `reads ${target}${more}`, { effect: 'read' });
}

function partitioning(trail: Trail, map: TaskAttempt, what: string): KeyEvent {
  return cause(trail.run, lastWith(trail, map, 'print'), what, { effect: 'print' });
}

/** The event of an attempt's last step with an effect, or else of its last call of the application. */
function lastWith(trail: Trail, { steps }: TaskAttempt, effect: Effect): number {
  const last =
    steps.findLast((step) => trail.code?.hasEffect(step, effect)) ?? steps.findLast(({ observes }) => observes);
  return (last ?? steps.at(-1))?.event ?? 0;
}

/** The attempts that have called the reduce function for the key. */
function reducersOf(trail: Trail): { attempt: TaskAttempt; step: RecordedStep; times: number }[] {
  return taskAttemptsOf(trail.run).flatMap((attempt) => {
    const counts = attempt.steps.map((step) => calls(trail, step, 'reduce-begin'));
    const step = attempt.steps[counts.findLastIndex((count) => count > 0)];
    return step === undefined ? [] : { attempt, step, times: counts.reduce((sum, count) => sum + count) };
  });
}

function calls({ run, failure }: Trail, { observes = [] }: RecordedStep, topic: string): number {
  return observes.filter((each) => each.topic === topic && run.value(each.value) === failure.subject).length;
}

/** The operations on the way of the failure's key from the map tasks to the output: the reads of its files, and the readers' writes. */
export function operationsOnKey(trail: Trail): FileOperation[] {
  return taskAttemptsOf(trail.run).flatMap((attempt) => {
    const names = sourcesOf(trail, attempt).flatMap(({ hasKey, naming }) => (hasKey ? naming.target : []));
    return names.length === 0 ? [] : attempt.files.filter(({ isChange, name }) => isChange || names.includes(name));
  });
}

/** The files of map tasks that an attempt has read. */
function sourcesOf(trail: Trail, { files }: TaskAttempt): Product[] {
  const products = productsOf(trail, 'map');
  return files.flatMap(({ operation, name, event }) =>
    operation === 'read'
      ? (products.findLast(({ naming }) => naming.target === name && naming.event < event) ?? [])
      : [],
  );
}

const products = new WeakMap<Trail, Product[]>();

/** The files that the tasks of one kind have left, in the order of time. The key is recognized as a word, in any encoding. */
function productsOf(trail: Trail, kind: TaskAttempt['kind']): Product[] {
  const { run, failure } = trail;
  const letter = '[\\p{L}\\d.-]';
  const key = String(failure.subject ?? '').replace(/[$(-+.?[-^{-}]/g, '\\$&');
  const word = new RegExp(`(?<!${letter})${key}(?!${letter})`, 'u');
  const all =
    products.get(trail) ??
    taskAttemptsOf(run)
      .flatMap((maker) => {
        const left = new Map<string, FileOperation>();
        for (const each of maker.files.filter(
          ({ isChange, operation, isMissing }) => isChange && (operation === 'write' || !isMissing),
        )) {
          left.delete(each.name);
          if (each.operation !== 'remove') left.set(each.target, each);
        }
        return [...left.values()].map((last) => {
          const writes = writesUpTo(last.operation === 'write' ? last : last.lastWrite).filter(
            ({ event }) => attemptAt(run, event) === maker,
          );
          const hasKey = key !== '' && writes.some((write) => word.test(textOf(run, write)));
          return { maker, naming: last.operation === 'write' ? (writes[0] ?? last) : last, hasKey };
        });
      })
      .sort((a, b) => a.naming.event - b.naming.event);
  products.set(trail, all);
  return all.filter(({ maker }) => maker.kind === kind);
}
