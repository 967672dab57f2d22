// What the output files of a MapReduce job hold.

import { fileArguments, filesAt } from '../observed-run/recorded-job.ts';
import type { RecordedRun } from '../observed-run/recorded-run.ts';
import type { RecordedStep } from '../observed-run/run-record.ts';
import {
  type Difference,
  hasEnded,
  isDifference,
  isMoment,
  isNear,
  linesAt,
  type Moment,
  publicationsAt,
  showDifference,
  showMoment,
} from './job-state.ts';
import { kind, type NodeName } from './kind.ts';
import { keyOf, sortedLinesOf, TESTERS_FILES } from './output-files.ts';
import { cut, stepsOf } from './queries.ts';

/** What a worker does to an output file that is complete. */
export type FileChange =
  { does: 'write' | 'remove' } | { does: 'rename'; to: string } | { does: 'replace'; lines: number };

export function showChange(name: string, change: FileChange): string {
  if (change.does === 'replace') return `replaced ${name} by renaming a file of ${change.lines} lines`;
  if (change.does === 'rename') return `renamed ${name} to ${change.to}`;
  return change.does === 'write' ? `began to write ${name} from its beginning` : `removed ${name}`;
}

/** The course's tester looks for all lines, for the one line of a key, or for any file. */
export type Sought = { for: 'lines'; lines: number } | { for: 'key'; key: string } | { for: 'file' };

/** Tells whether a file may exist at an event, with lines that fit. */
function mayHold(files: Map<string, string | undefined>, name: string, fits: (lines: string[]) => boolean): boolean {
  const text = files.get(name);
  return files.has(name) && (text === undefined || fits(sortedLinesOf(text)));
}

/** The arguments of a step's operations of one kind. */
function requested(run: RecordedRun, step: RecordedStep | undefined, operation: string): string[][] {
  return (step?.requests ?? []).flatMap((each) =>
    each.operation === operation ? [fileArguments(run, each.args)] : [],
  );
}

/** Tells whether a step has given a file of so many lines this name. A further operation may have changed it at once. */
function publishes(run: RecordedRun, step: RecordedStep, name: string, lines: number): boolean {
  return (
    requested(run, step, 'rename').some(([, to]) => to === name) &&
    (step.requests?.length !== 1 || mayHold(filesAt(run, step.event), name, ({ length }) => length === lines))
  );
}

export const JOB_OUTPUT = {
  'wrong-output': kind<{ moment: Moment; output: Difference }>({
    words: ({ moment, output }) => ({
      message: `${showMoment(moment)}, the job’s output files had missing or wrong lines`,
      expected: `the ${output.lines} lines that a sequential run writes`,
      actual: showDifference(output),
    }),
    holdsIn: ({ moment, output }, run) => isMoment(run, moment) && isDifference(run, output, moment.event),
  }),

  /** `count` is the number of the key's lines in the second file. */
  'key-twice': kind<{ moment: Moment; key: string; first: string; second: string; count: number }>({
    words: ({ moment, key, first, second, count }) => ({
      message: `the key '${key}' was in the output twice ${showMoment(moment)}`,
      expected: `one line for '${key}' in one of the output files`,
      actual:
        first === second
          ? `${count === 2 ? 'two' : count} lines in ${first}`
          : `a line in ${first} and another in ${second}`,
    }),
    holdsIn({ moment, key, first, second, count }, run) {
      const files = filesAt(run, moment.event);
      const has = (name: string, least: number) =>
        mayHold(files, name, (lines) => lines.filter((line) => cut(keyOf(line)) === key).length >= least);
      return isMoment(run, moment) && (first !== second || count > 1) && has(first, 1) && has(second, count);
    },
  }),

  'stray-files': kind<{ moment: Moment; names: string[]; more: number; areOfStragglers: boolean }>({
    words: ({ moment, names, more, areOfStragglers }) => ({
      message: `stray files named like output files existed ${showMoment(moment)}`,
      expected: 'every file whose name starts with mr-out is the finished output of a reduce task, like mr-out-0',
      actual: names.join(', ') + (more > 0 ? ` and ${more} more` : ''),
      hint: areOfStragglers
        ? 'a slow worker can write its files after the others have finished the job and cleaned up. Give intermediate and temporary files names that do not begin with mr-out, such as mr-X-Y'
        : undefined,
    }),
    holdsIn({ moment, names, more }, run) {
      const all = [...filesAt(run, moment.event).keys()];
      const publications = publicationsAt(run, moment.event);
      const stray = all.filter((name) => name.startsWith('mr-out') && !publications.isOutput(name));
      return (
        isMoment(run, moment) && stray.length >= names.length + more && names.every((name) => stray.includes(name))
      );
    },
  }),

  /** `found` counts lines. The tests in Go count empty ones, too. */
  'output-not-found': kind<{ moment: Moment; files: keyof typeof TESTERS_FILES; sought: Sought; found: number }>({
    words: ({ moment, files, sought, found }) => ({
      message: `the course’s tester did not find the job’s output ${showMoment(moment)}`,
      ...(sought.for === 'file'
        ? { expected: `at least one of the files ${files}`, actual: 'none' }
        : sought.for === 'key'
          ? { expected: 'one line for each key', actual: `${found} lines for the key '${sought.key}'` }
          : {
              expected: `the ${sought.lines} lines of a sequential run in the files ${files}`,
              actual: `${found} lines`,
            }),
    }),
    holdsIn({ moment, files, sought, found }, run) {
      const all = filesAt(run, moment.event);
      const texts = [...all].flatMap(([name, text]) => (TESTERS_FILES[files].test(name) ? [text] : []));
      if (!isMoment(run, moment)) return false;
      if (sought.for === 'file') return texts.every((text) => text === undefined);
      if (texts.includes(undefined)) return true;
      const lines = texts.flatMap((text) => (text ? text.replace(/\n$/, '').split('\n') : []));
      if (sought.for === 'key') return lines.filter((line) => line.split(' ', 1)[0] === sought.key).length === found;
      return lines.filter((line) => line !== '' || files !== 'mr-out*').length === found;
    },
  }),

  'uneven-partition': kind<{ files: { name: string; lines: number }[]; reduces: number; keys: number; event: number }>({
    words: ({ files, reduces, keys }) => ({
      message: `the job has ${reduces} reduce tasks, but its keys are in ${files.length} output ${files.length === 1 ? 'file' : 'files'}`,
      expected: `${reduces} output files with some of the ${keys} keys in each`,
      actual: files.map(({ name, lines }) => `${name}: ${lines}`).join(', '),
    }),
    holdsIn({ files, keys, event }, run) {
      const all = filesAt(run, event);
      return (
        files.every(({ name, lines }) => mayHold(all, name, ({ length }) => length === lines)) &&
        (linesAt(run, event)?.length ?? keys) === files.reduce((sum, { lines }) => sum + lines, 0)
      );
    },
  }),

  'file-changed': kind<{
    name: string;
    completed: { node: NodeName; event: number; atMs: number; lines: number };
    node: NodeName;
    change: FileChange;
    event: number;
  }>({
    words: ({ name, completed, node, change }) => ({
      message: `the output file ${name} changed after a worker had completed it`,
      expected: `${name} stays as ${completed.node} completed it at ${Math.round(completed.atMs)} ms, with its ${completed.lines} lines`,
      actual: `${node} ${showChange(name, change)}`,
    }),
    holdsIn({ name, completed, node, change, event }, run) {
      const before = stepsOf(run, completed.node).find((step) => step.event === completed.event);
      const step = stepsOf(run, node).find((each) => each.event === event);
      if (before === undefined || step === undefined || !isNear(before.atMs, completed.atMs)) return false;
      if (!publishes(run, before, name, completed.lines)) return false;
      if (change.does === 'replace') return publishes(run, step, name, change.lines);
      return requested(run, step, change.does).some(
        ([first, second = '', place]) =>
          first === name && place === undefined && (change.does !== 'rename' || cut(second) === change.to),
      );
    },
  }),

  'unfinished-file': kind<{
    name: string;
    node: NodeName;
    crash: Moment;
    lines: number;
    shortest?: string | undefined;
    final: { event: number; lines: number };
  }>({
    words: ({ name, node, crash, lines, shortest, final }) => ({
      message: `the output file ${name} did not have its final content when ${node} crashed`,
      expected: `at the crash (${Math.round(crash.atMs)} ms), ${name} either does not exist yet, or has all its ${final.lines} lines`,
      actual: `${name} had ${lines} lines${shortest === undefined ? '' : `, one of them '${shortest}'`}`,
    }),
    holdsIn({ name, node, crash, lines, shortest = '', final }, run) {
      const [then, last] = [filesAt(run, crash.event), filesAt(run, final.event)];
      const fits = (all: string[]) =>
        all.length === lines && (lines === 0 || all.some((each) => each.startsWith(shortest)));
      return (
        hasEnded(run, node, crash.atMs) &&
        mayHold(then, name, fits) &&
        (final.lines === 0 || mayHold(last, name, ({ length }) => length === final.lines)) &&
        (then.get(name) === undefined || then.get(name) !== last.get(name))
      );
    },
  }),
};
