import { defineRaftTest } from '../define-raft-test.ts';
import { firstEntryAlone } from '../endings/first-entries.ts';
import { commitNeedsMajority } from '../properties.ts';

/** In the hand-out of 2022, and run since 2023. */
export const leaderFailure = defineRaftTest({
  name: 'raft/log/leader-failure',
  title: 'failure of leaders: commits resume with a new leader, if it has a majority',
  property: commitNeedsMajority,
  servers: 3,
  faults: ['leaders disconnected, one after the other'],
  minimum: { commits: 3, elections: 2, faults: { isolate: 2 } },
  async run({ cluster }) {
    await cluster.agree({ retry: false });

    cluster.disconnect(await cluster.electedLeader());
    await cluster.agree();
    await cluster.elapse(1_000);
    const last = await cluster.agree({ retry: false });

    // No server can reach another one now, and both former leaders may take a command.
    cluster.disconnect(await cluster.electedLeader());
    for (const server of cluster.servers) await cluster.start(server);
    await cluster.elapse(2_000);
    cluster.expectNotApplied(commitNeedsMajority, last + 1, 'although no server reaches another one');
  },
  end: firstEntryAlone,
});
