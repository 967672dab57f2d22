import { leaderCompleteness, logCompaction, snapshotTransfer } from '../../../testkit/raft/contract.ts';
import { beyondCourse, type TestDefinition, TestList, USUAL_YEAR } from '../../../testkit/verbs.ts';
import type { RaftCluster } from '../cluster.ts';
import { RAFT, type RaftScenario } from '../lab.ts';
import { SNAPSHOT_INTERVAL } from '../snapshot-service.ts';
import { expectSmallStates, type Interruption, ROUNDS, ROUNDS_LIMITS, snapshotRounds } from './snapshot-rounds.ts';

/** The course's tests of log compaction, in its order. */
export const tests = new TestList(RAFT, 'raft/snapshots', {
  goName: 'Test<name><part>',
  takesSnapshots: true,
  hasCourseService: true,
});

tests.add('snapshot-basic', 'snapshots basic: servers trim their logs when the service takes snapshots', {
  property: logCompaction,
  minimum: { commits: ROUNDS * 6 },
  run: ({ cluster }) => snapshotRounds(cluster),
});

/** A test in which one server after the other needs a snapshot of the leader. */
function installTest(interruption: Interruption): TestDefinition<RaftScenario> {
  const interruptions = interruption === 'crash' ? { crashes: ROUNDS } : { faults: { isolate: ROUNDS } };
  return {
    property: snapshotTransfer,
    limits: ROUNDS_LIMITS,
    minimum: { commits: ROUNDS * 8, snapshotsInstalled: 10, ...interruptions },
    run: ({ cluster }) => snapshotRounds(cluster, interruption),
  };
}

tests.add('snapshot-install', 'install snapshots (disconnect)', installTest('disconnect'));

tests.add('snapshot-install-unreliable', 'install snapshots (disconnect+unreliable)', {
  ...installTest('disconnect'),
  isUnreliable: true,
});

tests.add('snapshot-install-crash', 'install snapshots (crash)', installTest('crash'));

tests.add('snapshot-install-unreliable-crash', 'install snapshots (unreliable+crash)', {
  ...installTest('crash'),
  goName: 'TestSnapshotInstallUnCrash<part>',
  isUnreliable: true,
});

/** Since 2025, the course's last two tests lose messages. */
function useNetworkOfYear({ world, faults }: RaftCluster): void {
  if ((world.variation.year ?? USUAL_YEAR) >= 2025) faults.inject({ kind: 'network-mode', isReliable: false });
}

const SNAPSHOT_ALL_CRASH_ROUNDS = 5;

tests.add('snapshot-all-crash', 'crash and restart all servers', {
  property: leaderCompleteness,
  minimum: {
    commits: SNAPSHOT_ALL_CRASH_ROUNDS * (SNAPSHOT_INTERVAL / 2 + 2) + 1,
    crashes: 3 * SNAPSHOT_ALL_CRASH_ROUNDS,
  },
  async run({ cluster }) {
    useNetworkOfYear(cluster);
    await cluster.checkAgreement();
    for (let round = 0; round < SNAPSHOT_ALL_CRASH_ROUNDS; round++) {
      // These may be enough for a snapshot.
      const commands = cluster.random.int(SNAPSHOT_INTERVAL / 2, (3 * SNAPSHOT_INTERVAL) / 2 - 1);
      for (let i = 0; i < commands; i++) await cluster.checkAgreement();
      const before = await cluster.checkAgreement();
      beyondCourse(cluster.world, 'further check', () => expectSmallStates(cluster));

      cluster.crashAll();
      cluster.restartAll();
      const after = await cluster.checkAgreement();
      if (after <= before) {
        cluster.fail(leaderCompleteness, { kind: 'wrong-index', index: after, wanted: before + 1, orLater: true });
      }
    }
  },
});

tests.add('snapshot-init', 'snapshot initialization after crash: the snapshot survives two restarts', {
  property: leaderCompleteness,
  minimum: { commits: SNAPSHOT_INTERVAL + 4, crashes: 6 },
  async run({ cluster }) {
    useNetworkOfYear(cluster);
    for (let i = 0; i < SNAPSHOT_INTERVAL + 2; i++) await cluster.checkAgreement();
    cluster.crashAll();
    cluster.restartAll();
    // With this one the servers persist what they have read from the snapshot's side of the disk.
    await cluster.checkAgreement();
    cluster.crashAll();
    cluster.restartAll();
    await cluster.checkAgreement();
  },
});
