import { defineRaftTest } from '../define-raft-test.ts';
import { logCompaction } from '../properties.ts';
import { ROUNDS, snapshotRounds } from './snapshot-rounds.ts';

export const snapshotBasic = defineRaftTest({
  name: 'raft/snapshots/snapshot-basic',
  title: 'snapshots basic: servers trim their logs when the service takes snapshots',
  property: logCompaction,
  servers: 3,
  takesSnapshots: true,
  minimum: { commits: ROUNDS * 6 },
  run: ({ cluster }) => snapshotRounds(cluster),
});
