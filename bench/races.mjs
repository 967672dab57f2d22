// Measures the CPU time of the Go reference's tests with and without the race detector, V8's compiling included.
// The two take turns with each test. LABS_BENCH_EVERY=5 takes every fifth test.
import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { optimiseEarly, SHORT_LIVED_CODE } from '../dist/base/engine-options.js';
import { packagePath } from '../dist/base/package-path.js';
import { hostFor } from '../dist/harness/nodes/host-for.js';
import { findCourse } from '../dist/labs/courses/registry.js';
import { runTest } from '../dist/labs/lab-test/run-test.js';
import { findSubmission } from '../dist/submission/find-submission.js';
import { readBundle } from '../dist/submission/read-bundle.js';
import { sized } from './sized.mjs';

async function timed(test, bundle, variation) {
  await setImmediate();
  const before = process.cpuUsage();
  const host = hostFor(bundle);
  const run = await runTest(test, { seed: 1, host, variation });
  host.close();
  const { user, system } = process.cpuUsage(before);
  return { run, seconds: (user + system) / 1e6 };
}

export async function run() {
  for (const flag of SHORT_LIVED_CODE) setFlagsFromString(flag);
  optimiseEarly();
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
