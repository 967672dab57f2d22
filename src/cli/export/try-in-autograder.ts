import { join } from 'node:path';
import { LocalExecutor } from '../../class/executors/local-executor.ts';
import { readHandout } from '../../class/intake/staff-files.ts';
import { makeSpec } from '../../class/run/make-spec.ts';
import type { LoadedConfig } from '../../config/load-config.ts';
import { findIsolation } from '../../execution/isolation.ts';
import { usualJobs } from '../../execution/usual-jobs.ts';
import { trySolution } from '../grade/try-solution.ts';
import type { AutograderSettings } from './autograder-settings.ts';

/**
 * Runs the staff's solution as an autograder will run a submission. The code is trusted, so it needs no complete sandbox.
 *
 * @param config with the machine of the autograder.
 */
export function tryInAutograder(
  path: string,
  { parts, runs }: AutograderSettings,
  config: LoadedConfig,
): ReturnType<typeof trySolution> {
  // An autograder has neither held-out seeds nor a late policy.
  const grade = {
    ...config.grade,
    heldOutSeeds: 0,
    rule: { kind: 'all' },
    latePolicy: undefined,
    partCpuS: undefined,
    limits: runs.limits,
    seeds: runs.usualSeeds === undefined ? runs.seeds : undefined,
  } as const;
  const spec = makeSpec({ config: { ...config, grade }, parts, host: 'process', secret: undefined });
  const { isolation, missing } = findIsolation({ limits: spec.limits, isStrict: false });
  return trySolution(path, {
    spec,
    config,
    handout: config.handout && readHandout(config.handout),
    triesHandout: true,
    sandbox: isolation.sandbox,
    executorIn: (codeFolder) =>
      new LocalExecutor({
        spec,
        folderOf: (digest) => join(codeFolder, digest),
        jobs: usualJobs(),
        isolation: missing.length === 0 ? isolation : undefined,
      }),
  });
}
