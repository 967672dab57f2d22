import { defineRaftTest } from '../define-raft-test.ts';
import { crashAtInstall } from '../endings/snapshot-arrivals.ts';
import { leaderCompleteness } from '../properties.ts';
import { SNAPSHOT_INTERVAL } from '../snapshot-service.ts';
import { expectSmallStates } from './snapshot-rounds.ts';

const ROUNDS = 5;

export const snapshotAllCrash = defineRaftTest({
  name: 'raft/snapshots/snapshot-all-crash',
  title: 'crash and restart all servers',
  property: leaderCompleteness,
  servers: 3,
  takesSnapshots: true,
  faults: ['all servers crash at once'],
  minimum: { commits: ROUNDS * (SNAPSHOT_INTERVAL / 2 + 2) + 1, crashes: 3 * ROUNDS },
  async run({ cluster }) {
    await cluster.agree();
    for (let round = 0; round < ROUNDS; round++) {
      // These may be enough for a snapshot.
      const commands = cluster.random.int(SNAPSHOT_INTERVAL / 2, (3 * SNAPSHOT_INTERVAL) / 2 - 1);
      for (let i = 0; i < commands; i++) await cluster.agree();
      const before = await cluster.agree();
      expectSmallStates(cluster);

      cluster.crashAll();
      cluster.restartAll();
      const after = await cluster.agree();
      if (after <= before) {
        cluster.fail(leaderCompleteness, {
          message: `committed entries were lost in a restart: a new command got index ${after}, which was already used`,
          expected: `an index after ${before} once all servers have restarted`,
          actual: `index ${after}`,
        });
      }
    }
  },
  end: crashAtInstall,
});
