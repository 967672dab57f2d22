// Crashes and limits. The simulator or the operating system reports them, and no check, so there is nothing to verify.

import { showNumber } from '../../../base/show-number.ts';
import { type Valued, wordsIn } from '../../../base/wording-table.ts';
import type { Activity } from '../../../harness/activity.ts';
import { EVENT } from '../../../harness/nodes/protocol.ts';
import { describeBudget, describeLimit, type Limit, megabytes } from '../../../harness/simulation/budget.ts';
import type { NodeName, Words } from './kind.ts';

/** `error` is quoted from the program's runtime. */
type Crash = { node: NodeName; error: string };
type Usage = { limit: Limit; nowMs: number; events: number; bytes: number };

const COMPLETES = 'the test runs to completion';
const SHORT_STEPS = 'each timer, RPC or call is handled in a few milliseconds';

function stillRunning({ limitMs, events }: { limitMs: number; events: number }): Omit<Words, 'message'> {
  return {
    expected: `the test ends within ${limitMs / 1000} s of virtual time`,
    actual: `the test was still running after ${events} events`,
  };
}

function killedStep(activity: Activity | undefined): string {
  if (activity?.step === undefined) return 'the code kept running until it was killed';
  const { node, kind, method } = activity.step;
  const causes: Partial<Record<number, string>> = {
    [EVENT.boot]: 'its start',
    [EVENT.timer]: 'a timer',
    [EVENT.rpc]: `the RPC ${method}`,
    [EVENT.reply]: 'the end of one of its RPCs',
    [EVENT.call]: `the call of ${method}()`,
  };
  const cause = causes[kind] ?? 'an answer of the tester';
  return `the step of ${node} began at ${showNumber(activity.atMs, 0)} ms, with ${cause}, and ran until it was killed`;
}

/** Reports and run folders have these names, as they have those of the checks' observations. */
const ENDINGS = {
  crash: ({ node, error }: Crash) => ({ message: `${node} crashed: ${error}`, expected: 'no error', actual: error }),

  'unhandled-rejection': ({ node, error }: Crash) => ({
    message: `${node} crashed: unhandled rejection: ${error}`,
    expected: 'no error',
    actual: error,
    hint: 'as in Node, a rejected promise ends the server unless something handles it: fix the cause, and catch only errors that you expect, such as an abort',
  }),

  'invalid-answer': ({ node, error }: Crash) => ({
    message: `${node} gave an invalid answer: ${error}`,
    expected: 'a value of the form that the lab prescribes',
    actual: error,
  }),

  'crash-after-kill': ({ node, error }: Crash) => ({
    message: `${node} crashed after Kill: ${error}`,
    expected: 'the goroutines of a killed server exit, or keep running harmlessly',
    actual: error,
    hint: 'goroutines and handlers keep running after Kill: close a channel only in the goroutine that sends on it, and close it once; leave fields as they are',
  }),

  'blocked-after-kill': ({ node, withinMs }: { node: NodeName; withinMs: number }) => ({
    message: `Submit did not return after Kill of ${node}`,
    expected: `every waiting Submit returns within ${withinMs / 1000} s after Raft’s Kill`,
    actual: 'at least one still waits',
    usualCauses: 'Raft does not close applyCh after Kill; the reader of applyCh ends without waking the waiting calls',
  }),

  /** The texts are those of the program's own diagnostic. */
  stuck: ({ node, how, details, hint }: { node: NodeName; how: string; details: string; hint: string }) => ({
    message: `${node} is stuck: ${how}`,
    expected: 'no goroutine stays blocked',
    actual: details,
    hint,
  }),

  'time-limit': (seen: { limitMs: number; events: number }) => ({
    message: describeLimit({ name: 'virtualMs', most: seen.limitMs }),
    ...stillRunning(seen),
  }),

  'nothing-pending': (seen: { limitMs: number; events: number }) => ({
    message: 'the test cannot finish: no node has a timer or message pending',
    ...stillRunning(seen),
  }),

  spinning: (seen: { limit: Limit; limitMs: number; events: number }) => ({
    message: describeLimit(seen.limit),
    ...stillRunning(seen),
    usualCauses: 'a loop waits without letting time pass; an RPC is retried without a pause',
  }),

  'work-limit': ({ limit, nowMs, events, bytes }: Usage) => ({
    message: describeLimit(limit),
    expected: `at most ${describeBudget(limit)}`,
    actual: `after ${showNumber(nowMs, 0)} ms, the run had used ${showNumber(events)} events and ${megabytes(bytes)}`,
    usualCauses: 'the same work is done again and again; each reply leads to further requests',
  }),

  'endless-step': ({ cpuMs, activity }: { cpuMs: number; activity?: Activity | undefined }) => ({
    message: `a server’s code did not return within ${cpuMs / 1000} s of CPU time`,
    expected: SHORT_STEPS,
    actual: killedStep(activity),
    hint: 'look for a loop that never awaits, or awaits something already settled: wait with setTimeout or a promise that an event resolves',
  }),

  /** A step was stopped inside our code or a library. `hasPlace`: the student's line that has called it is known. */
  'long-call': (seen: { cpuMs: number; activity?: Activity | undefined; hasPlace: boolean }) => ({
    message: `a step used over ${seen.cpuMs / 1000} s of CPU time, and was stopped ${seen.hasPlace ? 'inside this call' : 'outside your code'}`,
    expected: SHORT_STEPS,
    actual: killedStep(seen.activity),
    hint: `check the size of ${seen.hasPlace ? 'what you pass to this call or ask it for' : 'your messages and of the state that you save'}: our tests run Go more slowly than go test does`,
  }),

  'cpu-limit': ({ cpuS }: { cpuS: number }) => ({
    message: `the run used more than ${cpuS} s of CPU time`,
    expected: COMPLETES,
    actual: 'that is the limit for one run, so the run was stopped (limits.cpuS in grading.config.json)',
    hint: 'look for work that grows with every event, such as copying or saving the whole log each time, and for a loop that never ends, or that retries without a pause',
  }),

  'memory-limit': () => ({
    message: 'the servers ran out of memory',
    expected: COMPLETES,
    actual: 'the process ran out of memory (limits.memoryMb in grading.config.json)',
    hint: 'look for something that grows without bounds: a log that is never trimmed, timers or calls that pile up',
  }),

  'process-limit': ({ processes }: { processes: number }) => ({
    message: `the test had more than ${processes} processes at once`,
    expected: COMPLETES,
    actual: 'that is the limit for one run, so the run was stopped',
    hint: 'look for processes that are started again and again, and never end',
  }),

  'disk-limit': ({ bytes, names }: { bytes: number; names: number }) => ({
    message: `the test wrote more than ${bytes / 2 ** 30} GB, or more than ${names} files`,
    expected: COMPLETES,
    actual: 'that is the limit for one run, so the run was stopped',
    hint: 'look for a log that grows without bounds, and for files that are never removed',
  }),

  /** `how` is the exit code or the signal, with the last words of the process. */
  'process-ended': ({ how }: { how: string }) => ({
    message: 'the process that runs the servers ended unexpectedly',
    expected: COMPLETES,
    actual: how,
    hint: 'your code must not exit the process',
  }),
} satisfies Record<string, (values: never) => Words>;

/** The way in which a run has ended before its test. */
export type Ending = Valued<typeof ENDINGS>;

/** The fields of a failure that tell its ending. */
export function endedBy(ending: Ending): Omit<Words, 'hint'> & { observed: string; hint: string } {
  const words: Words = wordsIn(ENDINGS, ending);
  return { ...words, hint: words.hint ?? '', observed: ending.kind };
}
