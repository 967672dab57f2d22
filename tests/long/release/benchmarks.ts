import { execFile, spawnSync } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { HAS_SANDBOX } from '../../desk.ts';
import { hasGo } from '../../go/has-go.ts';

/** Benchmark → the form of its result, and whether this machine has what it needs. */
type Results = Record<string, [result: RegExp, canRun?: boolean]>;

export const WITHOUT_GO: Results = {
  checkers: [/lists, stale +serializability +\d+ ms {2}ok/],
  'large-histories': [/cas-register, 0.1 MB: .*; ok/],
  autograder: [/reference\/labs: ([1-9]\d*) of \1 points/, HAS_SANDBOX],
  class: [/^labs-2A: 1 of 1\nall: 1 of 1 as expected/m, HAS_SANDBOX],
  questions: [/to the prompt: [\d.]+ s\n--var held: .* times labs list/, process.platform === 'linux'],
  search: [/^all: 1 of 1, median/m],
  'system-bugs': [/^1 .*: labs (lecture|compare) /m],
  vitest: [/^2A in Vitest and in labs test: .* CPU time .*, ratio [\d.]+$/m, process.platform === 'linux'],
};

export const WITH_GO: Results = {
  results: [
    /`go test` \| [\d.]+ s \| [\d.]+ s .*verdict \| [\d.]+ s .*elections \| [\d.]+ s .*cas-register/s,
    hasGo() && process.platform === 'linux',
  ],
  'handout-modules': [/^without modules: .*\nwith testify: .*\nratio: /m, HAS_SANDBOX && hasGo()],
  'own-labs': [/^(\w+, labs (test|grade): TypeScript [\d.]+ s, Go [\d.]+ s .*\n){4}/m, HAS_SANDBOX && hasGo()],
  races: [/^# races\n\w+: .*\n1 tests: [\d.]+ s without, [\d.]+ s with/, hasGo()],
  'edit-loop': [
    /after an edit: [\d.]+ s\n.*verdict: [\d.]+ s\n.*CPU time after an edit: [\d.]+ s\n.*peak of a worker: [1-9]\d* MB\n.*no edit: [\d.]+ s/,
    hasGo() && process.platform === 'linux',
  ],
  cores: [
    /measured on 2 cores: [\d.]+ s\n( {2}computed for \d cores: [\d.]+ s, .*\n){3}/,
    hasGo() && process.platform === 'linux',
  ],
  builds: [
    /^median: after an edit, labs go test: [\d.]+\nmedian: .*verdict: [\d.]+$/m,
    hasGo() && spawnSync('perf', ['stat', 'true']).status === 0,
  ],
  'go-test': [/[\d.]+ s of CPU time \(.*\), largest process \d+ MB; 2 of 2 verdicts agree/, hasGo()],
  ports: [/^all: 1 of 1 agree \(1 both pass/m, hasGo()],
  bugs: [
    /^mutants: [01] of 1 reported, .* 0 cut off.*\npairs: 1 of 1 reported, .*; [01] quoted/m,
    hasGo() && process.platform === 'linux',
  ],
};

export async function outputOf(script: string, ...args: string[]): Promise<string> {
  const options = { cwd: packagePath() };
  return (await promisify(execFile)(process.execPath, [script, '--smallest', ...args], options)).stdout;
}

/** Defines a test for each of these benchmarks. */
export function expectResults(results: Results): void {
  for (const [name, [result, canRun = true]] of Object.entries(results)) {
    test.runIf(canRun)(`the benchmark ${name} works in its smallest size`, async () => {
      expect(await outputOf('bench/main.mjs', name)).toMatch(result);
    });
  }
}
