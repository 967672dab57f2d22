import { leaderElection } from '../../servers/properties.ts';
import { defineRaftTest } from '../define-raft-test.ts';

export const reElection = defineRaftTest({
  name: 'raft/election/re-election',
  title: 'election after network failure',
  property: leaderElection,
  servers: 3,
  faults: ['leader disconnected', 'two of three servers disconnected'],
  minimum: { elections: 2, faults: { isolate: 3 } },
  async run({ cluster }) {
    const first = await cluster.electedLeader();

    // The others are a majority and elect a new leader. The old one's return does not disturb it.
    cluster.disconnect(first);
    await cluster.electedLeader();
    cluster.connect(first);
    const second = await cluster.electedLeader();

    // A single server is no majority, and nobody leads.
    const other = cluster.next(second);
    cluster.disconnect(second, other);
    await cluster.elapse(2_000);
    await cluster.expectNoLeader();

    // A majority is back, and then everybody.
    cluster.connect(other);
    await cluster.electedLeader();
    cluster.connect(second);
    await cluster.electedLeader();
  },
});
