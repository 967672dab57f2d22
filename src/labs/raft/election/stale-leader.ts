import { leaderElection } from '../../servers/properties.ts';
import { defineRaftTest } from '../define-raft-test.ts';

const ROUNDS = 2;
const ELECTION_MS = 5_000;

export const staleLeader = defineRaftTest({
  name: 'raft/election/stale-leader',
  title: 'heartbeats from a stale leader do not prevent a new election',
  property: leaderElection,
  servers: 5,
  isExtra: true,
  faults: ['one-way partition: an old leader can send, but receives nothing', 'leaders disconnected'],
  minimum: { elections: 2 * ROUNDS, faults: { cut: 2 * ROUNDS, isolate: 2 * ROUNDS } },
  async run({ cluster }) {
    for (let round = 0; round < ROUNDS; round++) {
      const old = await cluster.electedLeader();
      cluster.disconnect(old);
      const next = await cluster.electedLeader();

      // Three of five servers are left. The old leader talks to them, but does not hear that its term is over.
      const letHear = cluster.cut(cluster.others(old), [old]);
      cluster.connect(old);
      cluster.disconnect(next);
      const majority = cluster.others(old, next);
      const isElected = await cluster.watch.until(
        () => majority.some((server) => cluster.watch.leads(server)),
        ELECTION_MS,
      );
      if (!isElected) {
        cluster.fail(leaderElection, {
          message: 'no leader was elected while a stale leader kept sending heartbeats',
          expected: `one of the three connected servers becomes leader within ${ELECTION_MS / 1_000} s`,
          actual: `none does; ${old.spec.name} still sends them RPCs in term ${cluster.watch.roleOf(old)?.term}`,
        });
      }
      letHear();
      cluster.connect(next);
    }
    await cluster.electedLeader();
  },
});
