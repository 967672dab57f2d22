// The values that the observations of a MapReduce job share, with their words and their verifiers.

import type { TaskKind } from '../../../sdk/programs/worker.ts';
import { fileArguments, filesAt, type RecordedTask, tasksOf } from '../observed-run/recorded-job.ts';
import type { RecordedRun } from '../observed-run/recorded-run.ts';
import type { RecordedStep } from '../observed-run/run-record.ts';
import { type NodeName, seconds } from './kind.ts';
import { Publications, sortedLinesOf } from './output-files.ts';
import { cut, isSameText, ROUNDING_MS, stepsOf } from './queries.ts';

export const COORDINATOR = 'coordinator';
const SHOWN_CHARS = 60;

export function showProcess(node: NodeName): string {
  return node === COORDINATOR ? 'the coordinator' : node;
}

export function isNear(aMs: number, bMs: number): boolean {
  return Math.abs(aMs - bMs) < ROUNDING_MS;
}

/** The moment of a check. The course's tests let the job end before they report a failure. */
export interface Moment {
  event: number;
  atMs: number;
  /** The process that has exited just now. */
  exited?: NodeName | undefined;
  /** True if no process runs any more. */
  isOver?: boolean;
}

export function showMoment({ atMs, exited, isOver }: Moment): string {
  if (isOver && exited !== COORDINATOR) return 'when all processes had ended';
  return exited === undefined ? `after ${seconds(atMs)}` : `when ${showProcess(exited)} exited`;
}

export function isMoment(run: RecordedRun, { atMs, exited, isOver }: Moment): boolean {
  if (isOver && !run.record.nodes.every(({ name }) => hasEnded(run, name, atMs))) return false;
  return (
    exited === undefined || stepsOf(run, exited).some((step) => step.ends !== undefined && isNear(step.atMs, atMs))
  );
}

function endMsOf(run: RecordedRun, node: NodeName): number {
  return run.record.stops.find((stop) => run.name(stop.node) === node)?.atMs ?? Number.POSITIVE_INFINITY;
}

export function hasEnded(run: RecordedRun, node: NodeName, atMs: number): boolean {
  return endMsOf(run, node) < atMs + ROUNDING_MS;
}

/** A test may end a process right after it has seen it run. */
export function runsAt(run: RecordedRun, node: NodeName, atMs: number): boolean {
  return run.record.nodes.some(({ name }) => name === node) && endMsOf(run, node) > atMs - ROUNDING_MS;
}

/** A call of the application's map or reduce function. */
export interface Task {
  node: NodeName;
  task: TaskKind;
  /** The file that is mapped, or the key that is reduced. */
  name: string;
  beginMs: number;
  /** `lost` means that the worker ended before the call did. */
  state: 'running' | 'finished' | 'lost';
}

/** The state of a call, as a clause that follows its worker. */
export const TASK_STATES: Readonly<Record<Task['state'], string>> = {
  running: 'is still working on it',
  finished: 'finished it',
  lost: 'crashed or exited before finishing it',
};

/** The calls that are certainly for a file or key. Of an input with a path, the last part is enough. */
export function callsFor(run: RecordedRun, { task, name }: Pick<Task, 'task' | 'name'>): RecordedTask[] {
  const path = task === 'map' && name.includes('/') ? name.slice(name.lastIndexOf('/')) : undefined;
  return tasksOf(run).filter(
    (call) => call.task === task && (call.name === name || (path !== undefined && `/${call.name}`.endsWith(path))),
  );
}

/** The same, and those whose names agree as far as they have not been cut. */
export function possibleCallsFor(run: RecordedRun, seen: Pick<Task, 'task' | 'name'>): RecordedTask[] {
  const certain = new Set(callsFor(run, seen));
  return tasksOf(run).filter(
    (call) => certain.has(call) || (call.task === seen.task && isSameText(call.name ?? '…', seen.name)),
  );
}

export function isTask(run: RecordedRun, seen: Task, { event, atMs }: Moment): boolean {
  return possibleCallsFor(run, seen).some(({ node, begun, ended }) => {
    if (node !== seen.node || !isNear(begun.atMs, seen.beginMs)) return false;
    if (seen.state === 'finished') return ended !== undefined && ended.event <= event;
    return (ended?.event ?? event) >= event && (seen.state === 'lost' ? hasEnded : runsAt)(run, node, atMs);
  });
}

export function isUnmapped(run: RecordedRun, name: string, event: number): boolean {
  return callsFor(run, { task: 'map', name }).every(({ ended }) => (ended?.event ?? event) >= event);
}

export function publicationsAt(run: RecordedRun, event: number): Publications<number> {
  const publications = new Publications<number>();
  for (const { node, observes = [], requests = [] } of run.record.steps.slice(0, run.positionAt(event) + 1)) {
    for (const { topic } of observes) publications.noteCall(node, topic);
    for (const { operation, args } of requests) {
      const [name = '', second = ''] = fileArguments(run, args);
      publications.noteOperation(node, operation, name, second);
    }
  }
  return publications;
}

/** The lines of the output at an event; undefined if the record leaves them in doubt. */
export function linesAt(run: RecordedRun, event: number): string[] | undefined {
  const files = filesAt(run, event);
  const names = publicationsAt(run, event).outputsAmong([...files.keys()]);
  const texts = names.map((name) => files.get(name));
  return texts.includes(undefined) ? undefined : sortedLinesOf(texts.join('\n'));
}

/** The ways in which an output differs from the `lines` lines of a sequential run. Equal lines count once. */
export interface Difference {
  lines: number;
  missing?: { count: number; example: string } | undefined;
  wrong?: { count: number; example: string } | undefined;
  /** The file that holds a wrong line, or else the one that a worker has written after it had reduced a missing key. */
  file?: ({ last: LastChange } & ({ holds: string } | { reducer: NodeName; key: string })) | undefined;
}

/** The last operation on an output file. A rename removes one name, and writes another. */
export interface LastChange {
  name: string;
  node: NodeName;
  does: 'write' | 'remove';
  event: number;
  atMs: number;
}

/** Whoever writes a file is rarely the cause of its wrong lines. So a worker is named only if it has undone another's work. */
function showFile(file: NonNullable<Difference['file']>): string {
  const { name, node, does, atMs } = file.last;
  if ('holds' in file) return `'${file.holds.slice(0, SHOWN_CHARS)}' is in ${name}`;
  const link = `${file.reducer} reduced '${file.key.slice(0, SHOWN_CHARS)}', and then wrote ${name}`;
  if (does === 'write' && node === file.reducer) return link;
  const change = does === 'write' ? 'was the last to write' : 'removed';
  return `${link}; ${showProcess(node)} ${change} that file, at ${Math.round(atMs)} ms`;
}

/** The steps up to an event that have changed a file. */
function changesOf(run: RecordedRun, name: string, event: number): RecordedStep[] {
  const changes = ({ operation, args }: NonNullable<RecordedStep['requests']>[number]) => {
    const [first, second] = fileArguments(run, args);
    if (operation === 'rename') return first === name || second === name;
    return operation === 'link' ? second === name : (operation === 'write' || operation === 'remove') && first === name;
  };
  return run.record.steps.filter((step) => step.event <= event && step.requests?.some(changes));
}

function isFile(run: RecordedRun, file: NonNullable<Difference['file']>, event: number): boolean {
  const { last } = file;
  const changes = changesOf(run, last.name, event);
  const isBy = (node: NodeName) => (step: RecordedStep) => run.name(step.node) === node;
  // A node that is killed in a step may not get to the operation.
  const isCutShort = (step: RecordedStep) =>
    run.record.stops.some((stop) => stop.node === step.node && stop.event === step.event);
  const isLast =
    changes.filter(isBy(last.node)).some((step) => step.event === last.event) &&
    changes.every((step) => step.event <= last.event || step.event === event || isCutShort(step));
  if (!isLast) return false;
  if ('holds' in file) {
    const text = filesAt(run, event).get(last.name);
    return text === undefined || sortedLinesOf(text).some((line) => cut(line) === file.holds);
  }
  return possibleCallsFor(run, { task: 'reduce', name: file.key }).some(
    ({ node, begun }) => node === file.reducer && changes.filter(isBy(node)).some((step) => step.event >= begun.event),
  );
}

export function showDifference(difference: Difference): string {
  const counts = (['missing', 'wrong'] as const)
    .flatMap((what) => {
      const { count, example } = difference[what] ?? {};
      const shown = `'${example?.slice(0, SHOWN_CHARS)}'`;
      if (count === undefined) return [];
      if (count === 1) return `1 line is ${what}: ${shown}`;
      return `${count} ${what === 'wrong' && difference.missing ? '' : 'lines '}are ${what}: ${shown}, …`;
    })
    .join('; ');
  return difference.file === undefined ? counts : `${counts}\n${showFile(difference.file)}`;
}

export function isDifference(run: RecordedRun, { lines, missing, wrong, file }: Difference, event: number): boolean {
  if (file !== undefined && !isFile(run, file, event)) return false;
  const found = linesAt(run, event);
  return (
    found === undefined ||
    (new Set(found).size === lines - (missing?.count ?? 0) + (wrong?.count ?? 0) &&
      (missing === undefined || !found.includes(missing.example)) &&
      (wrong === undefined || found.some((line) => cut(line) === wrong.example)))
  );
}

/** How far a job has got. */
export interface Progress {
  unmapped: string[];
  /** The last call for the first of these files. */
  lastMap?: Task | undefined;
  /** The number of keys that have been reduced. */
  reduced: number;
  output: Difference;
}

export function showProgress({ unmapped, lastMap, reduced, output }: Progress): string {
  const [{ length }, [open], keys] = [unmapped, unmapped, output.lines];
  if (open !== undefined) {
    const last =
      lastMap === undefined
        ? `'${open}' was never passed to the map function`
        : `${lastMap.node} was the last to start on '${open}', at ${Math.round(lastMap.beginMs)} ms, and ${TASK_STATES[lastMap.state]}`;
    return `${length} ${length === 1 ? 'file was' : 'files were'} not mapped; ${last}`;
  }
  // The test sees the application's functions return, but not whether a task stores and reports their results.
  const returned = 'the map function had returned for all files, and the reduce function for';
  if (reduced < keys) return `${returned} ${reduced} of ${keys} keys`;
  const difference = showDifference(output);
  return `${returned} all keys${difference && `, but in the output ${difference}`}`;
}

export function isProgress(run: RecordedRun, progress: Progress, moment: Moment): boolean {
  const { unmapped, lastMap, reduced, output } = progress;
  const { event } = moment;
  const [open] = unmapped;
  const last = open && callsFor(run, { task: 'map', name: open }).findLast(({ begun }) => begun.event <= event);
  const keys = new Set(
    tasksOf(run).flatMap(({ task, name, ended }) => (task === 'reduce' && ended && ended.event <= event ? [name] : [])),
  );
  return (
    unmapped.every((name) => isUnmapped(run, name, event)) &&
    (lastMap === undefined ? !last : isTask(run, lastMap, moment) && (!last || last.node === lastMap.node)) &&
    (keys.size === reduced || keys.has(undefined)) &&
    isDifference(run, output, event)
  );
}
