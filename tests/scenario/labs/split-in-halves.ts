import type { Features } from '../../../src/labs/raft/features.ts';
import { situationRun } from '../../../src/labs/raft/short-runs/situation-runs.ts';
import { evenGroup } from '../../../src/labs/raft/short-runs/situations/elections.ts';
import { definedTest } from '../../../src/labs/registry.ts';
import type { LabTest } from '../../../src/testkit/lab-test/lab-test.ts';

/** The short run with a group of four, as the main run of a test. */
export function splitInHalves(features: Features): LabTest {
  const { prepare } = situationRun(features, { play: evenGroup, servers: 4 });
  return { ...definedTest('raft/log/one-follower'), prepare };
}
