// What the workers and the coordinator of a MapReduce job do.

import type { TaskKind } from '../../../sdk/programs/worker.ts';
import { filesAt, tasksOf } from '../observed-run/recorded-job.ts';
import type { RecordedRun } from '../observed-run/recorded-run.ts';
import { JOB_OUTPUT } from './job-output.ts';
import {
  COORDINATOR,
  callsFor,
  hasEnded,
  isDifference,
  isMoment,
  isNear,
  isProgress,
  isTask,
  isUnmapped,
  type Moment,
  type Progress,
  possibleCallsFor,
  runsAt,
  showProcess,
  showProgress,
  TASK_STATES,
  type Task,
} from './job-state.ts';
import { kind, type NodeName, seconds } from './kind.ts';
import { ROUNDING_MS, stepsOf } from './queries.ts';

/** A process that has ended itself with an error, or while the job still needed it. */
export interface ErrorExit {
  node: NodeName;
  atMs: number;
  exitCode: number;
  /** What it has printed last; empty: nothing. */
  lastWords: string;
}

function showExit({ node, atMs, exitCode, lastWords }: ErrorExit): string {
  return `${node} ended at ${(atMs / 1000).toFixed(1)} s with exit code ${exitCode}${lastWords && `: ${lastWords}`}`;
}

function isExit(run: RecordedRun, { node, atMs, exitCode }: ErrorExit): boolean {
  return stepsOf(run, node).some(
    (step) => (step.ends === exitCode || step.ends === 'error') && isNear(step.atMs, atMs),
  );
}

/** A job at some moment, with the processes that still run. */
export interface JobState {
  moment: Moment;
  progress: Progress;
  running: NodeName[];
}

function showState({ progress, running }: JobState): string {
  const hasWorkers = running.some((node) => node !== COORDINATOR);
  return `${showProgress(progress)}; ${hasWorkers ? `still running: ${running.join(', ')}` : 'no worker was running any more'}`;
}

function isState(run: RecordedRun, { moment, progress, running }: JobState): boolean {
  const started = run.record.steps.filter(({ told, event }) => told === 'boot' && event <= moment.event);
  return (
    isProgress(run, progress, moment) &&
    running.every((node) => runsAt(run, node, moment.atMs)) &&
    started.every(({ node }) => running.includes(run.name(node)) || hasEnded(run, run.name(node), moment.atMs))
  );
}

/** What shows that a process has exited too early: a task that runs, work that is left, or a later change of the output. */
type Unfinished = { running: Task } | { progress: Progress } | { changedBy: number };

export const JOBS = {
  ...JOB_OUTPUT,

  'job-late': kind<JobState & { withinMs: number; lastExit?: ErrorExit | undefined }>({
    words: ({ withinMs, lastExit, ...state }) => ({
      message: 'the MapReduce job did not finish within the time limit',
      expected: `the job ends within ${seconds(withinMs)}`,
      actual: `${lastExit ? `${showExit(lastExit)}\n` : ''}${showState(state)}`,
    }),
    holdsIn: ({ withinMs, lastExit, ...state }, run) =>
      run.record.endMs > withinMs - ROUNDING_MS && isState(run, state) && (!lastExit || isExit(run, lastExit)),
  }),

  /** `job` is present if the job was never finished. */
  'error-exit': kind<ErrorExit & { job?: JobState }>({
    words: ({ job, ...exit }) =>
      job === undefined
        ? { message: `${showProcess(exit.node)} exited with an error`, expected: 'exit code 0', actual: showExit(exit) }
        : {
            message: showExit(exit),
            expected: 'workers run until the job is finished',
            actual: `the job was not finished: ${showState(job)}`,
          },
    holdsIn: ({ job, ...exit }, run) => isExit(run, exit) && (job === undefined || isState(run, job)),
  }),

  'late-crash': kind<{ node: NodeName; error: string; lines: number; event: number }>({
    words: ({ node, error }) => ({
      message: `${node} crashed after the job’s output was complete`,
      expected: 'it exits without an error',
      actual: error,
    }),
    holdsIn: ({ node, lines, event }, run) =>
      stepsOf(run, node).some((step) => step.event === event && step.ends === 'error') &&
      isDifference(run, { lines }, event),
  }),

  /** Of the coordinator, whose job has written its `lines` lines, or else of workers. */
  'no-exit': kind<{ nodes: NodeName[]; withinMs: number; lines: number; moment: Moment }>({
    words: ({ nodes, withinMs, lines }) =>
      nodes.includes(COORDINATOR)
        ? {
            message: 'the coordinator did not exit, although the job’s output is complete',
            expected: `the coordinator exits within ${seconds(withinMs)}`,
            actual: `the output files had all ${lines} lines, but the coordinator still ran`,
          }
        : {
            message: `${nodes.length === 1 ? 'a worker' : `${nodes.length} workers`} did not exit`,
            expected: `all workers exit within ${seconds(withinMs)} after the coordinator and their last task`,
            actual: `${nodes.join(', ')} still ran`,
          },
    holdsIn: ({ nodes, withinMs, lines, moment: { event, atMs } }, run) =>
      nodes.every((node) => runsAt(run, node, atMs)) &&
      (nodes.includes(COORDINATOR)
        ? atMs > withinMs - ROUNDING_MS && isDifference(run, { lines }, event)
        : hasEnded(run, COORDINATOR, atMs - withinMs)),
  }),

  'early-exit': kind<{ node: NodeName; moment: Moment } & Unfinished>({
    words(seen) {
      const { node } = seen;
      if ('running' in seen) {
        const { task, name, node: worker } = seen.running;
        return {
          message: `${node} exited while a ${task} task was running`,
          expected: 'all tasks are finished when the first process exits',
          actual: `${worker} was still in its ${task} function for '${name}'`,
        };
      }
      const expected = 'the output is complete when a process exits';
      if ('progress' in seen)
        return { message: `${node} exited before the job was finished`, expected, actual: showProgress(seen.progress) };
      return {
        message: `the output changed after ${showProcess(node)} had exited`,
        expected,
        actual: 'the files named mr-out* were different later',
      };
    },
    holdsIn(seen, run) {
      const { node, moment } = seen;
      if (!isMoment(run, { ...moment, exited: node })) return false;
      if ('running' in seen) return isTask(run, seen.running, moment);
      if ('progress' in seen) return isProgress(run, seen.progress, moment);
      const [before, after] = [filesAt(run, moment.event), filesAt(run, seen.changedBy)];
      return [...before.keys(), ...after.keys()].some(
        (name) => name.startsWith('mr-out') && (before.get(name) === undefined || before.get(name) !== after.get(name)),
      );
    },
  }),

  'early-reduce': kind<{ node: NodeName; key: string; unmapped: string[]; event: number }>({
    words: ({ node, key, unmapped }) => ({
      message: `${node} reduced the key '${key}' before all files were mapped`,
      expected: 'the first reduce begins when every file has been mapped',
      actual: `not mapped yet: ${unmapped.join(', ')}`,
    }),
    holdsIn: ({ node, key, unmapped, event }, run) =>
      possibleCallsFor(run, { task: 'reduce', name: key }).some(
        (call) => call.node === node && call.begun.event === event,
      ) && unmapped.every((name) => isUnmapped(run, name, event)),
  }),

  'task-repeated': kind<{ first: Task; node: NodeName; moment: Moment }>({
    words: ({ first: { task, name, beginMs, state, node: worker }, node }) => ({
      message: `the ${task} function was called a second time for '${name}'`,
      expected: `only one ${task} of '${name}': ${worker} began it at ${Math.round(beginMs)} ms, and ${TASK_STATES[state]}`,
      actual: `${node} started it again`,
    }),
    holdsIn: ({ first, node, moment }, run) =>
      isTask(run, first, moment) &&
      possibleCallsFor(run, first).some(
        (call, at) => at > 0 && call.node === node && call.begun.event === moment.event,
      ),
  }),

  'map-count': kind<{ calls: number; files: number; event: number }>({
    words: ({ calls, files }) => ({
      message: `the map function was called ${calls} times`,
      expected: `one call for each of the ${files} files`,
      actual: `${calls} calls`,
    }),
    holdsIn: ({ calls, event }, run) =>
      tasksOf(run).filter(({ task, begun }) => task === 'map' && begun.event <= event).length === calls,
  }),

  'not-reassigned': kind<{ stalled: Task; withinMs: number; isGivenBack: boolean; moment: Moment }>({
    words: ({ stalled: { task, name, node, beginMs }, withinMs, isGivenBack }) => ({
      message: `no other worker started a stalled ${task} task`,
      expected: `within ${seconds(withinMs)} another worker starts '${name}'`,
      actual: `only ${node} started it, at ${Math.round(beginMs)} ms${isGivenBack ? ', and once more later' : ''}`,
      hint: isGivenBack
        ? 'reassign a timed-out task to a different worker: a worker that runs several tasks at once may get its stuck task back'
        : undefined,
    }),
    holdsIn: ({ stalled, withinMs, isGivenBack, moment }, run) =>
      isTask(run, stalled, moment) &&
      moment.atMs - stalled.beginMs > withinMs - ROUNDING_MS &&
      callsFor(run, stalled).every(({ node }) => node === stalled.node) &&
      (!isGivenBack || possibleCallsFor(run, stalled).length > 1),
  }),

  /** If `isPartial`, only the calls whose results are in the output count. */
  'serial-tasks': kind<{
    task: TaskKind;
    calls: number;
    overlapping: number;
    workers: number;
    isPartial: boolean;
    event: number;
  }>({
    words: ({ task, calls, overlapping, workers, isPartial }) => ({
      message: isPartial
        ? `the output shows too few parallel ${task}s`
        : task === 'map' && overlapping === 0
          ? 'map workers did not run in parallel'
          : `too few parallel ${task}s`,
      ...(task === 'map'
        ? {
            expected: 'both workers run map tasks, and at least one of them begins while the other worker runs one',
            actual: `${workers} of 2 workers ran map tasks; ${overlapping} of ${calls} map tasks overlapped with another one`,
          }
        : {
            expected: 'at least 2 reduce calls begin while the other worker runs one',
            actual: `${overlapping} of ${calls}`,
          }),
    }),
    holdsIn({ task, calls, overlapping, workers, isPartial, event }, run) {
      const all = tasksOf(run).filter((call) => call.task === task && call.begun.event <= event);
      const fits = (seen: number, recorded: number) => (isPartial ? seen <= recorded : seen === recorded);
      return (
        fits(calls, all.length) &&
        fits(workers, new Set(all.map(({ node }) => node)).size) &&
        fits(overlapping, all.filter(({ workersBusy }) => workersBusy === 2).length)
      );
    },
  }),

  'lone-worker': kind<{ node: NodeName; files: number }>({
    words: ({ node, files }) => ({
      message: `${node} worked through the job on its own`,
      expected: 'the coordinator hands out tasks, and workers report them',
      actual: `it mapped all ${files} files and began to reduce, without a message in between`,
      hint: 'make each input file a map task of its own, so that several workers can share the job',
    }),
    holdsIn({ node, files }, run) {
      let maps = 0;
      // The record does not tell whether a step's message comes before its calls.
      for (const { observes = [], sends } of stepsOf(run, node)) {
        const begun = observes.filter(({ topic }) => topic === 'map-begin').length;
        if (maps + begun >= files && observes.some(({ topic }) => topic === 'reduce-begin')) return true;
        maps = (sends ? 0 : maps) + begun;
      }
      return false;
    },
  }),
};
