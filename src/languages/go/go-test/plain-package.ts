import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { type Companions, functionOf, isSubtest } from '../../../testkit/lab-test/original.ts';
import { realPathOf } from '../build/go-test/machine-files.ts';
import type { Originals } from '../build/go-test/originals.ts';
import { isCutOff, type OriginalRun } from './judge-original.ts';
import type { BinaryEnd, TestEnd, Together } from './messages.ts';
import { PackageBudget } from './package-budget.ts';

/** The ways to start a package's test binary as plain Go. */
interface Processes {
  alone(name: string, limitMs: number): Promise<OriginalRun>;
  /** The result of a test for which no time is left. */
  unstarted(name: string): OriginalRun;
  /**
   * Undefined if a program does not build, which only some of the tests may need.
   *
   * @param chosen the names for `-test.run`.
   */
  together(chosen: readonly string[], together: Together): Promise<Process | undefined>;
}

interface Process {
  end: BinaryEnd;
  /** Judges a test by its own end, or else by that of the process. */
  judge(name: string, own?: TestEnd): OriginalRun;
}

/**
 * Runs tests of a package as plain Go, in one process and in their order. If that process ends during a test, the tests after it
 * get a new one.
 */
export class PlainPackage {
  readonly #originals: Originals;
  readonly #names: readonly string[];
  readonly #processes: Processes;
  readonly #budget: PackageBudget;
  readonly #runs = new Map<string, OriginalRun>();
  /** The ungraded functions that have not failed so far. */
  readonly #ungraded: Set<string>;
  /** The tests that have passed in a process in which another one has failed. */
  readonly #unchecked: string[] = [];

  constructor(originals: Originals, companions: Companions, processes: Processes) {
    const { names, ungraded = [] } = companions;
    this.#originals = originals;
    this.#names = names;
    this.#processes = processes;
    this.#budget = new PackageBudget(companions);
    this.#ungraded = new Set(ungraded.map(functionOf));
    for (const name of names) this.#ungraded.delete(functionOf(name));
  }

  async run(): Promise<Map<string, OriginalRun>> {
    // A subtest may need its ungraded siblings, too.
    let chosen = [...new Set(this.#names.map(functionOf))];
    let hasSiblings = this.#names.some(isSubtest);
    while (hasSiblings || chosen.length + this.#ungradedBefore(chosen).length > 1) {
      const leftBefore = this.#open().length + this.#ungraded.size;
      const process = await this.#start(chosen, this.#open());
      if (process === undefined) break;
      await this.#take(process);
      if (!hasSiblings && this.#open().length + this.#ungraded.size === leftBefore) break;
      chosen = this.#open();
      hasSiblings = false;
    }
    await this.#runAlone(this.#open());
    await this.#checkPasses();
    return this.#runs;
  }

  async #take({ end, judge }: Process): Promise<void> {
    const { tests = [] } = end;
    const open = this.#open();
    if (tests.length === 0) for (const name of open) this.#runs.set(name, judge(name));
    const innermost = tests.filter(({ name }) => !tests.some((other) => other.name.startsWith(`${name}/`)));
    const unfinished = innermost.filter(({ hasEnded }) => !hasEnded);
    // The memory or the CPU time may have gone to what earlier tests have left running.
    const isBlameClear = unfinished.length === 1 && (innermost.length === 1 || !isCutOff(end));
    for (const test of tests.filter(({ name }) => open.includes(name))) {
      if (!test.hasEnded && !isBlameClear) await this.#runAlone([test.name]);
      else {
        const run = judge(test.name, test);
        this.#runs.set(test.name, run);
        if (run.failure === null && !test.isChecked) this.#unchecked.push(test.name);
      }
    }
  }

  /**
   * TestMain may check what the tests have left behind, and so may the parent of a subtest. After a failure, their verdict could be
   * about the failed test, so the tests that passed run again without it. One that cannot do without it keeps its pass.
   */
  async #checkPasses(): Promise<void> {
    let names = hasTestMain(this.#originals) ? this.#unchecked : this.#unchecked.filter(isSubtest);
    while (names.length > 0) {
      const process = await this.#start(names, names);
      if (process === undefined) return;
      const tests = (process.end.tests ?? []).filter(({ name }) => names.includes(name));
      for (const test of tests) if (test.isChecked) this.#runs.set(test.name, process.judge(test.name, test));
      const settled = tests.filter((test) => test.isChecked || !hasPassed(test)).map(({ name }) => name);
      if (settled.length === 0) return;
      names = names.filter((name) => !settled.includes(name));
    }
  }

  async #start(chosen: readonly string[], graded: readonly string[]): Promise<Process | undefined> {
    if (this.#budget.isOver) return undefined;
    const ungraded = this.#ungradedBefore(graded);
    const process = await this.#processes.together([...ungraded, ...chosen], {
      graded,
      ungraded,
      budget: this.#budget,
    });
    for (const test of process?.end.tests ?? []) if (!hasPassed(test)) this.#ungraded.delete(test.name);
    return process;
  }

  async #runAlone(names: readonly string[]): Promise<void> {
    for (const name of names) {
      const run = this.#budget.isOver
        ? this.#processes.unstarted(name)
        : await this.#processes.alone(name, this.#budget.limitMs(true));
      if (run.failure !== null) this.#budget.spend(run.end.nowMs, true);
      this.#runs.set(name, run);
    }
  }

  #ungradedBefore(names: readonly string[]): string[] {
    const { listedTests = [] } = this.#originals;
    const functions = names.map(functionOf);
    const last = listedTests.findLastIndex((name) => functions.includes(name));
    return this.#budget.allowsUngraded
      ? listedTests.filter((name, place) => place < last && this.#ungraded.has(name))
      : [];
  }

  #open(): string[] {
    return this.#names.filter((name) => !this.#runs.has(name));
  }
}

function hasPassed({ hasEnded, end }: TestEnd): boolean {
  return hasEnded && end.report.result !== 'fail';
}

function hasTestMain({ inputs, module, folder }: Originals): boolean {
  const files = inputs.filter((path) => path.endsWith('_test.go') && dirname(path) === realPathOf(module, folder));
  return files.some((path) => /\bfunc\s+TestMain\b/.test(readFileSync(path, 'utf8')));
}
