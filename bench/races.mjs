// Measures the race detector and the holds of goroutines (bench/README.md).
//   races                   CPU time of the Go reference's tests with and without the detector, V8's compiling included.
//                           The two take turns with each test. LABS_BENCH_EVERY=5 takes every fifth test.
//   races correct [WORD…]   failures and races of correct Go code in runs with holds, in the parts or labs with this name;
//                           there must be none. RUNS (30 for each program and part), FIRST_SEED (1) and CODE (a pattern for
//                           names of references and habits) change the size.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { SHORT_LIVED_CODE } from '../src/base/engine-options.ts';
import { packagePath } from '../src/base/package-path.ts';
import { findCourse } from '../src/labs/courses/registry.ts';
import { findSubmission } from '../src/languages/find-submission.ts';
import { hostFor } from '../src/languages/hosts.ts';
import { tokenOf } from '../src/runner/execution/token.ts';
import { readBundle } from '../src/runner/submission/read-bundle.ts';
import { isSearch, partOf } from '../src/testkit/lab-test/lab-test.ts';
import { runTest } from '../src/testkit/lab-test/run-test.ts';
import { changeFiles } from './change-files.mjs';
import { copyGoReference } from './copy-go-reference.mjs';
import { publicHabits } from './public-habits.mjs';
import { sized } from './sized.mjs';

const RUNS = Number(process.env.RUNS ?? sized(30, 1));
const FIRST_SEED = Number(process.env.FIRST_SEED ?? 1);
const CODE = new RegExp(process.env.CODE ?? '');
const HOLDS = { name: 'holds', salt: 1 };

/** Correct programs in Go. `labs`: the only ones that are run. */
const CORRECT = [
  { name: 'reference of 2022', reference: 'go', year: '2022' },
  { name: 'reference of 2024', reference: 'go-2024', year: '2024', labs: ['kvappend'] },
  {
    name: 'reference of 2026',
    reference: 'go-since-2025',
    year: '2026',
    labs: ['kvsrv', 'lock', 'raft', 'rsm', 'kvraft1', 'shardkv1'],
  },
  ...publicHabits(true).map(([habit, lab, , changes]) => ({
    name: `habit: ${habit}`,
    reference: 'go',
    year: '2022',
    labs: [lab],
    changes,
  })),
];

async function timed(test, bundle, variation, seed = 1) {
  await setImmediate();
  const before = process.cpuUsage();
  const host = hostFor(bundle);
  const run = await runTest(test, { seed, host, variation });
  host.close();
  const { user, system } = process.cpuUsage(before);
  return { run, seconds: (user + system) / 1e6 };
}

async function compareTimes() {
  const every = Number(process.env.LABS_BENCH_EVERY ?? sized(1, Number.POSITIVE_INFINITY));
  const tests = findCourse('2022').tests.filter((_, index) => index % every === 0);
  const submission = findSubmission(packagePath('reference', 'go'));
  const total = [0, 0];
  const tell = (name, [plain, watched]) =>
    console.log(
      `${name}: ${plain.toFixed(1)} s without, ${watched.toFixed(1)} s with, ratio ${(watched / plain).toFixed(2)}`,
    );
  for (const entry of new Set(tests.map((test) => test.entry))) {
    const load = async (isInstrumented) =>
      readBundle((await submission.load([entry], { isInstrumented })).bundleFiles[entry.name]);
    const [plain, instrumented] = [await load(false), await load(true)];
    const seconds = [0, 0];
    for (const test of tests.filter((each) => each.entry === entry)) {
      const both = [await timed(test, plain, {}), await timed(test, instrumented, { races: 'failure' })];
      for (const sums of [seconds, total]) for (const side of [0, 1]) sums[side] += both[side].seconds;
      const [without, { run }] = both;
      if (run.failure !== null) console.log(`${test.id} fails: ${run.failure.message}\n${run.failure.stack}`);
      if (run.digest !== without.run.digest) console.log(`${test.id} has another digest with the detector`);
    }
    tell(entry.name, seconds);
  }
  tell(`${tests.length} tests`, total);
}

/** The tests of a part that a default run gives holds, its search among them. */
function heldTests({ tests, fuzzTests }, part) {
  const held = [...tests.filter(({ holdRuns }) => holdRuns !== undefined), ...fuzzTests.filter(isSearch)];
  return held.filter(({ id }) => partOf(id) === part.id);
}

/** Runs the tests in turn, each run with the next seed. */
async function runHeld(tests, bundles) {
  const sum = { failures: 0, vacuous: 0, findings: 0, seconds: 0 };
  for (let seed = FIRST_SEED; seed < FIRST_SEED + RUNS; seed++) {
    const test = tests[seed % tests.length];
    const { run, seconds } = await timed(test, bundles.get(test.entry), { strategy: HOLDS, races: 'failure' }, seed);
    const token = tokenOf({ test, seed, variation: { strategy: HOLDS } });
    sum.seconds += seconds;
    if (run.failure?.kind === 'vacuous') sum.vacuous++;
    else if (run.failure !== null) {
      sum.failures++;
      console.log(`  FALSE ALARM ${token}: ${run.failure.property}: ${run.failure.message}`);
    }
    for (const { message } of run.findings ?? []) {
      sum.findings++;
      console.log(`  finding in ${token}: ${message}`);
    }
  }
  return sum;
}

async function countFalseAlarms(words, scratch) {
  for (const { name, reference, year, labs, changes = {} } of CORRECT.filter(({ name }) => CODE.test(name))) {
    const course = findCourse(year);
    const isNamed = (part, names) => names.some((word) => `${part.name}/`.startsWith(`${word}/`));
    const parts = course.parts.filter((part) => (!labs || isNamed(part, labs)) && (!words[0] || isNamed(part, words)));
    const folder = copyGoReference(reference, scratch);
    changeFiles(join(folder, 'src'), changes);
    const bundles = new Map();
    for (const part of parts) {
      const tests = heldTests(course, part);
      for (const { entry } of tests) {
        if (bundles.has(entry)) continue;
        const { bundleFiles } = await findSubmission(folder).load([entry], { isInstrumented: true });
        bundles.set(entry, readBundle(bundleFiles[entry.name]));
      }
      const { failures, vacuous, findings, seconds } = await runHeld(tests, bundles);
      console.log(
        `${part.name}, ${name}: ${failures} of ${RUNS} runs fail, ${vacuous} do not count, ${findings} findings; ${seconds.toFixed(1)} s`,
      );
    }
  }
}

export async function run([mode, ...words]) {
  for (const flag of SHORT_LIVED_CODE) setFlagsFromString(flag);
  if (mode === undefined) return compareTimes();
  if (mode !== 'correct') throw new Error(`the benchmark races has no mode '${mode}'; expected: correct, or none`);
  const scratch = mkdtempSync(join(tmpdir(), 'labs-bench-'));
  try {
    await countFalseAlarms(words, scratch);
  } finally {
    rmSync(scratch, { recursive: true });
  }
}
