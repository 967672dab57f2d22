import { defineRaftTest } from '../define-raft-test.ts';
import { leaderCompleteness } from '../properties.ts';
import { pauseMs, proposeEverywhere, ROUNDS } from './figure-8-rounds.ts';

export const figure8 = defineRaftTest({
  name: 'raft/persistence/figure-8',
  title: 'Figure 8: committed entries survive repeated leader crashes',
  property: leaderCompleteness,
  servers: 5,
  faults: ['every leader crashes within half a second of its first command'],
  minimum: { commits: 2, elections: 5, crashes: 5 },
  async run({ cluster }) {
    const { random } = cluster;
    await cluster.agree({ servers: 1 });
    for (let round = 0; round < ROUNDS; round++) {
      const leader = await proposeEverywhere(cluster);
      await cluster.elapse(pauseMs(random));
      if (leader !== undefined) {
        cluster.disconnect(leader);
        cluster.crash(leader);
      }
      // At most two of five servers may be down.
      if (cluster.running.length < 3) {
        const server = random.pick(cluster.servers);
        if (!server.isAlive) {
          cluster.restart(server);
          cluster.connect(server);
        }
      }
    }
    cluster.restart(...cluster.servers.filter((server) => !server.isAlive));
    cluster.heal();
    await cluster.agree();
  },
});
