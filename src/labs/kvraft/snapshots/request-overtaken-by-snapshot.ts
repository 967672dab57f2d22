import { exactlyOnce, progress } from '../../key-value/properties.ts';
import { expectSizes } from '../../key-value/sizes.ts';
import { defineKvTest } from '../define-kv-test.ts';
import { fillLog } from '../unanswered-append.ts';
import { untilStored } from '../until-stored.ts';

export const requestOvertakenBySnapshot = defineKvTest({
  name: 'kvraft/snapshots/request-overtaken-by-snapshot',
  title: 'a deposed leader’s pending request runs once when a snapshot replaces its log entry',
  property: exactlyOnce,
  servers: 3,
  maxRaftState: 1000,
  isExtra: true,
  faults: ['leader partitioned with a pending request until the others have trimmed their logs'],
  minimum: { operations: 48, faults: { partition: 2, mute: 1 } },
  async run({ cluster }) {
    const clerk = cluster.newClerk();
    await cluster.soon(clerk.put('k', 'x start y'));
    const leader = await cluster.electedLeader();
    const others = cluster.others(leader);
    cluster.partition([leader], others);
    cluster.limit(clerk, [leader]);
    const append = clerk.append('k', 'x once y');
    await untilStored(cluster, leader);
    await fillLog(cluster, cluster.newClerk(others));
    expectSizes(cluster);

    // The old leader never sees what was committed at the index of its own entry.
    cluster.heal();
    await cluster.until(progress, `${leader.spec.name} catches up`, () => leader.disk.snapshot !== '');
    cluster.limit(clerk, cluster.servers);
    await cluster.soon(append);
    await cluster.expectValue(clerk, 'k', 'x start yx once y');
  },
});
