import { join } from 'node:path';
import { gradedPart } from '../../report/graded-part.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import { findIsolation } from '../../runner/execution/isolation.ts';
import { usualJobs } from '../../runner/execution/usual-jobs.ts';
import { LocalExecutor } from '../executors/local-executor.ts';
import { readHandout } from '../intake/staff-files.ts';
import { gradingLimits, makeSpec, publicSeeds } from '../run/make-spec.ts';
import type { Solution } from './find-solutions.ts';
import type { OnTrial } from './try-solution.ts';
import { type Trial, trySolutions } from './try-solution.ts';

/**
 * Runs the staff's solutions with the seeds that students may know, as an autograder or a student's workspace will run a
 * submission. The code is trusted, so it needs no complete sandbox.
 */
export async function tryLocally(
  solutions: readonly Solution[],
  parts: readonly string[],
  config: LoadedConfig,
  onTrial: OnTrial,
): Promise<Trial | undefined> {
  if (solutions.length === 0) return undefined;
  const { seeds, usualSeeds } = publicSeeds(config, parts);
  const gradedParts = parts.map((id) => gradedPart(id, config));
  // Neither has held-out seeds or a late policy.
  const grade = {
    ...config.grade,
    heldOutSeeds: 0,
    rule: { kind: 'all' },
    latePolicy: undefined,
    partCpuS: undefined,
    limits: gradingLimits(config, gradedParts),
    seeds: usualSeeds === undefined ? seeds : undefined,
  } as const;
  const spec = makeSpec({ config: { ...config, grade }, parts, host: 'process', secret: undefined });
  const { isolation, missing } = findIsolation({ limits: spec.limits, isStrict: false });
  return trySolutions(solutions, {
    spec,
    config,
    handout: config.handout && readHandout(config.handout),
    triesHandout: true,
    onTrial,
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
