import { known } from '../../base/assert.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Sought } from '../../testkit/lab-test/observations/job-output.ts';
import { TESTERS_FILES } from '../../testkit/lab-test/observations/output-files.ts';
import { endsWithin } from '../../testkit/lab-test/within.ts';
import { JOB_MS, type MapReduceCluster } from './cluster.ts';
import { cleanOutput, exitWhenFinished, jobCompletion, processesExit, sequentialEquivalence } from './contract.ts';
import { errorExit } from './process-log.ts';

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
  #isLate = false;

  constructor(cluster: MapReduceCluster) {
    this.cluster = cluster;
    this.year = cluster.world.variation.year ?? 2022;
    this.isScript = this.year < 2026;
    // Bad luck with the crashes takes a correct job beyond the 120 s that some years allow for it.
    this.#limitMs = cluster.job.application === 'crash' ? JOB_MS : jobLimitMs(this.year);
  }

  /** @returns false if the script's time is over first. */
  async #wait(promise: Promise<unknown>): Promise<boolean> {
    const { world } = this.cluster;
    this.#isLate = !(await endsWithin(world, Math.max(0, this.#limitMs - world.nowMs), promise));
    if (this.#isLate && !this.isScript) this.#failLate();
    return !this.#isLate;
  }

  untilEnded(process: SimNode): Promise<boolean> {
    return this.#wait(this.cluster.processes.ended(process));
  }

  untilFirstExit(): Promise<boolean> {
    return this.#wait(this.cluster.processes.firstExit);
  }

  async untilCoordinatorEnds(): Promise<void> {
    const { cluster } = this;
    await this.untilEnded(cluster.coordinator);
    const ending = cluster.processes.endingOf(cluster.coordinator);
    if (this.isScript || !ending?.exitCode) return;
    cluster.failOrWarn(processesExit, { kind: 'error-exit', ...errorExit(ending) });
  }

  async untilAllEnd(): Promise<void> {
    const { processes, workers } = this.cluster;
    await this.untilCoordinatorEnds();
    await this.#wait(Promise.all(workers.map((worker) => processes.ended(worker))));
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
    return this.#linesOf('mr-out*').map((line) => line.split(' ', 1).join(''));
  }

  /** The output that the tester compares. The Go tests read ten names only, and keep empty lines. */
  lines(): string[] {
    return this.isScript
      ? this.#linesOf('mr-out*').filter((line) => line !== '')
      : this.#linesOf('mr-out-0 to mr-out-9');
  }

  #linesOf(names: keyof typeof TESTERS_FILES): string[] {
    const { files } = this.cluster;
    const texts = files.names().flatMap((name) => (TESTERS_FILES[names].test(name) && files.read(name)) || []);
    return texts.flatMap((text) => text.replace(/\n$/, '').split('\n')).sort();
  }

  /** @throws PropertyViolated unless the output is that of a sequential run at this moment. */
  expectRightOutput(): void {
    const { output } = this.cluster;
    const lines = this.lines();
    if (lines.join('\n') === output.expected.join('\n')) return;
    const names = this.isScript ? 'mr-out*' : 'mr-out-0 to mr-out-9';
    this.fail(names, { for: 'lines', lines: output.expected.length }, lines.length);
  }

  /** Fails for an output that is not there, or not right. It returns if only other files are in the way, and that is waived. */
  fail(files: keyof typeof TESTERS_FILES, sought: Sought, found: number): void {
    const { cluster } = this;
    const { isComplete } = cluster.output;
    if (this.#isLate && !isComplete) this.#failLate();
    const unfinished = cluster.coordinator.isAlive ? exitWhenFinished : sequentialEquivalence;
    const details = { kind: 'output-not-found', moment: cluster.moment, files, sought, found } as const;
    if (!isComplete) this.cluster.fail(unfinished, details);
    cluster.failOrWarn(cleanOutput, details);
  }

  #failLate(): void {
    const { cluster } = this;
    const rule = cluster.output.isComplete ? processesExit : jobCompletion;
    cluster.failOrWarn(rule, { kind: 'job-late', ...cluster.state, withinMs: this.#limitMs });
  }
}
