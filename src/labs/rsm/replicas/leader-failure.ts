import { defineRsmTest } from '../define-rsm-test.ts';
import { replicasAgree } from '../properties.ts';

export const leaderFailure = defineRsmTest({
  name: 'rsm/leader-failure',
  title: 'Test Leader Failure: requests succeed while the old leader is disconnected',
  property: replicasAgree,
  faults: ['leader partitioned, and reconnected after the others have moved on'],
  minimum: { sums: 2, faults: { isolate: 1, reconnect: 1 } },
  async run({ cluster }) {
    await cluster.submit();
    const leader = await cluster.electedLeader();
    cluster.disconnect(leader);
    const others = cluster.others(leader);
    await cluster.submit('inc', others);
    await cluster.expectCount(2, others);
    cluster.connect(leader);
    await cluster.expectCount(2);
  },
});
