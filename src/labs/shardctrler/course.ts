import { SHARDS } from '../../sdk/shardctrler.ts';
import { leaderElection } from '../../testkit/raft/contract.ts';
import { crashAllFor, type SimNode, TestList } from '../../testkit/verbs.ts';
import type { Admin } from './admin.ts';
import { gidsOf } from './config-rules.ts';
import { exactPlacement, immutableHistory, membership, minimalTransfer, replicaAgreement } from './contract.ts';
import { SHARDCTRLER_COURSE } from './lab.ts';
import { LATE_GIDS, TEST_BASIC } from './originals/test-basic.ts';
import { testMinimalAgain } from './originals/test-minimal-again.ts';
import { TEST_MULTI } from './originals/test-multi.ts';

/** The sections of the course's TestBasic, and then those of its TestMulti. */
export const tests = new TestList(SHARDCTRLER_COURSE, 'shardctrler');

tests.add('basic-leave-join', 'Basic leave/join', {
  sectionOf: 'TestBasic',
  property: membership,
  minimum: { configs: 4 },
  run: ({ tester }) => tester.play(TEST_BASIC, 'leaveJoin'),
  goOn: ({ admin }) => joinAndLeave(admin),
});

async function joinAndLeave(admin: Admin): Promise<void> {
  await admin.join({ 1: ['x', 'y', 'z'] });
  await admin.join({ 2: ['a', 'b', 'c'] });
  await admin.leave(1);
  await admin.leave(2);
}

tests.add('historical-queries', 'Historical queries: old configurations never change', {
  sectionOf: 'TestBasic',
  property: immutableHistory,
  minimum: { configs: 5, faults: { crash: 6, restart: 6 } },
  run: ({ tester }) => tester.play(TEST_BASIC, 'history'),
  async goOn({ cluster, admin }) {
    await joinAndLeave(admin);

    for (const server of cluster.servers) {
      cluster.crash(server);
      await admin.reread(immutableHistory, server);
      cluster.restart(server);
    }

    await crashAllFor(cluster, 1_000);
    await admin.reread(immutableHistory);
    await admin.join({ 3: ['j', 'k', 'l'] });
    await admin.reread(immutableHistory);
  },
});

const FIRST = 503;
const SECOND = 504;

tests.add('move', 'Move: a moved shard is assigned to the requested group', {
  sectionOf: 'TestBasic',
  property: exactPlacement,
  minimum: { configs: 2 + SHARDS / 2 },
  run: ({ tester }) => tester.play(TEST_BASIC, 'moves'),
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

tests.add('concurrent-leave-join', 'Concurrent leave/join', {
  sectionOf: 'TestBasic',
  property: membership,
  run: ({ tester }) => tester.play(TEST_BASIC, 'concurrent'),
});

tests.add('minimal-transfers-after-joins', 'Minimal transfers after joins', {
  sectionOf: 'TestBasic',
  goNameIn: { 2024: 'TestMinimalAgain' },
  property: minimalTransfer,
  countsMoves: true,
  minimum: { configs: 3 },
  run: ({ tester, year }) => (year === 2024 ? testMinimalAgain(tester) : tester.play(TEST_BASIC, 'lateJoins')),
  reviews: LATE_GIDS.length + 1,
});

tests.add('minimal-transfers-after-leaves', 'Minimal transfers after leaves', {
  sectionOf: 'TestBasic',
  property: minimalTransfer,
  countsMoves: true,
  minimum: { configs: 3 },
  run: ({ tester }) => tester.play(TEST_BASIC, 'lateLeaves'),
  reviews: LATE_GIDS.length,
});

tests.add('multi-leave-join', 'Multi-group join/leave', {
  sectionOf: 'TestMulti',
  property: membership,
  minimum: { configs: 4 },
  run: ({ tester }) => tester.play(TEST_MULTI, 'leaveJoin'),
  async goOn({ admin }) {
    await admin.join({ 1: ['x', 'y', 'z'], 2: ['a', 'b', 'c'] });
    await admin.join({ 3: ['j', 'k', 'l'] });
    await admin.leave(1, 3);
    await admin.leave(2);
  },
});

tests.add('concurrent-multi-leave-join', 'Concurrent multi leave/join', {
  sectionOf: 'TestMulti',
  property: membership,
  run: ({ tester }) => tester.play(TEST_MULTI, 'concurrent'),
});

// As in the course's tester, needless moves do not fail the next two sections. The short runs look for them.
tests.add('minimal-transfers-after-multijoins', 'Minimal transfers after multijoins', {
  sectionOf: 'TestMulti',
  property: membership,
  run: ({ tester }) => tester.play(TEST_MULTI, 'lateJoin'),
  // Back to the last configuration that has no more groups than shards.
  reviews: 2,
});

tests.add('minimal-transfers-after-multileaves', 'Minimal transfers after multileaves', {
  sectionOf: 'TestMulti',
  property: membership,
  run: ({ tester }) => tester.play(TEST_MULTI, 'lateLeave'),
  reviews: 3,
});

const ELECTION_MS = 10_000;

tests.add('same-config-on-servers', 'Check Same config on servers: all replicas return the same one', {
  sectionOf: 'TestMulti',
  property: replicaAgreement,
  minimum: { configs: 7, faults: { crash: 6, restart: 6 } },
  run: ({ tester }) => tester.play(TEST_MULTI, 'sameConfig'),
  async goOn({ cluster, admin }) {
    await admin.leave(...gidsOf(admin.latest.groups));
    // The gids are in no order, so that a replica that depends on the order of its own map shows.
    await admin.join({ 7: ['g'], 3: ['c'], 9: ['i'], 1: ['a'] });
    await admin.join({ 8: ['h'], 2: ['b'], 6: ['f'] });
    await admin.leave(9, 1, 3);
    await admin.join({ 12: ['l'], 5: ['e'], 11: ['k'] });

    for (const [i, server] of cluster.servers.entries()) {
      const [first, second] = cluster.others(server) as [SimNode, SimNode];
      // Only this server of the two that run at the end has the last change, so only it can be elected.
      cluster.crash(first);
      await admin.reread(replicaAgreement, first);
      await admin.join({ [20 + i]: ['x'] });
      cluster.crash(second);
      cluster.restart(first);
      await cluster.until(
        leaderElection,
        () => cluster.shownLeader === server,
        (since) => cluster.noLeader([server], since, [first]),
        ELECTION_MS,
      );
      await admin.reread(replicaAgreement, second);
      cluster.restart(second);
    }
  },
});
