import type { LabTest } from '../lab-test/lab-test.ts';
import { basicPort } from './ports/basic.ts';
import { concurrentPort } from './ports/concurrent.ts';
import { leaderFailurePort } from './ports/leader-failure.ts';
import { leaderPartitionPort } from './ports/leader-partition.ts';
import { restartReplayPort } from './ports/restart-replay.ts';
import { restartSubmitPort } from './ports/restart-submit.ts';
import { shutdownPort } from './ports/shutdown.ts';
import { snapshotPort } from './ports/snapshot.ts';
import { indexReuse } from './replicas/index-reuse.ts';
import { overtakenBySnapshot } from './replicas/overtaken-by-snapshot.ts';
import { swarm, swarmWithSnapshots } from './replicas/swarm.ts';

/** The tests of the replicated state machine, in the order in which they run. */
export const RSM_TESTS: readonly LabTest[] = [
  basicPort,
  concurrentPort,
  leaderFailurePort,
  leaderPartitionPort,
  restartReplayPort,
  shutdownPort,
  restartSubmitPort,
  indexReuse,
  swarm,

  snapshotPort,
  overtakenBySnapshot,
  swarmWithSnapshots,
];
