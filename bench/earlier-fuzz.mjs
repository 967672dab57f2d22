// The runs of `labs fuzz` of release 0.2.0, in this process, from a clone that has been built.

import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

/** The number of runs that `labs fuzz` chooses at a time. */
const ROUND = 16;

export async function earlierFuzz(clone) {
  const modules = [
    'base/random',
    'config/load-config',
    'failures/fuzz/coverage',
    'failures/fuzz/fuzz',
    'failures/fuzz/next-cell',
    'harness/nodes/host-for',
    'labs/lab-test/observed-run/observed-run',
    'labs/registry',
    'submission/find-submission',
    'submission/read-bundle',
  ].map((name) => import(pathToFileURL(join(clone, 'dist', `${name}.js`))));
  const old = Object.assign({}, ...(await Promise.all(modules)));
  const config = { ...old.loadConfig(clone), entries: {} };

  /** Builds the code in a folder. @returns its runs in a part. */
  return async (folder, part, options, isGo) => {
    const tests = old.definedTests(part);
    const loaded = await old
      .findSubmission(folder, config)
      .load([...new Set(tests.map(({ entry }) => entry))], options);
    const bundles = new Map(Object.entries(loaded.bundleFiles).map(([lab, files]) => [lab, old.readBundle(files)]));
    return async function* runs(onProgress) {
      const scenarios = old.FUZZ_TESTS.filter(({ name }) => name.startsWith(`${part}/`));
      const ways = isGo ? [...old.WAYS, 'goroutines'] : old.WAYS;
      const next = new old.NextCell({ tests, scenarios, ways, random: new old.RandomStream(1, 'fuzz') });
      const coverage = new old.Coverage();
      for (;;) {
        for (const cell of Array.from({ length: ROUND }, () => next.choose(coverage))) {
          const { test, seed, variation } = cell;
          const world = () => ({ seed, variation, onProgress, host: old.hostFor(bundles.get(test.entry.name)) });
          const { run, findings } = await old.observedRun(test, 'situations', world);
          if (findings.situations !== undefined) coverage.add(cell, findings.situations);
          yield { verdict: old.isFailure(cell, run) ? `${test.name}@${seed}` : undefined };
        }
      }
    };
  };
}
