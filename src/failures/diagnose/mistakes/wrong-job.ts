import { field, nameOf, shorten } from '../../record/describe-step.ts';
import { operationsOf } from '../../record/operations.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import { firstOf, grouped, type MistakeDetector, mistake, msBetween, seen } from './detector.ts';

/** Go's `net/rpc` does not know the method that a worker calls. */
export const unknownMethod: MistakeDetector = (run, { actual }) =>
  firstOf(run.record.messages, ({ value, sent, method }) => {
    const error = run.record.texts[value ?? -1]?.startsWith('{"error":') ? field(run.value(value), 'error') : undefined;
    if (typeof error !== 'string' || !error.startsWith("rpc: can't find")) return undefined;
    // The name may be right if Go has refused to register the type. Then the failure says why.
    const rule = actual.includes('rpc.Register') ? undefined : 'rpc-name';
    return [mistake(run, sent, `calls ${method}, and gets the error ${shorten(error, 80)}`, rule)];
  });

/** A coordinator need not believe a report that comes later than this after the task began. */
const IN_TIME_MS = 5_000;
/** A task that was done in time so often is not repeated because of a fault. */
const ROUNDS_MIN = 3;

/** A task is done and reported in time, again and again. */
export const ignoredReport: MistakeDetector = (run) => {
  const tasks = [...operationsOf(run).values()]
    .flat()
    .filter(({ call, end }) => end !== undefined && msBetween(run, call, end) < IN_TIME_MS);
  const repeated = grouped(
    tasks.sort((a, b) => a.call - b.call),
    ({ method, args }) => `${method} ${args}`,
  ).sort((a, b) => b.length - a.length)[0];
  if (repeated === undefined || repeated.length < ROUNDS_MIN) return undefined;
  const reports = repeated.flatMap(({ node, end = 0 }) => {
    const next = run.record.messages.find(({ from, sent }) => from === node && sent >= end);
    const hasStopped = run.record.stops.some(
      (stop) => stop.node === node && stop.event >= end && stop.event < (next?.sent ?? 0),
    );
    return next?.arrived === undefined || hasStopped ? [] : { end, report: next, arrived: next.arrived };
  });
  if (reports.length < ROUNDS_MIN) return undefined;
  const { end, report, arrived } = reports[0]!;
  const [{ method, args }] = repeated;
  return [
    seen(run, end, `finishes the ${method} of ${shorten(run.value(args))}, the first of ${repeated.length} times`),
    mistake(
      run,
      arrived,
      `reassigns the task after ${nameOf(report)} ${shorten(run.value(report.args), 100)}`,
      'count-report',
    ),
  ];
};

interface FileUse {
  event: number;
  node: number;
  operation: string;
  name: string;
  /** The new name in a rename. */
  target: string;
}

function fileUses(run: RecordedRun): FileUse[] {
  return run.record.steps.flatMap(({ event, node, requests = [] }) =>
    requests.map(({ operation, args }) => {
      // The content of a file is long, and may have been cut off.
      const [, name = '', target = ''] = /^\["([^"]*)"(?:,"([^"]{0,200})"\])?/.exec(run.record.texts[args] ?? '') ?? [];
      return { event, node, operation, name, target: operation === 'rename' ? target : name };
    }),
  );
}

/** The maps have written files, and nobody reads any of them. */
export const unreadFiles: MistakeDetector = (run) => {
  const uses = fileUses(run);
  const made = uses.filter(
    ({ operation, target }) => /^(write|append|rename)$/.test(operation) && !target.includes('mr-out'),
  );
  const names = new Set(made.map(({ target }) => target));
  const [last, output] = [made.at(-1), uses.find(({ target }) => target.startsWith('mr-out'))];
  const hasReduced = run.record.steps.some(({ observes }) => observes?.some(({ topic }) => topic === 'reduce-begin'));
  if (
    last === undefined ||
    output === undefined ||
    hasReduced ||
    uses.some(({ operation, name }) => operation === 'read' && names.has(name))
  )
    return undefined;
  const example = made.findLast(({ operation }) => operation === 'rename') ?? made[0]!;
  return [
    seen(run, example.event, `writes ${shorten(example.target, 60)}`),
    mistake(
      run,
      output.event,
      `creates ${shorten(output.target)}, but has never read a file that a map task wrote`,
      'read-intermediate',
    ),
  ];
};

/** A file that the failure names was written under a name of the output, beside another one or by two workers. */
export const writtenInPlace: MistakeDetector = (run, { actual }) => {
  const named = new Set(actual.match(/mr-out[\w.-]*/g));
  const uses = fileUses(run);
  const isRenaming = uses.some(({ operation, name }) => operation === 'rename' && name.startsWith('mr-out'));
  const writes = uses.filter(({ operation, name }) => /^(write|append)$/.test(operation) && named.has(name));
  return firstOf(
    grouped(writes, ({ name }) => name),
    ([first, ...later]) => {
      if (isRenaming)
        return [
          mistake(
            run,
            first.event,
            `writes the temporary file ${first.name}, which is left behind and counts as output`,
            'write-and-rename',
          ),
        ];
      const second = later.find(({ node }) => node !== first.node);
      return (
        second && [
          seen(run, first.event, `writes into ${first.name}`),
          mistake(
            run,
            second.event,
            `writes into ${first.name}, as ${run.name(first.node)} has done`,
            'write-and-rename',
          ),
        ]
      );
    },
  );
};
