import { applyOrder } from '../../servers/properties.ts';
import { defineRaftTest } from '../define-raft-test.ts';
import { longConflict } from '../endings/long-conflict.ts';
import { SNAPSHOT_INTERVAL } from '../snapshot-service.ts';
import { ROUNDS, ROUNDS_LIMITS, snapshotRounds } from './snapshot-rounds.ts';

/** The server has gone on by then, with other snapshots. */
const LATE_MS = [0, 3_000] as const;

export const lateSnapshots = defineRaftTest({
  name: 'raft/snapshots/late-snapshots',
  title: 'a delayed InstallSnapshot does not roll a server back',
  property: applyOrder,
  servers: 3,
  limits: ROUNDS_LIMITS,
  takesSnapshots: true,
  isExtra: true,
  faults: [
    'a server disconnected while the others take snapshots',
    'half of the RPC requests delivered again, up to 3 s later',
  ],
  minimum: { commits: ROUNDS * 8, snapshotsInstalled: 10, faults: { isolate: ROUNDS } },
  async run({ cluster }) {
    cluster.changeLinks({ duplicateProbability: 0.5, duplicateDelayMs: LATE_MS });
    await snapshotRounds(cluster, 'disconnect');
  },
  // The leader's whole log is of a later term than the entries in conflict.
  end: (cluster, ending) => longConflict(cluster, ending, [SNAPSHOT_INTERVAL, 4 * SNAPSHOT_INTERVAL]),
});
