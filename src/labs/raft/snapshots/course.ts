import { leaderCompleteness, logCompaction, snapshotTransfer } from '../../../contract/raft.ts';
import { type TestDefinition, TestList } from '../../../testkit/verbs.ts';
import { RAFT, type RaftScenario } from '../lab.ts';
import { SNAPSHOT_INTERVAL } from '../snapshot-service.ts';
import { expectSmallStates, type Interruption, ROUNDS, ROUNDS_LIMITS, snapshotRounds } from './snapshot-rounds.ts';

/** The course's tests of log compaction, in its order. */
export const tests = new TestList();

tests.add(RAFT, {
  name: 'raft/snapshots/snapshot-basic',
  title: 'snapshots basic: servers trim their logs when the service takes snapshots',
  goName: 'TestSnapshotBasic<part>',
  omittedChecks: [],
  property: logCompaction,
  servers: 3,
  takesSnapshots: true,
  minimum: { commits: ROUNDS * 6 },
  run: ({ cluster }) => snapshotRounds(cluster),
});

tests.add(RAFT, {
  name: 'raft/snapshots/snapshot-install',
  goName: 'TestSnapshotInstall<part>',
  omittedChecks: [],
  ...snapshotInstallTest({ title: 'install snapshots (disconnect)', interruption: 'disconnect' }),
});

interface SnapshotInstallOptions {
  title: string;
  interruption: Interruption;
  isUnreliable?: boolean;
}

/** A test in which one server after the other needs a snapshot of the leader. */
function snapshotInstallTest({ interruption, ...definition }: SnapshotInstallOptions): TestDefinition<RaftScenario> {
  const isCrash = interruption === 'crash';
  return {
    ...definition,
    property: snapshotTransfer,
    servers: 3,
    limits: ROUNDS_LIMITS,
    takesSnapshots: true,
    minimum: {
      commits: ROUNDS * 8,
      snapshotsInstalled: 10,
      ...(isCrash ? { crashes: ROUNDS } : { faults: { isolate: ROUNDS } }),
    },
    run: ({ cluster }) => snapshotRounds(cluster, interruption),
  };
}

tests.add(RAFT, {
  name: 'raft/snapshots/snapshot-install-unreliable',
  goName: 'TestSnapshotInstallUnreliable<part>',
  omittedChecks: [],
  ...snapshotInstallTest({
    title: 'install snapshots (disconnect+unreliable)',
    interruption: 'disconnect',
    isUnreliable: true,
  }),
});

tests.add(RAFT, {
  name: 'raft/snapshots/snapshot-install-crash',
  goName: 'TestSnapshotInstallCrash<part>',
  omittedChecks: [],
  ...snapshotInstallTest({ title: 'install snapshots (crash)', interruption: 'crash' }),
});

tests.add(RAFT, {
  name: 'raft/snapshots/snapshot-install-unreliable-crash',
  goName: 'TestSnapshotInstallUnCrash<part>',
  omittedChecks: [],
  ...snapshotInstallTest({ title: 'install snapshots (unreliable+crash)', interruption: 'crash', isUnreliable: true }),
});

const SNAPSHOT_ALL_CRASH_ROUNDS = 5;

tests.add(RAFT, {
  name: 'raft/snapshots/snapshot-all-crash',
  title: 'crash and restart all servers',
  goName: 'TestSnapshotAllCrash<part>',
  omittedChecks: [],
  property: leaderCompleteness,
  servers: 3,
  takesSnapshots: true,
  minimum: {
    commits: SNAPSHOT_ALL_CRASH_ROUNDS * (SNAPSHOT_INTERVAL / 2 + 2) + 1,
    crashes: 3 * SNAPSHOT_ALL_CRASH_ROUNDS,
  },
  async run({ cluster }) {
    await cluster.agree();
    for (let round = 0; round < SNAPSHOT_ALL_CRASH_ROUNDS; round++) {
      // These may be enough for a snapshot.
      const commands = cluster.random.int(SNAPSHOT_INTERVAL / 2, (3 * SNAPSHOT_INTERVAL) / 2 - 1);
      for (let i = 0; i < commands; i++) await cluster.agree();
      const before = await cluster.agree();
      expectSmallStates(cluster);

      cluster.crashAll();
      cluster.restartAll();
      const after = await cluster.agree();
      if (after <= before) {
        cluster.fail(leaderCompleteness, { kind: 'wrong-index', index: after, wanted: before + 1, orLater: true });
      }
    }
  },
});

tests.add(RAFT, {
  name: 'raft/snapshots/snapshot-init',
  title: 'snapshot initialization after crash: the snapshot survives two restarts',
  goName: 'TestSnapshotInit<part>',
  omittedChecks: [],
  property: leaderCompleteness,
  servers: 3,
  isUnreliable: true,
  takesSnapshots: true,
  minimum: { commits: SNAPSHOT_INTERVAL + 4, crashes: 6 },
  async run({ cluster }) {
    for (let i = 0; i < SNAPSHOT_INTERVAL + 2; i++) await cluster.agree();
    cluster.crashAll();
    cluster.restartAll();
    // With this one the servers persist what they have read from the snapshot's side of the disk.
    await cluster.agree();
    cluster.crashAll();
    cluster.restartAll();
    await cluster.agree();
  },
});
