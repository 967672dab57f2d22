import { applyOrder } from '../../servers/properties.ts';
import { defineRaftTest } from '../define-raft-test.ts';

const ROUNDS = 3;
const COMMANDS = 20;

export const slowService = defineRaftTest({
  name: 'raft/log/slow-service',
  title: 'entries committed while the service is busy are applied once and in order',
  property: applyOrder,
  servers: 3,
  isServiceSlow: true,
  isExtra: true,
  faults: ['the service takes up to 20 ms to apply each committed entry'],
  minimum: { commits: ROUNDS * COMMANDS, elections: 1 },
  async run({ cluster }) {
    for (let round = 0; round < ROUNDS; round++) {
      const leader = await cluster.electedLeader();
      for (let i = 0; i < COMMANDS; i++) {
        await cluster.start(leader);
        await cluster.elapse(cluster.random.int(0, 5));
      }
      await cluster.agree();
    }
  },
});
