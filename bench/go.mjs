// Measures the CPU time of the same tests with the references in Go and in TypeScript, V8's compiling included.
// LABS_BENCH_EVERY=5 takes every fifth test.
import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { SHORT_LIVED_CODE } from '../dist/base/engine-options.js';
import { packagePath } from '../dist/base/package-path.js';
import { hostFor } from '../dist/harness/nodes/host-for.js';
import { findCourse } from '../dist/labs/courses/registry.js';
import { findSubmission } from '../dist/submission/find-submission.js';
import { readBundle } from '../dist/submission/read-bundle.js';
import { runTest } from '../dist/testkit/lab-test/run-test.js';
import { sized } from './sized.mjs';

async function cpuSeconds(reference, tests) {
  const entries = [...new Set(tests.map(({ entry }) => entry))];
  const { bundleFiles } = await findSubmission(packagePath('reference', reference)).load(entries);
  const before = process.cpuUsage();
  for (const entry of entries) {
    const bundle = readBundle(bundleFiles[entry.name]);
    for (const test of tests.filter((test) => test.entry === entry)) {
      await setImmediate();
      const host = hostFor(bundle);
      const { failure } = await runTest(test, { seed: 1, host });
      host.close();
      if (failure !== null) console.log(`${reference} fails ${test.id}: ${failure.message}`);
    }
  }
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e6;
}

export async function run() {
  for (const flag of SHORT_LIVED_CODE) setFlagsFromString(flag);
  const every = Number(process.env.LABS_BENCH_EVERY ?? sized(1, Number.POSITIVE_INFINITY));
  const tests = findCourse('2022').tests.filter((_, index) => index % every === 0);
  const [go, typeScript] = [await cpuSeconds('go', tests), await cpuSeconds('labs', tests)];
  const ratio = (go / typeScript).toFixed(1);
  console.log(`${tests.length} tests: Go ${go.toFixed(1)} s, TypeScript ${typeScript.toFixed(1)} s, ratio ${ratio}`);
}
