import { known } from '../../base/assert.ts';
import {
  cleanOutput,
  exitWhenFinished,
  jobCompletion,
  processesExit,
  sequentialEquivalence,
} from '../../contract/mapreduce.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { within } from '../../testkit/lab-test/within.ts';
import { JOB_MS, type MapReduceCluster } from './cluster.ts';

/** The script's limit for a program in the handouts of 2024 and 2025. */
const SHORT_LIMIT_MS = 45_000;

/** The time that the tester of a year allows for a job without crashes. */
export function jobLimitMs(year: number): number {
  return year === 2024 || year === 2025 ? SHORT_LIMIT_MS : JOB_MS;
}

/**
 * The way in which the course's tester of a year waits for a job and reads its output. Up to 2025 that is a script. It
 * kills a program at its limit, and judges only the files. The Go tests of 2026 wait for the coordinator to exit.
 */
export class CourseTester {
  readonly cluster: MapReduceCluster;
  readonly year: number;
  readonly isScript: boolean;
  readonly #limitMs: number;
  /** The moment at which the tester has stopped waiting, as a clause. */
  #when = '';
  #isLate = false;

  constructor(cluster: MapReduceCluster) {
    this.cluster = cluster;
    this.year = cluster.world.variation.year ?? 2022;
    this.isScript = this.year < 2026;
    // Bad luck with the crashes takes a correct job beyond the 120 s that some years allow for it.
    this.#limitMs = cluster.job.application === 'crash' ? JOB_MS : jobLimitMs(this.year);
  }

  /** @returns false if the script's time is over first. */
  async #wait(when: string, promise: Promise<unknown>): Promise<boolean> {
    const { world } = this.cluster;
    const done = promise.then(() => true);
    this.#isLate = !(await within(world, Math.max(0, this.#limitMs - world.nowMs), done));
    this.#when = this.#isLate ? `after ${this.#limitMs / 1000} s` : when;
    if (this.#isLate && !this.isScript) this.#failLate();
    return !this.#isLate;
  }

  untilEnded(process: SimNode): Promise<boolean> {
    return this.#wait(`when ${process.spec.name} exited`, this.cluster.processes.ended(process));
  }

  untilFirstExit(): Promise<boolean> {
    return this.#wait('when the first process exited', this.cluster.processes.firstExit());
  }

  async untilCoordinatorEnds(): Promise<void> {
    const { cluster } = this;
    await this.untilEnded(cluster.coordinator);
    const exitCode = cluster.processes.endingOf(cluster.coordinator)?.exitCode;
    if (this.isScript || !exitCode) return;
    cluster.failOrWarn(processesExit, {
      message: 'the coordinator exited with an error',
      expected: 'exit code 0',
      actual: `exit code ${exitCode}`,
    });
  }

  async untilAllEnd(): Promise<void> {
    const { processes, workers } = this.cluster;
    await this.untilCoordinatorEnds();
    await this.#wait('when all processes had exited', Promise.all(workers.map((worker) => processes.ended(worker))));
  }

  /** Starts two workers. The script waits for the second one, which it runs in the foreground. */
  async runTwoWorkers(): Promise<boolean> {
    const { cluster } = this;
    cluster.launchSeveral(2);
    if (this.isScript) return this.untilEnded(known(cluster.workers.at(-1), 'second worker'));
    await this.untilCoordinatorEnds();
    return true;
  }

  /** The keys of the lines in all files `mr-out*`. */
  keys(): string[] {
    return this.#linesOf(/^mr-out/).map((line) => line.split(' ', 1).join(''));
  }

  /** The output that the tester compares. The Go tests read ten names only, and keep empty lines. */
  lines(): string[] {
    return this.isScript ? this.#linesOf(/^mr-out/).filter((line) => line !== '') : this.#linesOf(/^mr-out-\d$/);
  }

  #linesOf(pattern: RegExp): string[] {
    const { files } = this.cluster;
    const texts = files.names().flatMap((name) => (pattern.test(name) && files.read(name)) || []);
    return texts.flatMap((text) => text.replace(/\n$/, '').split('\n')).sort();
  }

  /** @throws PropertyViolated unless the output is that of a sequential run at this moment. */
  expectRightOutput(): void {
    const { output } = this.cluster;
    const lines = this.lines();
    if (lines.join('\n') === output.expected.join('\n')) return;
    const names = this.isScript ? 'mr-out*' : 'mr-out-0 to mr-out-9';
    this.fail(`the ${output.expected.length} lines of a sequential run in the files ${names}`, `${lines.length} lines`);
  }

  /** Fails for an output that is not there, or not right. It returns if only other files are in the way, and that is waived. */
  fail(expected: string, actual: string): void {
    const { cluster } = this;
    const { isComplete } = cluster.output;
    if (this.#isLate && !isComplete) this.#failLate();
    const unfinished = cluster.coordinator.isAlive ? exitWhenFinished : sequentialEquivalence;
    const details = { message: `the course’s tester did not find the job’s output ${this.#when}`, expected, actual };
    if (!isComplete) this.cluster.fail(unfinished, details);
    cluster.failOrWarn(cleanOutput, details);
  }

  #failLate(): void {
    const { coordinator, workers, output } = this.cluster;
    const running = [coordinator, ...workers].filter(({ isAlive }) => isAlive).map(({ spec }) => spec.name);
    this.cluster.failOrWarn(output.isComplete ? processesExit : jobCompletion, {
      message: 'the MapReduce job did not finish within the time limit',
      expected: `the job ends within ${this.#limitMs / 1000} s`,
      actual: `still running: ${running.join(', ')}`,
    });
  }
}
