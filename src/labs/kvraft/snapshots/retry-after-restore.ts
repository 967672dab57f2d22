import { exactlyOnce } from '../../key-value/properties.ts';
import { expectSizes } from '../../key-value/sizes.ts';
import { defineKvTest } from '../define-kv-test.ts';
import { appendUnanswered, fillLog } from '../unanswered-append.ts';

export const retryAfterRestore = defineKvTest({
  name: 'kvraft/snapshots/retry-after-restore',
  title: 'servers restarted from snapshots still detect a duplicate request',
  property: exactlyOnce,
  servers: 3,
  maxRaftState: 1000,
  isExtra: true,
  faults: ['replies to a client lost until all servers have trimmed its request from their logs and restarted'],
  minimum: { operations: 49, faults: { cut: 2, restart: 3 } },
  async run({ cluster }) {
    const { clerk, append, value } = await appendUnanswered(cluster);
    await fillLog(cluster, cluster.newClerk());
    expectSizes(cluster);

    cluster.crashAll();
    cluster.restartAll();
    await cluster.electedLeader();
    cluster.limit(clerk, cluster.servers);
    await cluster.soon(append);
    await cluster.expectValue(clerk, 'k', value);
  },
});
