import { defineRaftTest } from '../define-raft-test.ts';
import { leaderCompleteness } from '../properties.ts';

export const persist3 = defineRaftTest({
  name: 'raft/persistence/persist-3',
  title: 'partitioned leader and one follower crash, leader restarts',
  property: leaderCompleteness,
  servers: 3,
  faults: ['the two servers that store an entry crash; one restarts'],
  minimum: { commits: 4, elections: 2, crashes: 2, faults: { isolate: 3 } },
  async run({ cluster }) {
    await cluster.agree();

    const leader = await cluster.electedLeader();
    const [follower, lagging] = [cluster.next(leader), cluster.next(leader, 2)];
    cluster.disconnect(lagging);
    await cluster.agree();

    // The next command comes behind the entry that the lagging server missed, whoever leads now.
    cluster.disconnect(leader, follower);
    cluster.crash(leader, follower);
    cluster.connect(lagging);
    cluster.restart(leader);
    cluster.connect(leader);
    await cluster.agree();

    cluster.restart(follower);
    cluster.connect(follower);
    await cluster.agree();
  },
});
