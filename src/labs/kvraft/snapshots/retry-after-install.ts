import { exactlyOnce, progress } from '../../key-value/properties.ts';
import { ELECTION_MS } from '../../key-value/service-group.ts';
import { expectSizes } from '../../key-value/sizes.ts';
import { defineKvTest } from '../define-kv-test.ts';
import { appendUnanswered, fillLog } from '../unanswered-append.ts';

export const retryAfterInstall = defineKvTest({
  name: 'kvraft/snapshots/retry-after-install',
  title: 'a new leader detects a duplicate request known only from an installed snapshot',
  property: exactlyOnce,
  servers: 3,
  maxRaftState: 1000,
  isExtra: true,
  faults: [
    'a server partitioned until the others have trimmed their logs, then reconnected and made leader',
    'replies to a client lost during the partition',
  ],
  minimum: { operations: 49, faults: { cut: 2, partition: 2, mute: 3 } },
  async run({ cluster }) {
    const leader = await cluster.electedLeader();
    const late = cluster.others(leader)[0] ?? leader;
    const others = cluster.others(late);
    cluster.partition([late], others);
    const { clerk, append, value } = await appendUnanswered(cluster, others);
    await fillLog(cluster, cluster.newClerk(others));
    expectSizes(cluster);

    // Only the server that was cut off can call others from now on, so only it can be elected. First it needs all that
    // they have.
    cluster.heal();
    await cluster.until(progress, `${late.spec.name} gets a snapshot`, () => late.disk.snapshot !== '');
    await cluster.elapse(ELECTION_MS);
    cluster.mute(...others);
    await cluster.until(progress, `${late.spec.name} leads`, async () => (await cluster.electedLeader()) === late);
    cluster.limit(clerk, [late]);
    await cluster.soon(append);
    await cluster.expectValue(clerk, 'k', value);
  },
});
