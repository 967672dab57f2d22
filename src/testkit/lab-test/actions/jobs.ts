// What the workers and the coordinator of a MapReduce job do.

import { showNumber, showTimes } from '../../../base/show-number.ts';
import type { TaskKind } from '../../../sdk/programs/worker.ts';
import { type FileChange, showChange } from '../observations/job-output.ts';
import type { Task } from '../observations/job-state.ts';
import type { NodeName } from '../observations/kind.ts';

/** A method in the student's source. */
export type Declaration = { file: string; line: number; name: string; params: readonly string[] };

const ENDS: Readonly<Record<Task['state'], string>> = {
  running: 'does not finish',
  lost: 'stops before finishing',
  finished: 'finishes it',
};

function although(openTask: string | undefined): string {
  return openTask === undefined ? '' : `, although ${openTask} has not been reported`;
}

/** A task that a worker has had before. */
type Earlier = { task: string; earlier: NodeName; afterMs: number; isFinished: boolean };

function showEarlier({ earlier, afterMs, isFinished }: Earlier): string {
  return isFinished
    ? `although ${earlier} has finished it`
    : `${showNumber(afterMs / 1_000, 1)} s after ${earlier} got it`;
}

/** The file in which a map task has left a key. */
type Result = { key: string; file: string; task: string };

function showResult({ key, file, task }: Result): string {
  return `${file}, into which ${task} has put ${key}`;
}

export const JOB_ACTIONS = {
  'calls-unknown-method': ({
    method,
    error,
    declared,
  }: {
    method: string;
    error: string;
    declared: Declaration | undefined;
  }) =>
    `calls ${method}, and gets the error ${error}${declared ? `; ${declared.file}:${declared.line} declares ${declared.name}(${declared.params.join(', ')})` : ''}`,
  'uses-file': ({ operation }: { operation: string }) => operation,
  'writes-in-place': ({ file }: { file: string }) => `writes ${file} in place`,
  'replaces-file-of-worker': ({ file, worker, reply }: { file: string; worker: NodeName; reply: string }) =>
    `replaces ${file}, which ${worker} has written after the reply ${reply}`,
  'replaces-file-of-task': ({ file, task }: { file: string; task: string }) =>
    `replaces ${file}, which holds the result of another task, ${task}`,
  'removes-needed-file': ({ operation }: { operation: string }) =>
    `${operation}, which another attempt of the task needs`,
  'writes-file': ({ file }: { file: string }) => `writes ${file}`,
  'appends-to-earlier-attempt': ({ file }: { file: string }) =>
    `appends to ${file}, which holds what an earlier attempt has written`,
  'writes-while-read': ({ file }: { file: string }) =>
    `writes ${file} in place, and has not finished when the file is read`,
  'reduces-key-again': ({ times, key }: { times: number; key: string }) =>
    `calls the reduce function ${showTimes(times)} for ${key} in one task`,
  'puts-key-elsewhere': ({
    key,
    file,
    task,
    otherFile,
  }: {
    key: string;
    file: string;
    task: string;
    otherFile: string;
  }) => `puts ${key} into ${file}, but ${task} has put it into ${otherFile}`,
  'reads-file-of-other-task': ({ file, task }: { file: string; task: string }) =>
    `reads ${file}, which ${task} has read, too`,
  'reads-file-twice': ({ file }: { file: string }) => `reads ${file} twice`,
  'reads-task-twice': ({ file, otherFile, task }: { file: string; otherFile: string; task: string }) =>
    `reads ${file}, and has read ${otherFile}: both come from ${task}`,
  'skips-file': (result: Result) => `reads the files of its task without ${showResult(result)}`,
  'omits-file': (result: Result & { worker: NodeName }) =>
    `gives ${result.worker} a list of files without ${showResult(result)}`,
  'reads-no-result': ({ operation, example }: { operation: string; example: string }) =>
    `${operation}, and no task reads the files of the map tasks, such as ${example}`,
  'gives-task-again': (again: Earlier & { worker: NodeName }) =>
    `gives ${again.worker} ${again.task}, ${showEarlier(again)}`,
  'takes-task-back': (back: Earlier & { change: string }) =>
    `takes ${back.task} back, ${showEarlier(back)}: ${back.change}`,
  'gives-reduce-task': ({ worker, open }: { worker: NodeName; open: string }) =>
    `gives ${worker} a reduce task${although(open)}`,
  'withholds-task': ({ reply, worker, task }: { reply: string; worker: NodeName; task: string }) =>
    `replies ${reply} to ${worker}, although nobody has begun ${task}`,
  'runs-earlier-task': ({ reply, task, field, value }: { reply: string; task: string; field: string; value: string }) =>
    `is given ${reply}, but reads ${task}, as for ${field} ${value} of its last task`,
  'dismisses-worker': ({ reply, worker, open }: { reply: string; worker: NodeName; open: string | undefined }) =>
    `replies ${reply} to ${worker}${although(open)}`,
  'exits-after-reply': () => 'exits after this reply',
  'returns-done': ({ method, open }: { method: string; open: string | undefined }) =>
    `returns true from ${method}()${although(open)}`,
  exits: ({ open }: { open: string | undefined }) => `exits${although(open)}`,
  'counts-second-report': ({ task, change }: { task: string; change: string }) =>
    `gets a second report of ${task}, and changes ${change}`,
  'published-file': ({ file }: { file: string }) => `published ${file}`,
  'changed-published-file': ({ file, change }: { file: string; change: FileChange }) => showChange(file, change),
  'begins-last-attempt': ({ task, name, state }: { task: TaskKind; name: string; state: Task['state'] }) =>
    `begins the ${task} of '${name}', and ${ENDS[state]}`,
  'begins-to-reduce': ({ key }: { key: string }) => `begins to reduce '${key}'`,
  'begins-task': ({ task, name }: { task: TaskKind; name: string }) => `begins the ${task} of '${name}'`,
  'begins-task-again': ({ task, name }: { task: TaskKind; name: string }) => `begins the ${task} of '${name}' again`,
  'writes-unfinished-file': ({ file }: { file: string }) => `writes the unfinished ${file}`,
  'crashes-beside-unfinished-file': ({ file }: { file: string }) => `is about to crash, while ${file} is unfinished`,
};

/** The actions that tell their step's file operation, so that a file's history need not repeat it. */
export const FILE_ACTIONS: ReadonlySet<string> = new Set<keyof typeof JOB_ACTIONS>([
  'uses-file',
  'writes-in-place',
  'writes-while-read',
  'appends-to-earlier-attempt',
  'removes-needed-file',
  'reads-file-of-other-task',
  'reads-file-twice',
  'reads-task-twice',
]);
