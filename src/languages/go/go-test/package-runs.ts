/** Plans and reports know one test at a time. On the real clock, the tests of a package share one run behind that. */

import { known } from '../../../base/assert.ts';
import type { Companions } from '../../../testkit/lab-test/original.ts';
import type { Originals } from '../build/go-test/originals.ts';
import type { OriginalRun } from './judge-original.ts';
import type { OriginalRequest, OriginalRunner } from './original-runner.ts';

interface PackageRun {
  /** Undefined if the run was interrupted. */
  results: Promise<Map<string, OriginalRun> | undefined>;
  taken: Set<string>;
}

/** The latest run of a build for each seed and set of tests. All runners of this process share them. */
const latest = new WeakMap<Originals, Map<string, PackageRun>>();

/** The result of a test in a run with others. Each result is given out once, so asking again makes a new run. */
export async function runInPackage(
  runner: OriginalRunner,
  originals: Originals,
  request: OriginalRequest & { together: Companions },
): Promise<OriginalRun> {
  const { name, together, ...common } = request;
  const runs = latest.get(originals) ?? new Map<string, PackageRun>();
  latest.set(originals, runs);
  const key = `${request.seed} ${together.names}`;
  for (let run = runs.get(key); run?.taken.has(name) === false; run = runs.get(key)) {
    run.taken.add(name);
    const result = (await run.results)?.get(name);
    if (result !== undefined) return result;
  }
  const own = runner.runTogether(originals, together, common);
  const results = own.then(
    (all) => (runner.isClosed ? undefined : all),
    () => undefined,
  );
  runs.set(key, { results, taken: new Set([name]) });
  return known((await own).get(name), `result of ${name}`);
}
