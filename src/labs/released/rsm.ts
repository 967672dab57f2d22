import { logIsTrimmed } from '../../contract/replicated.ts';
import { ownResult, replicasAgree, submissionsReturn } from '../../contract/rsm.ts';
import { durableWrites } from '../../contract/services.ts';
import { TestList } from '../../testkit/lab-test/define-test.ts';
import type { RsmCluster } from '../rsm/cluster.ts';
import { RSM } from '../rsm/lab.ts';

/** The tests of `rsm` that changed in edition 4, as they were before. */
export const tests = new TestList();

const SUBMISSIONS = 100;

const BASIC_SUMS = 10;

tests.add(RSM, {
  name: 'rsm/basic',
  title: 'Test RSM basic: all replicas execute every submitted operation',
  property: replicasAgree,
  minimum: { sums: BASIC_SUMS },
  async run({ cluster }) {
    for (let sum = 1; sum <= BASIC_SUMS; sum++) {
      await cluster.submit();
      await cluster.expectCount(sum);
    }
  },
});

const CONCURRENT_SUMS = 50;

tests.add(RSM, {
  name: 'rsm/concurrent',
  title: 'Test concurrent submit: each concurrent request gets its own result',
  property: ownResult,
  minimum: { sums: CONCURRENT_SUMS },
  async run({ cluster }) {
    await Promise.all(Array.from({ length: CONCURRENT_SUMS }, () => cluster.submit()));
    await cluster.expectCount(CONCURRENT_SUMS);
  },
});

tests.add(RSM, {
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

/** The others have a leader by then, and a deposed one has had time to answer, if it were to. */
const SILENCE_MS = 1_000;

tests.add(RSM, {
  name: 'rsm/leader-partition',
  title: 'Test Partitioned Leader: its pending requests return, and none succeeds',
  property: submissionsReturn,
  faults: ['leader partitioned with a hundred pending requests'],
  minimum: { sums: 2, faults: { partition: 2 } },
  async run({ cluster }) {
    await cluster.submit();
    const leader = await cluster.electedLeader();
    const others = cluster.others(leader);
    cluster.partition([leader], others);
    const waiting = cluster.submitManyAt(leader, SUBMISSIONS);
    await cluster.submit('inc', others);
    // A leader may step down without a majority, and then all requests return: that is right, too.
    await cluster.elapse(SILENCE_MS);
    cluster.heal();
    const outcomes = await cluster.outcomesOf(waiting);
    if (outcomes.includes(true)) {
      cluster.fail(ownResult, {
        message: 'a request succeeded at a leader without a majority',
        expected: 'ErrWrongLeader: its entry was never committed',
        actual: `OK for ${outcomes.filter(Boolean).length} of ${SUBMISSIONS} requests`,
      });
    }
    await cluster.expectCount(2);
  },
});

const RESTART_REPLAY_SUMS = 100;

tests.add(RSM, {
  name: 'rsm/restart-replay',
  title: 'Test Restart: restarted servers rebuild their state from the log',
  property: replicasAgree,
  faults: ['all servers crashed and restarted'],
  minimum: { sums: RESTART_REPLAY_SUMS + 1, faults: { crash: 3, restart: 3 } },
  async run({ cluster }) {
    for (let sum = 0; sum < RESTART_REPLAY_SUMS; sum++) await cluster.submit();
    await cluster.expectCount(RESTART_REPLAY_SUMS);
    cluster.crashAll();
    cluster.restartAll();
    await cluster.submit();
    await cluster.expectCount(RESTART_REPLAY_SUMS + 1);
  },
});

const ROUNDS = 5;

tests.add(RSM, {
  name: 'rsm/shutdown',
  title: 'Test Shutdown: acknowledged requests survive a crash of all servers',
  property: durableWrites,
  faults: ['all servers crashed while a hundred requests are in progress'],
  minimum: { sums: 2 * ROUNDS, faults: { crash: 3 * ROUNDS } },
  run: ({ cluster }) => crashUnderLoad(cluster),
});

/** All servers crash again and again while requests are in progress. */
async function crashUnderLoad(cluster: RsmCluster): Promise<void> {
  /** Some requests are done when the servers end, some are on their way. */
  const UNDER_WAY_MS = [1, 20] as const;
  for (let round = 0; round < ROUNDS; round++) {
    await cluster.submit();
    const leader = await cluster.electedLeader();
    const waiting = cluster.submitManyAt(leader, SUBMISSIONS);
    await cluster.elapse(cluster.random.between(...UNDER_WAY_MS));
    cluster.crashAll();
    await waiting;
    cluster.restartAll();
    // The sum shows whether everything is there that was called done.
    await cluster.submit();
    cluster.submissions.check();
  }
}

const REQUESTS = 100;

tests.add(RSM, {
  name: 'rsm/restart-submit',
  title: 'Test Restart and submit: requests succeed after all servers restart',
  property: replicasAgree,
  faults: ['all servers restarted, then restarted again while a hundred requests are in progress'],
  minimum: { sums: REQUESTS + 2, faults: { restart: 6 } },
  async run({ cluster }) {
    const UNDER_WAY_MS = 20;
    for (let sum = 0; sum < REQUESTS; sum++) await cluster.submit();
    await cluster.expectCount(REQUESTS);
    cluster.restartAll();
    await cluster.submit();
    await cluster.expectCount(REQUESTS + 1);

    const leader = await cluster.electedLeader();
    const waiting = cluster.submitManyAt(leader, REQUESTS, 'null');
    await cluster.elapse(UNDER_WAY_MS);
    cluster.crashAll();
    await waiting;
    cluster.restartAll();
    await cluster.submit();
    await cluster.expectCount(REQUESTS + 2);
  },
});

const SNAPSHOT_SUMS = 100;
const MAX_RAFT_STATE = 1_000;

tests.add(RSM, {
  name: 'kvraft1/snapshots/snapshot',
  title: 'Test creating and restoring snapshot',
  property: logIsTrimmed,
  maxRaftState: MAX_RAFT_STATE,
  faults: ['all servers restarted from their snapshots'],
  minimum: { sums: SNAPSHOT_SUMS + 1, faults: { restart: 3 } },
  async run({ cluster }) {
    for (let sum = 0; sum < SNAPSHOT_SUMS; sum++) await cluster.submit();
    await cluster.expectCount(SNAPSHOT_SUMS);
    expectTrimmed(cluster);
    cluster.crashAll();
    cluster.restartAll();
    await cluster.submit();
    await cluster.expectCount(SNAPSHOT_SUMS + 1);
  },
});

/** @throws PropertyViolated when a server has more than twice as much Raft state as it should. */
function expectTrimmed(cluster: RsmCluster): void {
  for (const { disk, spec } of cluster.servers) {
    if (disk.stateSizeBytes <= 2 * MAX_RAFT_STATE) continue;
    cluster.fail(logIsTrimmed, {
      message: `the persisted Raft state of ${spec.name} is too large`,
      expected: `at most ${2 * MAX_RAFT_STATE} bytes of Raft state: maxRaftState is ${MAX_RAFT_STATE}`,
      actual: `${disk.stateSizeBytes} bytes`,
    });
  }
}
