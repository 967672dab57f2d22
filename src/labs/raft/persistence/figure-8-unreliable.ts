import { defineRaftTest } from '../define-raft-test.ts';
import { leaderCompleteness } from '../properties.ts';
import { pauseMs, proposeEverywhere, ROUNDS } from './figure-8-rounds.ts';

/** From this round on most replies arrive after later ones. */
const FIRST_REORDERED_ROUND = 200;

export const figure8Unreliable = defineRaftTest({
  name: 'raft/persistence/figure-8-unreliable',
  title: 'Figure 8 (unreliable): committed entries survive repeated leader changes',
  property: leaderCompleteness,
  servers: 5,
  isUnreliable: true,
  faults: ['leaders disconnected at random', 'two in three replies delayed by up to 2.2 s'],
  minimum: { commits: 2, elections: 3, faults: { isolate: 5, 'network-mode': 1 } },
  async run({ cluster }) {
    const { random } = cluster;
    await cluster.agree({ servers: 1 });
    for (let round = 0; round < ROUNDS; round++) {
      if (round === FIRST_REORDERED_ROUND) cluster.faults.inject({ kind: 'network-mode', isReorderingReplies: true });
      const leader = await proposeEverywhere(cluster);
      await cluster.elapse(pauseMs(random));
      if (random.chance(0.5) && leader !== undefined) cluster.disconnect(leader);
      // At most two of five servers may be cut off.
      if (cluster.connected.length < 3) {
        const server = random.pick(cluster.servers);
        if (!cluster.isConnected(server)) cluster.connect(server);
      }
    }
    cluster.connect(...cluster.servers.filter((server) => !cluster.isConnected(server)));
    // The logs differ in hundreds of entries, and answers take half a second.
    await cluster.agree();
  },
});
