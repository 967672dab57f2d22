import { setTimeout as sleep } from 'node:timers/promises';
import { assert } from '../../base/assert.ts';
import { LabsError } from '../../base/errors.ts';
import { MachineTrouble, scarceAddresses } from '../../base/machine-trouble.ts';
import { shareCores } from '../../base/share-cores.ts';
import type { LoadError } from '../../harness/nodes/process/check-bundles.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import type { Aspect, Observations } from '../../testkit/lab-test/observed-run/observed-run.ts';
import { describeOpenCall } from '../../testkit/lab-test/remarks.ts';
import { readCached } from '../submission/cache.ts';
import type { LoadedSubmission } from '../submission/loaded-submission.ts';
import { isHeldOriginal, type PlannedRun, type RunResult } from '../verdict/run-result.ts';
import { diedWith } from './died-with.ts';
import { hasFailedItself, type WorkerSource } from './idle-workers.ts';
import { findIsolation, isolationIn } from './isolation.ts';
import { blameHarness, blameLimit, notStarted } from './machine-errors.ts';
import type { FromWorker, InitMessage, ProcessIsolation, RunMessage } from './messages.ts';
import { newPlayer, type OriginalsPlayer } from './originals-player.ts';
import type { ResultCache } from './result-cache.ts';
import type { RunProgress } from './run-progress.ts';
import { type OnOffer, playInShares, type ShareOffer, sharePlayer } from './shares/play-in-shares.ts';
import { timedWork } from './timed-work.ts';
import { type Bounds, WORK_OF_DEATH } from './work.ts';
import {
  type Exchange,
  type OnProgress,
  WORKERS_MAX,
  type Worker,
  type WorkerDeath,
  WorkerProcess,
} from './worker-process.ts';

export interface ClientOptions {
  submission: LoadedSubmission;
  limits: { memoryMb: number; stepCpuMs: number; cpuS: number };
  /** File descriptor of a `LogFile`; undefined to discard the submission's output. */
  consoleFd: number | undefined;
  /** Absent for trusted code, whose nodes run in the worker process itself. */
  isolation?: ProcessIsolation | undefined;
  /** Workers that outlive the client, and results of earlier commands. Both are only for trusted code whose output nobody reads. */
  workers?: WorkerSource | undefined;
  cache?: ResultCache | undefined;
  /** Workers that outlive the client if its nodes are in the sandbox. They run only the simulator, and start new processes for the nodes. */
  simulators?: WorkerSource | undefined;
  /** Hears of a loop that slows a run down because it never sleeps. Real time decides whether it is noticed. */
  onBusyLoop?: ((stack: string) => void) | undefined;
  /** Hears why a test of the course starts again on the real clock. */
  onRealClock?: ((reason: string) => void) | undefined;
  /** Ends the present run. That run and all later ones throw the signal's reason, unless the cache has them. */
  signal?: AbortSignal | undefined;
  /** Present if memory is short. The worker then stays small, and stores its records in this folder (`record-file.ts`). */
  recordsFolder?: string;
}

/** A run, and the further information that was asked for. */
export interface Observed {
  run: RunResult;
  observations: Observations;
}

/** The real time in which an interrupted run can say where it stands. */
const LAST_WORDS_MS = 3_000;

/** The least heap of a worker whose nodes are in the sandbox. It has room for the messages that a budget allows. */
const SIMULATOR_MB = 512;

const CLOSED = { death: { description: 'the runner was closed' } } as const;

/** Gets one run after the other from a worker process, unless the cache has it. A worker that has died is replaced by a new one. */
export class WorkerClient {
  /** The work of all verdicts so far (`work.ts`), their time, and the number of runs that were not in the cache. */
  readonly spent = { work: 0, ms: 0, runs: 0 };
  readonly #options: ClientOptions;
  /** Set before its bundles are loaded, so that `close` reaches a process that is only starting. */
  #worker: Worker | undefined;
  #source: WorkerSource | undefined;
  #originals: OriginalsPlayer | undefined;
  readonly #onOffer: OnOffer | undefined;
  #apart: WorkerClient | undefined;
  #isClosed = false;
  #progress: RunProgress | undefined;
  readonly #onProgress: OnProgress = ({ progress: { virtualMs, checkerSteps, oldestCall, busyLoop } }) => {
    if (busyLoop !== undefined) this.#options.onBusyLoop?.(busyLoop);
    this.#progress = { virtualMs, checkerSteps, openCall: async () => oldestCall && describeOpenCall(oldestCall) };
  };

  /** @param onOffer present if other workers may help with a test's short runs. */
  constructor(given: ClientOptions, onOffer?: OnOffer) {
    this.#onOffer = onOffer;
    const { sandbox } = given.submission;
    const confined = sandbox && isolationIn(sandbox, { limits: given.limits, isStrict: false });
    const options = { ...given, isolation: given.isolation ?? confined };
    const isPlain = options.isolation === undefined && options.consoleFd === undefined;
    this.#options = isPlain ? options : { ...options, workers: undefined, cache: undefined };
    this.#source = options.isolation === undefined ? this.#options.workers : options.simulators;
  }

  /**
   * Makes a run, and returns the run as it ended. That is no verdict yet.
   *
   * @param aspect further information to collect about the run.
   * @throws LabsError when the submission's code fails while it is loaded, or the machine cannot run a worker.
   */
  async run(plannedRun: PlannedRun, aspect?: Aspect, bounds?: Bounds): Promise<Observed> {
    return this.#answer(plannedRun, requestFor(plannedRun, aspect, bounds));
  }

  /** The same for the run that a verdict begins with. */
  async runForVerdict(plannedRun: PlannedRun, aspect?: Aspect): Promise<Observed> {
    return this.#answer(plannedRun, requestForVerdict(plannedRun, aspect));
  }

  async #answer(plannedRun: PlannedRun, request: RunMessage): Promise<Observed> {
    const { submission, cache, isolation } = this.#options;
    const entry = plannedRun.test.entry.name;
    const cached = cache?.find(entry, request);
    const outcome = cached === undefined ? await this.#playWithHelp(request, entry) : { message: cached };
    this.#progress = undefined;
    const explained = (run: RunResult) => submission.explainFailure(entry, isolation ? blameHarness(run) : run);
    if ('death' in outcome) {
      this.spent.work += WORK_OF_DEATH;
      const died = explained(diedWith(outcome.death, plannedRun, submission.sourceMap(entry)));
      this.spent.ms += died.durationMs;
      return { run: (await this.#blameScenario(plannedRun)) ?? died, observations: {} };
    }
    assert(outcome.message.type === 'result', 'a worker answers a planned run with a result');
    // Closing the client may have cut the run short.
    if (cached === undefined && !this.#isClosed) cache?.add(entry, request, outcome.message);
    const { run, observations, work, durationMs } = outcome.message;
    this.spent.work += work;
    this.spent.ms += durationMs;
    if (observations.record !== undefined && submission.wording.hasGoNames) observations.record.hasGoNames = true;
    return { run: explained(blameLimit({ ...run, durationMs })), observations };
  }

  /**
   * Outside the sandbox, a scenario shares its process with the servers, so the death of that process could be the fault of
   * either. This repeats the run with a process for each, and returns it if the scenario is at fault.
   */
  async #blameScenario(plannedRun: PlannedRun): Promise<RunResult | undefined> {
    const { submission, limits, isolation, signal } = this.#options;
    if (plannedRun.test.scenario === undefined || isolation !== undefined || this.#isClosed) return undefined;
    const apart = findIsolation({ limits, isStrict: false }).isolation;
    this.#apart = new WorkerClient({ submission, limits, signal, consoleFd: undefined, isolation: apart });
    const again = await this.#apart.run(plannedRun).catch(() => undefined);
    this.#apart.close();
    signal?.throwIfAborted();
    return again?.run.failure?.cause === 'broken-scenario' ? again.run : undefined;
  }

  /** Plays a share of a test that another client with the same code leads. */
  help({ shares, request, entry }: ShareOffer): Promise<void> {
    return shares.help(sharePlayer(request, (each) => this.#playUnlessAborted(each, entry)));
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Of the present run, if it has reported any. */
  get virtualMs(): number | undefined {
    return this.#progress?.virtualMs;
  }

  get checkerSteps(): number | undefined {
    return this.#progress?.checkerSteps;
  }

  /** Closes the client, and describes the call for which its run was waiting. */
  async interrupt(): Promise<string | undefined> {
    // From here on, the run's result must not reach the cache.
    this.#isClosed = true;
    const patience = sleep(LAST_WORDS_MS, undefined, { ref: false });
    return Promise.race([this.#progress?.openCall(), patience]).finally(() => this.close());
  }

  isCached(plannedRun: PlannedRun): boolean {
    return this.#options.cache?.find(plannedRun.test.entry.name, requestForVerdict(plannedRun)) !== undefined;
  }

  hasRecord(plannedRun: PlannedRun, bounds: Bounds): boolean {
    return this.#options.cache?.hasRecord(plannedRun.test.entry.name, requestFor(plannedRun, 'steps', bounds)) ?? false;
  }

  /** Ends the use of the worker process, also of one that has just been started. No run can be made any more. */
  close(): void {
    this.#isClosed = true;
    this.#worker?.close();
    this.#originals?.close();
    this.#apart?.close();
  }

  #playWithHelp(request: RunMessage, entry: string): Promise<Exchange<FromWorker>> {
    const onOffer = this.#onOffer;
    if (onOffer === undefined || request.original !== undefined) return this.#playUnlessAborted(request, entry);
    const play = async (each: RunMessage) => (this.#isClosed ? CLOSED : this.#playUnlessAborted(each, entry));
    return playInShares(request, play, { entry, cpuS: this.#options.limits.cpuS, onOffer });
  }

  async #playUnlessAborted(request: RunMessage, entry: string): Promise<Exchange<FromWorker>> {
    const { signal } = this.#options;
    const close = () => this.close();
    signal?.throwIfAborted();
    signal?.addEventListener('abort', close);
    return this.#play(request, entry).finally(() => {
      signal?.removeEventListener('abort', close);
      signal?.throwIfAborted();
    });
  }

  async #play(request: RunMessage, entry: string, workers = 1): Promise<Exchange<FromWorker>> {
    this.spent.runs++;
    const { original, testId: test, seed, share } = request;
    const piece = { kind: 'run', isOriginal: original !== undefined, test, seed, share: share?.place } as const;
    if (original !== undefined)
      return { message: await timedWork(piece, () => this.#playerFor(entry).play(original, request, entry)) };
    const worker = this.#worker ?? (await timedWork({ kind: 'worker', isOriginal: false }, () => this.#start()));
    const exchange = () => worker.exchange<FromWorker>(request, this.#onProgress);
    const outcome = await shareCores('computing', () => timedWork(piece, exchange));
    if (!('death' in outcome || hasFailedItself(outcome))) return outcome;
    worker.close();
    this.#worker = undefined;
    return this.#triesAgain(outcome, workers) ? this.#play(request, entry, workers + 1) : outcome;
  }

  #playerFor(entry: string): OriginalsPlayer {
    if (this.#originals !== undefined) return this.#originals;
    this.#originals = newPlayer(entry, {
      ...this.#options,
      sandbox: this.#options.isolation?.sandbox,
      onProgress: (progress) => {
        this.#progress = progress;
      },
    });
    if (this.#isClosed) this.#originals.close();
    return this.#originals;
  }

  async #start(workers = 1): Promise<Worker> {
    const { limits, consoleFd, submission, isolation, recordsFolder } = this.#options;
    const { stepCpuMs, cpuS } = limits;
    const memoryMb = isolation ? Math.max(limits.memoryMb, SIMULATOR_MB) : limits.memoryMb;
    const bundles = submission.bundleFiles;
    const worker =
      this.#source?.take({
        memoryMb,
        key: `${stepCpuMs} ${cpuS} ${isolation !== undefined}`,
        code: JSON.stringify(bundles),
      }) ?? new WorkerProcess({ memoryMb, consoleFd, isLean: recordsFolder !== undefined });
    this.#worker = worker;
    if (this.#isClosed) worker.close();
    const isVerbose = consoleFd !== undefined;
    const init: InitMessage = { type: 'init', bundles, stepCpuMs, cpuS, isVerbose, isolation, recordsFolder };
    const outcome = await worker.exchange<Extract<FromWorker, { type: 'ready' }>>(init);
    const problem =
      'death' in outcome ? deathWhileLoading(outcome.death, submission.entries) : outcome.message.loadErrors[0];
    if (problem === undefined) return worker;
    worker.close();
    this.#worker = undefined;
    // The worker dies if its bundle has been damaged since the build.
    if ('death' in outcome) for (const { codePath } of Object.values(bundles)) readCached(codePath);
    if ('death' in outcome && this.#triesAgain(outcome, workers)) return this.#start(workers + 1);
    // With a sandbox, no code of the submission runs in the worker.
    if ('death' in outcome && isolation) throw new Error(problem.message);
    throw loadFailed(problem, submission);
  }

  /**
   * Decides whether a fresh worker repeats the work of one that has failed. A borrowed worker may have been damaged by earlier
   * code, or the background process may be gone, so the client goes on with processes of its own.
   *
   * @param workers number of those that have been tried.
   * @throws MachineTrouble if the machine has ended the last one.
   */
  #triesAgain(outcome: Exchange<FromWorker>, workers: number): boolean {
    const death = 'death' in outcome ? outcome.death : undefined;
    if (death?.report !== undefined || this.#isClosed) return false;
    const wasBorrowed = this.#source !== undefined;
    this.#source = undefined;
    if (wasBorrowed || (death?.isInterrupted && workers < WORKERS_MAX)) return true;
    if (death?.trouble !== undefined) throw new MachineTrouble(death.trouble);
    return false;
  }
}

function requestFor(plannedRun: PlannedRun, aspect?: Aspect, bounds: Bounds = {}): RunMessage {
  const { test, seed, variation, isSilent = false, seeksRaces, stopsRepeats } = plannedRun;
  return {
    type: 'run',
    testId: test.name,
    original: test.original,
    scenario: test.scenario,
    together: plannedRun.together,
    seed,
    variation: { ...(seeksRaces && { races: 'finding' }), ...test.variation, ...variation },
    aspect,
    isSilent,
    bounds: { ...bounds, ...(stopsRepeats && { stopsRepeats }) },
  };
}

function requestForVerdict(plannedRun: PlannedRun, aspect?: Aspect): RunMessage {
  const request = requestFor(plannedRun, aspect);
  return isHeldOriginal(plannedRun) && !plannedRun.isTrial ? { ...request, seeksPause: true } : request;
}

function deathWhileLoading({ report, description }: WorkerDeath, entries: readonly LabEntry[]): LoadError {
  const { death, samples: [[stack] = ['']] = [] } = report ?? {};
  return {
    entry: entries[0]?.name ?? '',
    message: death?.kind === 'stuck' ? `its top level did not return within ${death.stepCpuMs / 1000} s` : description,
    stack,
  };
}

function loadFailed({ entry, message, stack, death }: LoadError, submission: LoadedSubmission): LabsError {
  const { frames, places } = submission.sourceMap(entry).mapStack(stack);
  const text = [
    `loading the submission's module for '${entry}' failed: ${message}`,
    ...frames.map((frame) => `    ${frame}`),
  ];
  if (death?.kind === 'ended' && ['not-started', 'killed'].includes(death.cause)) return notStarted(death.description);
  const trouble = death?.kind === 'ended' || death?.kind === 'out-of-memory' ? scarceAddresses() : undefined;
  if (trouble !== undefined) return new MachineTrouble(trouble);
  return new LabsError('load-error', text.join('\n'), {
    // Our own check of the exports fails at no line of the submission.
    ...((death !== undefined || frames.length > 0) && {
      hint: 'code at the top level of a module must end quickly, and must not throw',
    }),
    places: places.map(({ file, line, column = 1 }) => ({ file, line, column })),
  });
}
