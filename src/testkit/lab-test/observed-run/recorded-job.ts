// The calls of map and reduce in the record of a MapReduce job, and the files of its folder.

import { argumentsOf } from '../../../harness/storage/file-operation.ts';
import type { TaskKind } from '../../../sdk/programs/worker.ts';
import { oncePerRun, type RecordedRun } from './recorded-run.ts';
import type { RecordedStep, TextId } from './run-record.ts';

/** A call of the application's map or reduce function. */
export interface RecordedTask {
  node: string;
  task: TaskKind;
  /** The file or the key. Undefined if the record has cut it. */
  name: string | undefined;
  begun: RecordedStep;
  ended?: RecordedStep;
  /** The number of workers, this one included, that were in a call of this kind when it began. */
  workersBusy: number;
}

/** All calls, in the order of their beginnings. */
export const tasksOf = oncePerRun((run): readonly RecordedTask[] => {
  const { steps, stops, texts } = run.record;
  const stoppedIn = new Map(stops.map(({ node, event }) => [node, event]));
  const all: RecordedTask[] = [];
  let open: RecordedTask[] = [];
  for (const step of steps) {
    for (const { topic, value } of step.observes ?? []) {
      const [task, edge] = topic.split('-');
      if (task !== 'map' && task !== 'reduce') continue;
      const [node, name] = [run.name(step.node), argumentsOf(`[${texts[value]}]`).map(String)[0]];
      open = open.filter(({ begun, ended }) => !ended && (stoppedIn.get(begun.node) ?? step.event) >= step.event);
      const alike = open.filter((each) => each.task === task);
      if (edge === 'begin') {
        const workersBusy = new Set([node, ...alike.map((each) => each.node)]).size;
        const call: RecordedTask = { node, task, name, begun: step, workersBusy };
        all.push(call);
        open.push(call);
      } else {
        const call = alike.find((each) => each.node === node && each.name === name);
        if (call !== undefined) call.ended = step;
      }
    }
  }
  return all;
});

/** The arguments of a file operation. Of those that the record has cut, only the file's name is left. */
export function fileArguments({ record }: RecordedRun, args: TextId): string[] {
  const json = record.texts[args] ?? '';
  const whole = json.endsWith('…') ? `${/^\["(?:[^"\\]|\\.)*"/.exec(json)?.[0]}]` : json;
  return argumentsOf(whole).map(String);
}

interface File {
  /** Undefined if the record does not tell. */
  text: string | undefined;
  bytes: number;
  /** The node whose write may be in progress. */
  writer?: number | undefined;
}

/**
 * The files that nodes have made up to an event, with their content. That is undefined where the record leaves the content, or
 * even the file's existence, in doubt: during a write, after a killed writer, and for writes that overlap.
 */
export function filesAt(run: RecordedRun, event: number): Map<string, string | undefined> {
  const { nodes, steps, stops } = run.record;
  const files = new Map<string, File>();
  const processes = nodes.map(() => ({ unanswered: 0, writes: new Set<File>(), hasPlaces: false }));
  const lastEvents = new Map(stops.map((stop) => [stop.node, stop.event]));
  const doubt = (name: string) => files.set(name, Object.assign(files.get(name) ?? { bytes: 0 }, { text: undefined }));
  for (const step of steps.slice(0, run.positionAt(event) + 1)) {
    const { node, told, requests = [] } = step;
    const process = processes[node]!;
    if (told === 'answer' && process.unanswered > 0) process.unanswered--;
    // Go also gets answers to requests that the record lacks, but it makes one system call after the other.
    if (process.unanswered === 0 && (!process.hasPlaces || requests.length > 0)) {
      for (const file of process.writes) file.writer = undefined;
      process.writes.clear();
    }
    process.unanswered += requests.length;
    for (const { operation, args } of requests) {
      if (operation === 'read' || operation === 'list') continue;
      const [name = '', second, place] = fileArguments(run, args);
      const file = files.get(name);
      // A node that is killed in this step may not get to the operation.
      if (lastEvents.get(node) === step.event || operation === 'link' || (operation === 'rename' && !file)) {
        doubt(name);
        if (operation !== 'write' && second !== undefined) doubt(second);
      } else if (operation === 'write') {
        const written = write(file ?? { text: '', bytes: 0 }, node, second, place);
        files.set(name, written);
        process.writes.add(written);
        process.hasPlaces ||= place !== undefined;
      } else {
        files.delete(name);
        if (file !== undefined && second !== undefined) files.set(second, file);
      }
    }
  }
  return new Map([...files].map(([name, { text, writer }]) => [name, writer === undefined ? text : undefined]));
}

/** A write without a place empties the file first. One that ends within a character has U+FFFD in its place. */
function write(file: File, node: number, text: string | undefined, place: string | undefined): File {
  const isInOrder =
    place === undefined
      ? file.writer === undefined
      : (file.writer ?? node) === node && (place === 'end' || Number(place) === file.bytes);
  if (file.text === undefined || text === undefined || text.includes('\uFFFD') || !isInOrder)
    return Object.assign(file, { text: undefined });
  const [before, bytes] = place === undefined ? ['', 0] : [file.text, file.bytes];
  return Object.assign(file, { text: before + text, bytes: bytes + Buffer.byteLength(text), writer: node });
}
