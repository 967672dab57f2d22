import { defineRaftTest } from '../define-raft-test.ts';
import { commitNeedsMajority } from '../properties.ts';

/** In the hand-out of 2022, and run since 2023. */
export const followerFailure = defineRaftTest({
  name: 'raft/log/follower-failure',
  title: 'progressive failure of followers: commits stop once no majority is left',
  property: commitNeedsMajority,
  servers: 3,
  faults: ['followers disconnected, one after the other'],
  minimum: { commits: 3, faults: { isolate: 2 } },
  async run({ cluster }) {
    await cluster.agree({ retry: false });

    cluster.disconnect(cluster.next(await cluster.electedLeader()));
    await cluster.agree({ retry: false });
    await cluster.elapse(1_000);
    await cluster.agree({ retry: false });

    const leader = await cluster.electedLeader();
    cluster.disconnect(...cluster.connected.filter((server) => server !== leader));
    cluster.expectStart(await cluster.start(leader), leader, 4);
    await cluster.elapse(2_000);
    cluster.expectNotApplied(commitNeedsMajority, 4, 'although only the leader can have it');
  },
});
