import { defineRaftTest } from '../define-raft-test.ts';
import { agreement } from '../properties.ts';

export const deadPeer = defineRaftTest({
  name: 'raft/log/dead-peer',
  title: 'an unresponsive follower delays no commit, and later catches up without a new command',
  property: agreement,
  servers: 3,
  isExtra: true,
  faults: [
    'a follower disconnected for a moment',
    'each server disconnected in turn',
    'RPCs to a disconnected server take up to 7 s to fail',
  ],
  minimum: { commits: 10, elections: 1, faults: { isolate: 4 } },
  async run({ cluster }) {
    await cluster.agree();
    const follower = cluster.next(await cluster.electedLeader());
    cluster.disconnect(follower);
    const missed = await cluster.agree();
    cluster.connect(follower);
    await cluster.waitApplied(missed);

    for (const server of cluster.servers) {
      await cluster.agree();
      cluster.disconnect(server);
      await cluster.electedLeader();
      // Each command has two seconds and no second try, with a leader that everybody else reaches.
      for (let i = 0; i < 3; i++) await cluster.agree({ retry: false });
      cluster.connect(server);
      await cluster.electedLeader();
    }
  },
});
