import type { ChildLimits, Sandbox } from '../../base/sandbox/sandbox.ts';
import type { Activity, WaitingCall } from '../../harness/activity.ts';
import type { LoadError } from '../../harness/nodes/process/check-bundles.ts';
import type { Death } from '../../harness/nodes/process/nodes-died.ts';
import type { Variation } from '../../harness/variation.ts';
import type { Aspect, Observations } from '../../testkit/lab-test/observed-run/observed-run.ts';
import type { Companions, Original } from '../../testkit/lab-test/original.ts';
import type { TestRun } from '../../testkit/lab-test/test-run.ts';
import type { UserScenario } from '../../testkit/lab-test/user-scenario.ts';
import type { BundleFiles } from '../submission/loaded-submission.ts';
import type { Outlook, Share } from './shares/play-share.ts';
import type { Bounds } from './work.ts';

/** Parent → worker: the first message. A worker that has been given back gets another one, with other bundles. */
export interface InitMessage {
  type: 'init';
  /** The bundles, by lab entry. */
  bundles: Record<string, BundleFiles>;
  /** Limit of the CPU time for one event, ms. Code that takes longer is ended. */
  stepCpuMs: number;
  /** The same for a run, s, before the share of the simulator is added (`cpu-account.ts`). */
  cpuS: number;
  isVerbose: boolean;
  /** Absent when nodes run in the worker itself. */
  isolation: ProcessIsolation | undefined;
  /** As in `TestRunnerOptions`. */
  recordsFolder?: string | undefined;
}

/** The processes in which nodes run apart from the harness. */
export interface ProcessIsolation {
  sandbox: Sandbox;
  limits: ChildLimits;
  /** Run every node in a process of its own, instead of every test. */
  isStrict: boolean;
}

/** Parent → worker: the next run to make. The worker makes one run at a time. */
export interface RunMessage {
  type: 'run';
  /** The id that the test's file gives it. */
  testId: string;
  /** Present for a handout's own test, which the worker of its test binary runs. */
  original?: Original | undefined;
  /** Present for a user's scenario. Its code is thus part of the key of a cached result. */
  scenario?: UserScenario | undefined;
  together?: Companions | undefined;
  seed: number;
  variation: Variation | undefined;
  aspect: Aspect | undefined;
  isSilent: boolean;
  bounds?: Bounds;
  /** Asks for the deciding pause, if a handout's own test fails with holds. */
  seeksPause?: true;
  /** Asks for only this share, if the test has short runs and nobody watches it. */
  share?: Share;
}

/** Parent → worker: it has been given back, and ends its sandboxed processes. There is no answer. */
export interface RestMessage {
  type: 'rest';
}

export type ToWorker = InitMessage | RunMessage | RestMessage;

export interface ResultMessage {
  type: 'result';
  run: TestRun;
  observations: Observations;
  work: number;
  /** Present if the run may have read files that have changed since the build. */
  hasOtherFiles?: true;
  /** Present if the run is only a share of its test. */
  outlook?: Outlook;
  durationMs: number;
}

/** Worker → parent, now and then during a long run. It needs no answer. */
export interface ProgressMessage {
  progress: {
    virtualMs: number;
    checkerSteps?: number | undefined;
    oldestCall: WaitingCall | undefined;
    busyLoop?: string | undefined;
  };
}

/** A worker's answer. */
export type FromWorker = { type: 'ready'; loadErrors: LoadError[] } | ResultMessage;

/** The things that a worker was doing when it reached a limit. */
export interface Profile {
  /** The stacks of the bundle that were sampled, in the form that V8 prints, each with its count; the commonest one first. */
  samples: readonly (readonly [stack: string, count: number])[];
  /** Absent outside of a run. */
  activity?: Activity | undefined;
  /** True if most samples were inside one call of our code or of a library. */
  isInCall?: boolean;
}

/** The global variable of a worker through which its watchdog reaches the `Sampler`. */
export const SAMPLER = 'labsSampler';

/** Watchdog → parent, as a line on a pipe of its own, before the watchdog ends the process. The last line counts. */
export interface WatchdogReport extends Profile {
  death: Extract<Death, { kind: 'stuck' | 'out-of-cpu-time' }>;
  isInEnding: boolean;
}

/** Factor between the limit in CPU time and that in real time, for stuck code that uses no CPU. */
export const REAL_TIME_FACTOR = 5;

/** File descriptor of the watchdog's pipe in a worker. */
export const WATCHDOG_FD = 4;

/** Positions in the shared memory through which a worker's main thread informs its watchdog. */
export const PROGRESS = {
  /** Number of events. While code runs, the number must grow. */
  events: 0,
  isRunning: 1,
  /** Process id of the child for which the main thread waits; 0 when there is none. */
  childPid: 2,
  /** Process id of the last child that the watchdog has ended. */
  endedChildPid: 3,
  /** Number of runs that have begun. */
  runs: 4,
  /** 1 when the test has got through its scenario. */
  isInEnding: 5,
  /** 1 when a limit has been reached: the process is only sampled, and then killed. */
  isOver: 6,
  /** 1 if the last child was ended for one step, and 0 if for its whole run. */
  isChildStuck: 7,
  /** The work of the present run, with that of its short runs. */
  work: 8,
} as const;

export const PROGRESS_WORDS = 9;
