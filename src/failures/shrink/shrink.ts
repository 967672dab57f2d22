import { uniqueBy } from '../../base/group-by.ts';
import { UNOMITTABLE } from '../../harness/faults/injector.ts';
import { delaysMessages } from '../../harness/holds.ts';
import type { Hold } from '../../harness/nodes/hold.ts';
import { lossId, QUANTITIES, type Variation } from '../../harness/variation.ts';
import { isFailure, type RunResult } from '../../runner/verdict/run-result.ts';
import { signatureOf } from '../../testkit/lab-test/signature.ts';

/** Precision with which the search finds the end of the test, ms. */
const END_PRECISION_MS = 5;
/** Factor by which a smaller run may take longer. An election may end differently without one of its messages. */
const MOST_GROWTH = 1.1;
const SERVERS_TRIED = [3, 5];
const SHARES_TRIED = [0, 0.25, 0.5];
const CLIENTS_TRIED = [1, 2, 3, 5];
/** Number of other seeds to try. One of them may need less for the same failure. */
const SEEDS_TRIED = 8;
/** Number of statements that are tried as the only one at which goroutines are held. */
const SITES_TRIED = 6;
/** A goroutine that is held for so long with each heartbeat is held a third of the time. */
const LONG_HOLD_MS = 32;

/** A run of the test that may become the result. */
export interface Candidate {
  seed: number;
  variation: Variation;
}

export interface ShrinkOptions {
  /** The failing run. */
  from: Candidate;
  /** Gives the verdict on a candidate. */
  run(candidate: Candidate): Promise<RunResult>;
  /**
   * Runs code that is known to be correct. If that code fails in the same way, the candidate makes no sense: a test
   * that relies on its faults blames the servers when the faults are left out. Absent when there is no such code.
   */
  runCorrect?: ((candidate: Candidate) => Promise<RunResult>) | undefined;
  /** True: nothing else is changed, so that the result still has a replay token. */
  omitsOnlyFaults?: boolean;
  /** Limit of the number of runs. */
  maxRuns: number;
  /** Limit of the events of all runs together. */
  maxEvents: number;
  /** Called for every smaller run that fails in the same way. */
  onProgress?(best: Shrunk): void;
  /** Ends the search. The result is then the smallest run found so far. */
  signal?: AbortSignal;
}

export interface Shrunk extends Candidate {
  run: RunResult;
  /** Number of runs so far. */
  runs: number;
}

/** Ends a search that has reached a limit or was interrupted. */
class Enough extends Error {}

/**
 * Makes a failing run smaller while it still fails in the same way: fewer faults (delta debugging), no random losses
 * and delays, fewer servers and clients, a smaller workload, less time, fewer holds of goroutines.
 *
 * @returns undefined when the run does not fail, or when the search was interrupted before the first run ended.
 * @see Zeller & Hildebrandt 2002, Simplifying and Isolating Failure-Inducing Input
 */
export async function shrink(options: ShrinkOptions): Promise<Shrunk | undefined> {
  const first = await options.run(options.from);
  // An interrupt may end the process that runs the code as well, which is not a failure of the code.
  if (!isFailure(first) || options.signal?.aborted) return undefined;
  const search = new Search(options, first);
  try {
    await search.run();
  } catch (error) {
    if (!(error instanceof Enough)) throw error;
  }
  return search.best;
}

class Search {
  best: Shrunk;
  readonly #options: ShrinkOptions;
  readonly #signature: string | undefined;
  #runs = 1;
  #events: number;

  constructor(options: ShrinkOptions, first: RunResult) {
    this.#options = options;
    this.#signature = signatureOfRun(first);
    this.#events = first.events;
    this.best = { ...options.from, run: first, runs: 1 };
  }

  async run(): Promise<void> {
    if (this.#options.omitsOnlyFaults) return this.#omitFaults();
    await this.#narrowHolds();
    await this.#shortenTime();
    await this.#calm();
    await this.#trySeeds();
    await this.#takeFewer('servers', SERVERS_TRIED, this.best.run.peers);
    await this.#takeFewer('clients', CLIENTS_TRIED, Number.POSITIVE_INFINITY);
    await this.#lightenWorkload();
    for (let before = -1; before !== this.#size();) {
      before = this.#size();
      await this.#omitFaults();
      await this.#omitLosses();
      await this.#calm();
      await this.#shortenTime();
    }
    await this.#omitHolds();
  }

  #size(): number {
    const { faults, losses, virtualMs } = this.best.run;
    return faults.length + losses.length + Math.floor(virtualMs / END_PRECISION_MS);
  }

  /**
   * Runs the best run with a change. If the changed run fails in the same way, it becomes the best one, and the result
   * is true.
   */
  #accepts(change: Partial<Variation>): Promise<boolean> {
    const { seed, variation } = this.best;
    return this.#try({ seed, variation: withoutAbsent({ ...variation, ...change }) });
  }

  async #try(candidate: Candidate, isBetter = (run: RunResult): boolean => !this.#isLarger(run)): Promise<boolean> {
    const { run, runCorrect, onProgress } = this.#options;
    const result = await this.#play(run, candidate);
    if (!this.#isSame(result) || !isBetter(result)) return false;
    if (runCorrect !== undefined && this.#isSame(await this.#play(runCorrect, candidate))) return false;
    this.best = { ...candidate, run: result, runs: this.#runs };
    onProgress?.(this.best);
    return true;
  }

  #isSame(run: RunResult): boolean {
    return signatureOfRun(run) === this.#signature;
  }

  /**
   * Tells whether a run is larger than the best one. Leaving out an early fault may lead to more faults later, in a
   * test that tries again until it succeeds.
   */
  #isLarger({ faults, virtualMs }: RunResult): boolean {
    const { run } = this.best;
    return faults.length > run.faults.length || virtualMs > MOST_GROWTH * run.virtualMs;
  }

  async #play(play: ShrinkOptions['run'], candidate: Candidate): Promise<RunResult> {
    const { maxRuns, maxEvents, signal } = this.#options;
    if (this.#runs >= maxRuns || this.#events >= maxEvents || signal?.aborted) throw new Enough();
    const run = await play(candidate);
    if (signal?.aborted) throw new Enough();
    this.#runs++;
    this.#events += run.events;
    return run;
  }

  /** Looks for the seed with the least happening before the failure, which is the best to start from. */
  async #trySeeds(): Promise<void> {
    const { seed, variation } = this.best;
    for (let other = seed + 1; other <= seed + SEEDS_TRIED; other++) {
      await this.#try({ seed: other, variation }, (result) => {
        const [{ faults, virtualMs }, { run }] = [result, this.best];
        if (this.#isLarger(result)) return false;
        return faults.length < run.faults.length || (faults.length === run.faults.length && virtualMs < run.virtualMs);
      });
    }
  }

  /**
   * Ends the test earlier, as long as it fails. Some tests look for the failure only at their end, long after it
   * happened.
   */
  async #shortenTime(): Promise<void> {
    let failsAtMs = this.best.run.virtualMs;
    if (!(await this.#accepts({ endAtMs: failsAtMs * 0.75 }))) return;
    let passesAtMs = 0;
    failsAtMs *= 0.75;
    while (failsAtMs - passesAtMs > END_PRECISION_MS) {
      const middleMs = Math.round((passesAtMs + failsAtMs) / 2);
      if (await this.#accepts({ endAtMs: middleMs })) failsAtMs = middleMs;
      else passesAtMs = middleMs;
    }
  }

  /** Takes away random influences that the failure does not need. */
  async #calm(): Promise<void> {
    const { variation, run } = this.best;
    if (delaysMessages(variation)) await this.#accepts({ strategy: undefined as never });
    if (run.losses.length > 0) await this.#accepts({ keptLosses: [] });
    if (!variation.isPunctual) await this.#accepts({ isPunctual: true });
  }

  async #takeFewer(what: 'servers' | 'clients', numbers: readonly number[], present: number): Promise<void> {
    for (const number of numbers) {
      if (number < present && (await this.#accepts({ [what]: number }))) return;
    }
  }

  /** Makes the sizes, pauses and distances smaller that the seed has drawn for the final phase of the test. */
  async #lightenWorkload(): Promise<void> {
    if (!this.best.run.failure?.isInEnding) return;
    for (const quantity of QUANTITIES) {
      for (const share of SHARES_TRIED) {
        if (await this.#accepts({ workload: { ...this.best.variation.workload, [quantity]: share } })) break;
      }
    }
  }

  /**
   * Looks for one statement at which it is enough to hold goroutines. Holding all of them there survives other changes
   * of the run, which would move single holds away from their moments.
   */
  async #narrowHolds(): Promise<void> {
    const { holds = [], failure } = this.best.run;
    if (holds.length === 0 || (await this.#accepts({ holds: [] }))) return;
    const suspects = [...(failure?.holds ?? []), ...holds.toReversed()].map(({ hold }) => hold);
    const first = uniqueBy(suspects, ({ at }) => at);
    const { seed, variation } = this.best;
    for (const { at, ms: ownMs } of first.slice(0, SITES_TRIED)) {
      for (const ms of new Set([LONG_HOLD_MS, ownMs])) {
        // The failure may come later at first. The other steps then work on one statement instead of dozens.
        if (await this.#try({ seed, variation: { ...variation, holds: [{ at, ms }] } }, () => true)) return;
      }
    }
    await this.#omitHolds();
  }

  async #omitHolds(): Promise<void> {
    const taken = () => this.best.run.holds?.map(({ hold }) => hold) ?? [];
    if (taken().length === 0 || !(await this.#accepts({ holds: taken() }))) return;
    const without = (left: readonly Hold[]) => ({ holds: taken().filter((hold) => !left.includes(hold)) });
    await this.#thinOut(
      () => [...new Set(taken().map(({ at }) => at))],
      (sites) => without(taken().filter(({ at }) => sites.includes(at))),
    );
    await this.#thinOut(taken, without);
  }

  async #omitFaults(): Promise<void> {
    const omitted = () => this.best.variation.omittedFaults ?? [];
    await this.#thinOut(
      () => this.best.run.faults.flatMap(({ position }) => (position === UNOMITTABLE ? [] : [position])),
      (left) => ({ omittedFaults: [...omitted(), ...left].sort((a, b) => a - b) }),
    );
  }

  async #omitLosses(): Promise<void> {
    const kept = () => this.best.run.losses.map(lossId);
    await this.#thinOut(kept, (left) => ({ keptLosses: kept().filter((id) => !left.includes(id)) }));
  }

  /**
   * Leaves out all items, then halves, then quarters …, beginning at the end, because later items depend on earlier
   * ones.
   */
  async #thinOut<T>(present: () => T[], without: (left: readonly T[]) => Partial<Variation>): Promise<void> {
    for (let size = present().length; size >= 1; size = Math.floor(size / 2)) {
      for (let end = present().length; end > 0; end -= size) {
        const items = present();
        const left = items.slice(Math.max(0, end - size), end);
        if (left.length > 0) await this.#accepts(without(left));
      }
    }
  }
}

/** An invariant holds whatever faults are left out, but a scenario's own check of the same property may rely on them. */
function signatureOfRun({ status, failure }: RunResult): string | undefined {
  return failure === null ? undefined : `${status} ${failure.isBeyondCourse === true} ${signatureOf(failure)}`;
}

function withoutAbsent(variation: Variation): Variation {
  return Object.fromEntries(Object.entries(variation).filter(([, value]) => value !== undefined));
}
