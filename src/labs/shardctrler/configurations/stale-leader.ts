import { within } from '../../lab-test/within.ts';
import { configText } from '../config-rules.ts';
import { defineShardCtrlerTest } from '../define-shardctrler-test.ts';
import { longHistory } from '../long-history.ts';
import { freshQueries } from '../properties.ts';

const SILENCE_MS = 2_000;

export const staleLeader = defineShardCtrlerTest({
  name: 'shardctrler/stale-leader',
  title: 'a partitioned leader does not answer queries with a stale configuration',
  property: freshQueries,
  isExtra: true,
  faults: ['leader partitioned together with a clerk'],
  minimum: { configs: 3, faults: { isolate: 1, mute: 2 } },
  async run({ cluster, admin }) {
    await admin.join({ 1: ['1a'] });
    const leader = await cluster.currentLeader();
    const reader = cluster.newClerk();
    await reader.query(-1);

    cluster.disconnect(leader);
    cluster.limit(reader, [leader]);
    cluster.limit(admin.clerk, cluster.others(leader));
    await admin.join({ 2: ['2a'] });

    const query = reader.query(-1);
    const answer = await within(cluster.world, SILENCE_MS, query);
    if (answer !== undefined) {
      cluster.fail(freshQueries, {
        message: `${reader.node.spec.name} got an answer to a query from ${leader.spec.name}, a leader cut off from the majority`,
        expected: `no answer before ${leader.spec.name} is in contact with a majority again`,
        actual: `${configText(answer)}, although configuration ${admin.latest.num} already existed`,
        evidence: reader.wrongAnswer(answer),
      });
    }

    cluster.connect(leader);
    for (const clerk of [reader, admin.clerk]) cluster.limit(clerk, cluster.servers);
    await admin.join({ 3: ['3a'] });
    const late = await query;
    if (late.num < 2) {
      cluster.fail(freshQueries, {
        message: 'a query returned a stale configuration',
        expected: 'configuration 2 or later, which was complete before the query',
        actual: configText(late),
        evidence: reader.wrongAnswer(late),
      });
    }
  },
  end: longHistory,
});
