/**
 * A worker process runs one test after the other and reports each. Student code can harm only this process. With
 * process isolation, student code runs only in the sandboxed children of this process.
 */

import { Worker } from 'node:worker_threads';
import { HarnessBug } from '../../base/assert.ts';
import { watchChecks } from '../../checker/check-linearizable.ts';
import type { Bundle } from '../../harness/nodes/bundle.ts';
import { checkBundles, type LoadError } from '../../harness/nodes/process/check-bundles.ts';
import { ChildPool, type ChildWatch } from '../../harness/nodes/process/child.ts';
import { ProcessHost } from '../../harness/nodes/process/process-host.ts';
import { type Budget, DEFAULT_LIMITS, workOf } from '../../harness/simulation/budget.ts';
import { synchronousDrain } from '../../harness/simulation/drain.ts';
import { definedTest } from '../../labs/registry.ts';
import { hostingOf } from '../../languages/hosts.ts';
import { SandboxedRealms } from '../../scenarios/realms/sandboxed-realms.ts';
import { scenarioTest } from '../../scenarios/with-scenarios.ts';
import type { LabTest } from '../../testkit/lab-test/lab-test.ts';
import { logging } from '../../testkit/lab-test/observed-run/logging.ts';
import { observedRun } from '../../testkit/lab-test/observed-run/observed-run.ts';
import type { StartedRun } from '../../testkit/lab-test/run-test.ts';
import type { BundleFiles } from '../submission/loaded-submission.ts';
import { readBundle } from '../submission/read-bundle.ts';
import { KERNEL_EXTRA_S } from './cpu-account.ts';
import { logWriter } from './log-file.ts';
import {
  type FromWorker,
  type InitMessage,
  PROGRESS,
  PROGRESS_WORDS,
  type ProcessIsolation,
  type ProgressMessage,
  type ResultMessage,
  type RunMessage,
  SAMPLER,
  type ToWorker,
} from './messages.ts';
import { type Player, playTest } from './play-test.ts';
import { storeRecord } from './record-file.ts';
import { Sampler } from './sampler.ts';
import { WorkMeter } from './work.ts';
import { reportTrouble } from './worker-process.ts';

const progress = new Int32Array(new SharedArrayBuffer(4 * PROGRESS_WORDS));

/** The real time between two reports of a run's progress. */
const PROGRESS_EVERY_MS = 500;

const sampler = new Sampler();
Object.assign(globalThis, { [SAMPLER]: sampler });

let bundles = new Map<string, Bundle & BundleFiles>();
/** The latest one. It comes before any run. */
let settings: InitMessage | undefined;
/** Present if the nodes are in the sandbox. */
let children: { pool: ChildPool; realms: SandboxedRealms; isStrict: boolean } | undefined;

reportTrouble();
process.on('message', (message: ToWorker) => {
  // Draining microtasks while a message is delivered would deliver the message twice. So the delivery ends first.
  if (message.type === 'init') setImmediate(init, message);
  else if (message.type === 'rest') endChildren();
  else void run(message);
});
process.on('disconnect', () => {
  endChildren();
  process.exit(0);
});

/** Of the present run. */
let tellProgress: (checkerSteps?: number) => void = () => {};

function init(message: InitMessage): void {
  if (settings === undefined) startWatchdog(message);
  settings = message;
  Atomics.store(progress, PROGRESS.endedChildPid, 0);
  const earlier = bundles;
  bundles = new Map(
    Object.entries(message.bundles).map(([entry, files]) => {
      const kept = earlier.get(entry);
      // The name of a bundle's file follows from its content.
      const isSame = kept?.codePath === files.codePath && JSON.stringify(kept.env) === JSON.stringify(files.env);
      return [entry, isSame ? kept : { ...readBundle(files), ...files }];
    }),
  );
  progress[PROGRESS.isRunning] = 1;
  const { isolation } = message;
  void (isolation === undefined ? Promise.resolve(load()) : loadIsolated(isolation, message)).then((loadErrors) => {
    progress[PROGRESS.isRunning] = 0;
    send({ type: 'ready', loadErrors });
  });
}

function startWatchdog({ stepCpuMs, cpuS, isolation }: InitMessage): void {
  if (synchronousDrain() === undefined) {
    process.emitWarning(
      'this version of Node has no synchronous microtask drain: tests give the same results, but slower',
    );
  }
  watchChecks({
    onCheck(isChecking) {
      countProgress();
      progress[PROGRESS.isRunning] = Number(!isChecking);
    },
    onProgress: (steps) => tellProgress(steps),
  });
  const thread = new Worker(new URL('./watchdog.cjs', import.meta.url), {
    workerData: { progress, stepCpuMs, cpuS, isIsolated: isolation !== undefined, parentPid: Number(process.argv[2]) },
    // The watchdog must not inherit the limits for student code.
    resourceLimits: {},
  });
  thread.unref();
}

function load(): LoadError[] {
  return [...bundles].flatMap(([entry, bundle]) => {
    countProgress();
    const error = hostingOf(bundle).check?.(bundle);
    return error === undefined ? [] : [{ entry, ...error }];
  });
}

/** Number of nodes that wait ready for their first event: the size of a lab's smallest cluster. */
const STRICT_SPARES = 3;

async function loadIsolated(isolation: ProcessIsolation, message: InitMessage): Promise<LoadError[]> {
  const { sandbox, isStrict } = isolation;
  const limits = { ...isolation.limits, cpuS: isolation.limits.cpuS + KERNEL_EXTRA_S };
  // A run is repeated when a reused child has died. The output of a verbose run would then appear twice.
  const common = { sandbox, limits, watch: childWatch(message), isReusing: !settings?.isVerbose };
  const nodesMb = Math.max(0, ...bundles.values().map((bundle) => hostingOf(bundle).nodesMb ?? 0));
  const pool = new ChildPool({
    ...common,
    limits: nodesMb > 0 ? { ...limits, nodesMb } : limits,
    spares: isStrict ? STRICT_SPARES : 0,
  });
  children = { pool, realms: new SandboxedRealms(common), isStrict };
  return checkBundles(pool, bundles, hostingOf);
}

function endChildren(): void {
  children?.pool.close();
  children?.realms.close();
}

function childWatch({ stepCpuMs, cpuS }: InitMessage): ChildWatch {
  return {
    begin: (pid) => {
      countProgress();
      Atomics.store(progress, PROGRESS.childPid, pid);
    },
    end: () => {
      Atomics.store(progress, PROGRESS.childPid, 0);
    },
    deathOf(pid) {
      if (Atomics.load(progress, PROGRESS.endedChildPid) !== pid) return undefined;
      const isStuck = Atomics.load(progress, PROGRESS.isChildStuck) === 1;
      return isStuck ? { kind: 'stuck', stepCpuMs } : { kind: 'out-of-cpu-time', cpuS };
    },
  };
}

async function run(message: RunMessage): Promise<void> {
  let result: ResultMessage;
  // If a child has died that had run other tests before, this test must not pay for the damage that those did.
  do {
    children?.pool.beginTest();
    children?.realms.beginTest();
    result = await attempt(message);
  } while (children?.pool.hasUsedDied() || children?.realms.hasUsedDied());
  const { record } = result.observations;
  if (record && settings?.recordsFolder) result.observations.record = storeRecord(record, settings.recordsFolder);
  send(result);
}

async function attempt(message: RunMessage): Promise<ResultMessage> {
  const { testId, scenario, seed, variation, aspect, isSilent, bounds, share } = message;
  const test = scenario
    ? (await import('../../scenarios/play/playable-test.ts')).playableTest(
        scenarioTest(scenario),
        children?.realms.open,
      )
    : definedTest(testId);
  const bundle = bundles.get(test.entry.name);
  if (bundle === undefined) throw new HarnessBug(`the worker cannot run ${testId}`);
  const hosting = hostingOf(bundle);
  const startMs = performance.now();
  Atomics.add(progress, PROGRESS.runs, 1);
  Atomics.store(progress, PROGRESS.isInEnding, 0);
  progress[PROGRESS.isRunning] = 1;
  // A run may be played twice, and has one log.
  const writers = [logWriter(1)];
  const logs = settings?.isVerbose && !isSilent;
  const counter = workCounter(test);
  const play: Player['play'] = async (single, isShown) => {
    const meter = new WorkMeter(isShown ? bounds : { stopsRepeats: bounds?.stopsRepeats });
    const observed = await observedRun(single.test, isShown ? aspect : undefined, () => ({
      seed: single.seed,
      variation: single.variation,
      host: children
        ? new ProcessHost({ bundle, hosting, pool: children.pool, isStrict: children.isStrict })
        : hosting.open(bundle),
      onStart: (started) => {
        sampler.follow(started);
        meter.follow(started.world);
        counter.follow(started.world.budget);
        tellProgress = progressTeller(started);
      },
      onProgress: () => {
        countProgress();
        meter.check();
        counter.update();
        tellProgress();
      },
      onFinalPhase: () => Atomics.store(progress, PROGRESS.isInEnding, 1),
      ...(logs && isShown ? logging(writers.pop() ?? (() => {})) : {}),
    }));
    return { ...observed, work: meter.work };
  };
  // A record that ends early is compared with a plain run that ends at the same point.
  const isWatched = logs || (aspect ?? bounds?.events ?? bounds?.limitMs) !== undefined;
  const played = await playTest({ test, seed, variation: variation ?? {} }, isWatched, { bundle, play }, share);
  progress[PROGRESS.isRunning] = 0;
  return { type: 'result', ...played, durationMs: performance.now() - startMs };
}

/** Tells the watchdog the work of a test's runs. Together, they get no more time than the test's budget would bring. */
function workCounter({ limits }: LabTest): { follow(budget: Budget): void; update(): void } {
  const most = workOf({ ...DEFAULT_LIMITS, ...limits });
  let earlier = 0;
  let present = { events: 0, bytes: 0 };
  progress[PROGRESS.work] = 0;
  return {
    follow(budget) {
      earlier += workOf(present);
      present = budget;
    },
    update() {
      progress[PROGRESS.work] = Math.min(most, earlier + workOf(present));
    },
  };
}

/** A run never yields to the event loop, so the worker cannot wait until it is asked. */
function progressTeller({ activity, host }: StartedRun): typeof tellProgress {
  let toldAtMs = performance.now();
  return (checkerSteps) => {
    if (performance.now() - toldAtMs < PROGRESS_EVERY_MS) return;
    const { atMs, waiting } = activity.read();
    send({ progress: { virtualMs: atMs, checkerSteps, oldestCall: waiting[0], busyLoop: host.busyLoop?.() } });
    toldAtMs = performance.now();
  };
}

function countProgress(): void {
  progress[PROGRESS.events] = (progress[PROGRESS.events]! + 1) | 0;
}

function send(message: FromWorker | ProgressMessage): void {
  // The next planned run would be blamed for this one's death.
  if (Atomics.load(progress, PROGRESS.isOver) === 1) return;
  process.send?.(message);
}
