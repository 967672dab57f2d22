import { freshReads } from '../../key-value/properties.ts';
import { readAroundConfirmation } from '../../key-value/read-around-confirmation.ts';
import { within } from '../../lab-test/within.ts';
import { defineKvTest } from '../define-kv-test.ts';
import { untilStored } from '../until-stored.ts';

const ROUNDS = 2;
/** Requests reach every server in this time. */
const ARRIVAL_MS = 20;
/** The others have a new leader by then, and a write of its own. */
const LATE_MS = 3_000;
/** A server that would answer from memory needs a few milliseconds. */
const ANSWER_MS = 60;

export const lateConfirmation = defineKvTest({
  name: 'kvraft/service/late-confirmation',
  title: 'a deposed leader does not serve stale reads after delayed AppendEntries replies',
  property: freshReads,
  hint: 'a get is answered without going through the log; a lease counts from when an acknowledgment arrived, not from when the entry was sent',
  servers: 3,
  isExtra: true,
  faults: ['followers’ replies to the leader delayed by 3 s, until there is a new leader', 'leader partitioned away'],
  minimum: { operations: 4 * ROUNDS, faults: { partition: 2 * ROUNDS, 'link-quality': 2 * ROUNDS } },
  async run({ cluster }) {
    const { world } = cluster;
    const clerk = cluster.newClerk();
    for (let round = 0; round < ROUNDS; round++) {
      await cluster.soon(clerk.put('k', `old ${round}`));
      const leader = await cluster.electedLeader();
      const others = cluster.others(leader);

      // The others have the entry at once, and the leader hears of it when they have had another leader for long.
      cluster.changeLinks({ latencyMs: [LATE_MS, LATE_MS] }, others, [leader]);
      const [writer, reader] = [cluster.newClerk([leader]), cluster.newClerk([leader])];
      const write = writer.put('other', `${round}`);
      await untilStored(cluster, leader);
      await cluster.elapse(ARRIVAL_MS);
      const lateMs = world.nowMs + LATE_MS;
      cluster.partition([leader], others);
      cluster.changeLinks({ latencyMs: undefined }, others, [leader]);
      cluster.limit(clerk, others);
      await cluster.soon(clerk.put('k', `new ${round}`));
      await cluster.elapse(Math.max(0, lateMs - world.nowMs));

      const read = reader.get('k');
      const early = await within(world, ANSWER_MS, read);
      if (early !== undefined && early !== `new ${round}`) {
        await cluster.blame(['k'], {
          message: 'a deposed leader answered a get',
          expected: JSON.stringify(`new ${round}`),
          actual: JSON.stringify(early),
        });
      }
      cluster.heal();
      for (const each of [clerk, writer, reader]) cluster.limit(each, cluster.servers);
      await cluster.soon(Promise.all([write, read]));
    }
  },
  end: readAroundConfirmation,
});
