import { leaderElection } from '../../contract/raft.ts';
import {
  exactlyOnce,
  exactPlacement,
  immutableHistory,
  membership,
  minimalTransfer,
  replicaAgreement,
} from '../../contract/shardctrler.ts';
import { SHARDS } from '../../sdk/shardctrler.ts';
import { type SimNode, TestList } from '../../testkit/verbs.ts';
import type { Groups } from './config-rules.ts';
import { SHARDCTRLER_COURSE } from './lab.ts';
import { testBasicUpTo } from './originals/test-basic.ts';
import { testMinimalAgain } from './originals/test-minimal-again.ts';
import { testMultiUpTo } from './originals/test-multi.ts';

/** The sections of the course's TestBasic, and then those of its TestMulti. */
export const tests = new TestList();

const CLERKS = 10;

tests.add(SHARDCTRLER_COURSE, {
  name: 'shardctrler/basic-leave-join',
  title: 'Basic leave/join (TestBasic)',
  sectionOf: 'TestBasic',
  property: membership,
  minimum: { configs: 4 },
  run: ({ tester }) => tester.play(testBasicUpTo('leaveJoin')),
  async goOn({ admin }) {
    await admin.join({ 1: ['x', 'y', 'z'] });
    await admin.join({ 2: ['a', 'b', 'c'] });
    await admin.leave(1);
    await admin.leave(2);
  },
});

tests.add(SHARDCTRLER_COURSE, {
  name: 'shardctrler/historical-queries',
  title: 'Historical queries (TestBasic): old configurations never change',
  sectionOf: 'TestBasic',
  property: immutableHistory,
  faults: ['each server down in turn', 'all servers restarted'],
  minimum: { configs: 5, faults: { crash: 6, restart: 6 } },
  run: ({ tester }) => tester.play(testBasicUpTo('history')),
  async goOn({ cluster, admin }) {
    await admin.join({ 1: ['x', 'y', 'z'] });
    await admin.join({ 2: ['a', 'b', 'c'] });
    await admin.leave(1);
    await admin.leave(2);

    for (const server of cluster.servers) {
      cluster.crash(server);
      await admin.reread(immutableHistory, `while ${server.spec.name} is down`);
      cluster.restart(server);
    }

    cluster.crashAll();
    await cluster.elapse(1_000);
    cluster.restartAll();
    await admin.reread(immutableHistory, 'after a restart of all servers');
    await admin.join({ 3: ['j', 'k', 'l'] });
    await admin.reread(immutableHistory, 'after one more join');
    await admin.askBeyond();
  },
});

const FIRST = 503;
const SECOND = 504;

tests.add(SHARDCTRLER_COURSE, {
  name: 'shardctrler/move',
  title: 'Move (TestBasic): a moved shard is assigned to the requested group',
  sectionOf: 'TestBasic',
  property: exactPlacement,
  minimum: { configs: 2 + SHARDS / 2 },
  run: ({ tester }) => tester.play(testBasicUpTo('moves')),
  async goOn({ admin }) {
    await admin.join({ [FIRST]: ['3a', '3b', '3c'] });
    await admin.join({ [SECOND]: ['4a', '4b', '4c'] });

    // The controller chooses which group has which half of the shards. Swapping the halves moves every shard.
    const before = admin.latest.shards;
    for (const [shard, gid] of before.entries()) await admin.move(shard, gid === FIRST ? SECOND : FIRST);

    await admin.leave(FIRST);
    await admin.leave(SECOND);
  },
});

tests.add(SHARDCTRLER_COURSE, {
  name: 'shardctrler/concurrent-leave-join',
  title: 'Concurrent leave/join (TestBasic)',
  sectionOf: 'TestBasic',
  property: exactlyOnce,
  minimum: { configs: 3 * CLERKS },
  run: ({ tester }) => tester.play(testBasicUpTo('concurrent')),
  async goOn({ cluster, admin }) {
    const staying: Groups = {};
    await Promise.all(
      Array.from({ length: CLERKS }, async (_, i) => {
        const gid = 100 + i * 10;
        const clerk = cluster.newClerk();
        staying[gid] = [`s${gid}a`];
        await clerk.join({ [gid + 1000]: [`s${gid}b`] });
        await clerk.join({ [gid]: [`s${gid}a`] });
        await clerk.leave([gid + 1000]);
      }),
    );
    await admin.review(3 * CLERKS, staying);
  },
});

tests.add(SHARDCTRLER_COURSE, {
  name: 'shardctrler/minimal-transfers-after-joins',
  title: 'Minimal transfers after joins (TestBasic, or TestMinimalAgain)',
  sectionOf: 'TestBasic',
  goNameIn: { 2024: 'TestMinimalAgain' },
  property: minimalTransfer,
  countsMoves: true,
  minimum: { configs: 7 },
  run: ({ tester, year }) => tester.play(year === 2024 ? [testMinimalAgain] : testBasicUpTo('lateJoins')),
  async goOn({ admin }) {
    // With so few groups every join must move shards: 5, 3, 2, 2, 1 and 1 of them.
    for (let gid = 1; gid <= 7; gid++) await admin.join({ [gid]: [`${gid}a`, `${gid}b`, `${gid}c`] });
  },
});

tests.add(SHARDCTRLER_COURSE, {
  name: 'shardctrler/minimal-transfers-after-leaves',
  title: 'Minimal transfers after leaves (TestBasic)',
  sectionOf: 'TestBasic',
  property: minimalTransfer,
  countsMoves: true,
  minimum: { configs: 14 },
  run: ({ tester }) => tester.play(testBasicUpTo('lateLeaves')),
  async goOn({ cluster, admin }) {
    const gids = [1, 2, 3, 4, 5, 6, 7];
    for (const gid of gids) await admin.join({ [gid]: [`${gid}a`, `${gid}b`, `${gid}c`] });
    // Every leave moves exactly the shards of the group that leaves.
    for (const gid of cluster.random.shuffled(gids)) await admin.leave(gid);
  },
});

tests.add(SHARDCTRLER_COURSE, {
  name: 'shardctrler/multi-leave-join',
  title: 'Multi-group join/leave (TestMulti)',
  sectionOf: 'TestMulti',
  property: membership,
  minimum: { configs: 4 },
  run: ({ tester }) => tester.play(testMultiUpTo('leaveJoin')),
  async goOn({ admin }) {
    await admin.join({ 1: ['x', 'y', 'z'], 2: ['a', 'b', 'c'] });
    await admin.join({ 3: ['j', 'k', 'l'] });
    await admin.leave(1, 3);
    await admin.leave(2);
  },
});

tests.add(SHARDCTRLER_COURSE, {
  name: 'shardctrler/concurrent-multi-leave-join',
  title: 'Concurrent multi leave/join (TestMulti)',
  sectionOf: 'TestMulti',
  property: exactlyOnce,
  minimum: { configs: 2 * CLERKS },
  run: ({ tester }) => tester.play(testMultiUpTo('concurrent')),
  async goOn({ cluster, admin }) {
    const staying: Groups = {};
    await Promise.all(
      Array.from({ length: CLERKS }, async (_, i) => {
        const gid = 1000 + i;
        const clerk = cluster.newClerk();
        staying[gid] = [`${gid}a`, `${gid}b`, `${gid}c`];
        await clerk.join({
          [gid]: [`${gid}a`, `${gid}b`, `${gid}c`],
          [gid + 1000]: [`${gid + 1000}a`],
          [gid + 2000]: [`${gid + 2000}a`],
        });
        await clerk.leave([gid + 1000, gid + 2000]);
      }),
    );
    await admin.review(2 * CLERKS, staying);
  },
});

tests.add(SHARDCTRLER_COURSE, {
  name: 'shardctrler/minimal-transfers-after-multijoins',
  title: 'Minimal transfers after multijoins (TestMulti)',
  sectionOf: 'TestMulti',
  property: minimalTransfer,
  countsMoves: true,
  minimum: { configs: 3 },
  run: ({ tester }) => tester.play(testMultiUpTo('lateJoin')),
  async goOn({ admin }) {
    await admin.join({ 11: ['11a', '11b'], 12: ['12a', '12b'] });
    // From 5 and 5 shards to 2 each for five groups: six move. Then to one each for three of them: three more.
    await admin.join({ 13: ['13a', '13b'], 14: ['14a', '14b'], 15: ['15a', '15b'] });
    // Lower numbers than before: the two that have two shards need not be the first ones.
    await admin.join({ 1: ['1a', '1b'], 2: ['2a', '2b'], 3: ['3a', '3b'] });
  },
});

tests.add(SHARDCTRLER_COURSE, {
  name: 'shardctrler/minimal-transfers-after-multileaves',
  title: 'Minimal transfers after multileaves (TestMulti)',
  sectionOf: 'TestMulti',
  property: minimalTransfer,
  countsMoves: true,
  minimum: { configs: 4 },
  run: ({ tester }) => tester.play(testMultiUpTo('lateLeave')),
  async goOn({ cluster, admin }) {
    const gids = cluster.random.shuffled([1, 2, 3, 4, 5, 6, 7, 8]);
    await admin.join(Object.fromEntries(gids.map((gid) => [gid, [`${gid}a`, `${gid}b`]])));
    // Only shards of groups that leave change hands: the six groups of the first two leaves.
    await admin.leave(...gids.slice(0, 2));
    await admin.leave(...gids.slice(2, 6));
    await admin.leave(...gids.slice(6));
  },
});

const ELECTION_MS = 10_000;

tests.add(SHARDCTRLER_COURSE, {
  name: 'shardctrler/same-config-on-servers',
  title: 'Check Same config on servers (TestMulti): all replicas return the same one',
  sectionOf: 'TestMulti',
  property: replicaAgreement,
  faults: ['servers crashed so that each becomes leader in turn'],
  minimum: { configs: 7, faults: { crash: 6, restart: 6 } },
  run: ({ tester }) => tester.play(testMultiUpTo('sameConfig')),
  async goOn({ cluster, admin }) {
    // The gids are in no order, so that a replica that depends on the order of its own map shows.
    await admin.join({ 7: ['g'], 3: ['c'], 9: ['i'], 1: ['a'] });
    await admin.join({ 8: ['h'], 2: ['b'], 6: ['f'] });
    await admin.leave(9, 1, 3);
    await admin.join({ 12: ['l'], 5: ['e'], 11: ['k'] });

    for (const [i, server] of cluster.servers.entries()) {
      const [first, second] = cluster.others(server) as [SimNode, SimNode];
      // Only this server of the two that run at the end has the last change, so only it can be elected.
      cluster.crash(first);
      await admin.reread(replicaAgreement, `while ${first.spec.name} is down`);
      await admin.join({ [20 + i]: ['x'] });
      cluster.crash(second);
      cluster.restart(first);
      await cluster.until(leaderElection, `${server.spec.name} leads`, () => cluster.leader === server, ELECTION_MS);
      await admin.reread(replicaAgreement, `on ${server.spec.name}`);
      cluster.restart(second);
    }
  },
});
