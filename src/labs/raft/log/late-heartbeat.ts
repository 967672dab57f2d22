import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { stateMachineSafety } from '../../servers/properties.ts';
import { defineRaftTest } from '../define-raft-test.ts';
import { longConflict } from '../endings/long-conflict.ts';

const ROUNDS = 10;
const TAIL = 4;
/** Some heartbeats overtake the entries, because this is longer than the time between two of them. */
const HELD_MS = [50, 350] as const;

export const lateHeartbeat = defineRaftTest({
  name: 'raft/log/late-heartbeat',
  title: 'a follower commits only entries that are known to match the leader’s',
  property: stateMachineSafety,
  servers: 3,
  isExtra: true,
  faults: ['leaders disconnected with uncommitted entries', 'RPCs to a reconnected old leader delayed by up to 0.35 s'],
  minimum: { commits: ROUNDS * 3, elections: ROUNDS, faults: { isolate: ROUNDS, 'link-quality': 2 * ROUNDS } },
  async run({ cluster }) {
    const holdRequests = (to: SimNode, holdProbability: number) =>
      cluster.changeLinks({ holdProbability, holdDelayMs: HELD_MS }, cluster.servers, [to]);
    await cluster.agree();
    for (let round = 0; round < ROUNDS; round++) {
      const old = await cluster.electedLeader();
      cluster.disconnect(old);
      await cluster.startMany(old, TAIL);
      for (let i = 0; i < 3; i++) await cluster.agree();

      // The old leader has entries of its own at indices that are committed by now. It must not commit them.
      holdRequests(old, 0.6);
      cluster.connect(old);
      await cluster.elapse(600);
      holdRequests(old, 0);
      await cluster.agree();
    }
  },
  end: longConflict,
});
