import type { RunningTest } from '../run-progress.ts';
import type { ShareOffer } from '../shares/play-in-shares.ts';
import { TestRunner, type TestRunnerOptions } from '../test-runner.ts';

interface Use {
  code: TestRunnerOptions;
  /** The id of the test. */
  name: string;
  sinceMs: number;
  /** Present while the runner leads a test with which others can help. */
  offer?: ShareOffer | undefined;
}

/** The runners of a command. Each keeps its worker from one run to the next. */
export class Runners {
  readonly #jobs: number;
  readonly #onOffer: () => void;
  readonly #idle: { code: TestRunnerOptions; runner: TestRunner }[] = [];
  /** The oldest comes first. */
  readonly #playing = new Map<TestRunner, Use>();

  /** @param onOffer hears when there may be new shares. */
  constructor(jobs: number, onOffer: () => void) {
    this.#jobs = jobs;
    this.#onOffer = onOffer;
  }

  /** The number of runners that are playing. */
  get count(): number {
    return this.#playing.size;
  }

  /** The run that has been going on for the longest time. */
  get oldest(): RunningTest | undefined {
    const [first] = this.#playing;
    if (first === undefined) return undefined;
    const [{ client }, { name, sinceMs }] = first;
    const { virtualMs, checkerSteps } = client;
    return { name, realMs: performance.now() - sinceMs, virtualMs, checkerSteps };
  }

  /** The tests that have shares for other workers, the oldest first. */
  get offers(): (Use & { offer: ShareOffer })[] {
    return [...this.#playing.values()].flatMap(({ offer, ...use }) => (offer?.shares.waiting ? { ...use, offer } : []));
  }

  isOpen(offer: ShareOffer): boolean {
    return [...this.#playing.values()].some((use) => use.offer === offer);
  }

  /** Lends a runner until {@link giveBack}. The signal closes it. */
  take(code: TestRunnerOptions, name: string, signal: AbortSignal): TestRunner {
    signal.throwIfAborted();
    const at = this.#idle.findLastIndex((each) => each.code === code);
    const [kept] = at < 0 ? [] : this.#idle.splice(at, 1);
    // Labs and suites may alternate, so each job keeps one runner in reserve.
    if (this.#idle.length > this.#jobs) this.#idle.shift()?.runner.close();
    const runner = kept?.runner ?? this.#open(code);
    signal.addEventListener('abort', () => runner.close());
    this.#playing.set(runner, { code, name, sinceMs: performance.now() });
    return runner;
  }

  giveBack(runner: TestRunner): void {
    const use = this.#playing.get(runner);
    this.#playing.delete(runner);
    if (use !== undefined && !runner.client.isClosed) this.#idle.push({ code: use.code, runner });
  }

  /** Ends all runs, and tells where the oldest one stood. */
  async interrupt(): Promise<RunningTest | undefined> {
    const { oldest } = this;
    const [runner, ...others] = this.#playing.keys();
    for (const other of others) other.close();
    return oldest && { ...oldest, openCall: await runner?.client.interrupt() };
  }

  closeIdle(): void {
    for (const { runner } of this.#idle.splice(0)) runner.close();
  }

  #open(code: TestRunnerOptions): TestRunner {
    if (this.#jobs === 1) return new TestRunner(code);
    const runner = new TestRunner(code, (offer) => {
      const use = this.#playing.get(runner);
      if (use !== undefined) use.offer = offer;
      this.#onOffer();
    });
    return runner;
  }
}
