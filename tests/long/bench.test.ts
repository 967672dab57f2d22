import { execFile } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { BENCHMARKS } from '../../bench/benchmarks.mjs';
import { packagePath } from '../../src/base/package-path.ts';
import { hasChromium } from '../chromium.ts';
import { hasGo } from '../go/has-go.ts';
import { HAS_SANDBOX } from './desk.ts';

const hasBrowser = hasChromium('benchmarks');

/** Benchmark → the form of its result, and whether this machine has what it needs. */
const RESULTS: Record<string, [result: RegExp, canRun?: boolean]> = {
  'vm-host': [/vm host: [\d,]+ events per second/],
  'process-host': [/start of a child: \d+ ms/, process.platform === 'linux'],
  labs: [/exit 0\n {2}1 tests/],
  checkers: [/lists, stale +serializability +\d+ ms {2}ok/],
  'large-histories': [/cas-register, 0.1 MB: .*; ok/],
  class: [/1 submissions, 0 misjudged, exit 0/, HAS_SANDBOX],
  'large-class': [/3 students: .* sorts in \d/, hasBrowser],
  'run-page': [/100,000 events opens in \d/, hasBrowser],
  autograder: [/reference\/labs: ([1-9]\d*) of \1 points/, HAS_SANDBOX],
  shrink: [/R02 .*: \d+ faults/],
  looking: [/Raft: replay [\d.]+ s, opening [\d.]+ s, ratio \d/, /M15: replay [\d.]+ s, story [\d.]+ s/],
  fuzz: [/all in turn \d+ of [1-9]/],
  search: [/^all: 1 of 1, median/m],
  hosts: [/0 failed.*0 failed.*the same digests/s],
  go: [/^# go\n1 tests: Go \d/, hasGo()],
  'go-build': [/after an edit: [\d.]+ s/, hasGo() && process.platform === 'linux'],
  races: [/^# races\n\w+: .*\n1 tests: [\d.]+ s without, [\d.]+ s with/, hasGo()],
  'edit-loop': [
    /after an edit: [\d.]+ s\n.*peak of a worker: [1-9]\d* MB\n.*no edit: [\d.]+ s/,
    hasGo() && process.platform === 'linux',
  ],
  'go-test': [/ratio [\d.]+; 2 of 2 verdicts agree/, hasGo()],
  ports: [/^all: 1 of 1 agree \(1 both pass/m, hasGo()],
  glomers: [/labs test [\d.]+ s, fly.io's command [\d.]+ s$/m],
  ui: [/TypeScript: first verdict \d/],
  bugs: [
    /^mutants: [01] of 1 reported, .* 0 cut off.*\npairs: 1 of 1 reported, .*; [01] quoted/m,
    hasGo() && process.platform === 'linux',
  ],
  'system-bugs': [/^1 .*: labs (lecture|compare) /m],
};

async function outputOf(script: string, ...args: string[]): Promise<string> {
  const options = { cwd: packagePath() };
  return (await promisify(execFile)(process.execPath, [script, '--smallest', ...args], options)).stdout;
}

test('every benchmark is in the list, and is started here', () => {
  const files = readdirSync(packagePath('bench')).filter(
    (name) =>
      name.endsWith('.mjs') && /^export async function run\(/m.test(readFileSync(packagePath('bench', name), 'utf8')),
  );
  expect(BENCHMARKS.map((name) => `${name}.mjs`).sort()).toEqual(files.sort());
  expect(Object.keys(RESULTS).sort()).toEqual(BENCHMARKS.toSorted());
});

for (const [name, [result, canRun = true]] of Object.entries(RESULTS)) {
  test.runIf(canRun)(`the benchmark ${name} works in its smallest size`, async () => {
    expect(await outputOf('bench/main.mjs', name)).toMatch(result);
  });
}

test('the benchmarks of porcupine-ts work in their smallest size', async () => {
  expect(await outputOf('packages/porcupine-ts/bench/run.mjs')).toMatch(/warm.*cold.*growth.*shrinking/s);
});
