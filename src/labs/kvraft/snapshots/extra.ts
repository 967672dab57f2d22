import { progress } from '../../../testkit/contract/replicated.ts';
import { durableWrites, exactlyOnce, wholeValues } from '../../../testkit/contract/services.ts';
import {
  APPENDS,
  cutOffLeader,
  ELECTION_MS,
  ODD_TEXTS,
  serviceInputs,
  serviceSwarm,
  TestList,
} from '../../../testkit/verbs.ts';
import { KvCluster } from '../cluster.ts';
import { genericTest } from '../generic-test.ts';
import { KVRAFT } from '../lab.ts';
import { KVRAFT_SEARCHES } from '../search.ts';
import { appendUnanswered, expectOddTexts, fillLog, untilStored, writeOddTexts } from '../steps.ts';

/** Our own tests of the key/value service with snapshots. */
export const tests = new TestList(KVRAFT, 'kvraft/snapshots', { isExtra: true, maxRaftState: 1000 });

const KEYS = 5;

tests.add('restart-after-trim', 'data trimmed from every log survives a restart', {
  property: durableWrites,
  minimum: { operations: 3 * KEYS, faults: { restart: 6 } },
  async run({ cluster }) {
    const clerk = cluster.clerk();
    const keys = Array.from({ length: KEYS }, (_, i) => `key ${i}`);
    for (const key of keys) await cluster.soon(clerk.put(key, `x ${key} y`));
    await fillLog(cluster, clerk);

    // The servers restart from snapshots that they took, and then again with nothing done since.
    for (let restart = 0; restart < 2; restart++) {
      cluster.restartAll();
      for (const key of keys) await cluster.expectValue(clerk, key, `x ${key} y`);
    }
  },
});

tests.add('retry-after-restore', 'servers restarted from snapshots still detect a duplicate request', {
  property: exactlyOnce,
  minimum: { operations: 49, faults: { cut: 2, restart: 3 } },
  async run({ cluster }) {
    const retryAt = await appendUnanswered(cluster);
    await fillLog(cluster, cluster.clerk());

    cluster.crashAll();
    cluster.restartAll();
    await cluster.checkOneLeader();
    await retryAt(cluster.servers);
  },
});

tests.add('retry-after-install', 'a new leader detects a duplicate request known only from an installed snapshot', {
  property: exactlyOnce,
  minimum: { operations: 49, faults: { cut: 2, partition: 2, mute: 3 } },
  async run({ cluster }) {
    const leader = await cluster.checkOneLeader();
    const late = cluster.others(leader)[0] ?? leader;
    const others = cluster.others(late);
    cluster.partition([late], others);
    const retryAt = await appendUnanswered(cluster, others);
    await fillLog(cluster, cluster.clerk(others));

    // Only the server that was cut off can call others from now on, so only it can be elected. First it needs all that
    // they have.
    cluster.connectAll();
    await cluster.untilSnapshot(progress, late);
    await cluster.sleep(ELECTION_MS);
    cluster.mute(...others);
    await cluster.until(
      progress,
      async () => (await cluster.checkOneLeader()) === late,
      (since) => cluster.noLeader([late], since, others),
    );
    await retryAt([late]);
  },
});

tests.add(
  'request-overtaken-by-snapshot',
  'a deposed leader’s pending request runs once when a snapshot replaces its log entry',
  {
    property: exactlyOnce,
    minimum: { operations: 48, faults: { partition: 2, mute: 1 } },
    async run({ cluster }) {
      const clerk = cluster.clerk();
      await cluster.soon(clerk.put('k', 'x start y'));
      const { leader, others } = await cutOffLeader(cluster);
      cluster.limit(clerk, [leader]);
      const append = clerk.append('k', 'x once y');
      await untilStored(cluster, leader);
      await fillLog(cluster, cluster.clerk(others));

      // The old leader never sees what was committed at the index of its own entry.
      cluster.connectAll();
      await cluster.untilSnapshot(progress, leader);
      cluster.limit(clerk, cluster.servers);
      await cluster.soon(append);
      await cluster.expectValue(clerk, 'k', 'x start yx once y');
    },
  },
);

tests.add('restarts-under-load', 'unreliable net, servers restart under load, snapshots, many clients', {
  holdRuns: 1,
  ...genericTest({ isUnreliable: true, restartsUnderLoad: true, keepsClerks: true, maxRaftState: 1000 }),
});

tests.add('odd-texts-in-snapshots', 'any string survives a snapshot, as a key and as a value', {
  property: wholeValues,
  faults: ['all servers restarted from their snapshots'],
  minimum: { operations: 3 * ODD_TEXTS.length, faults: { restart: 3 } },
  shortRuns: serviceInputs({ group: KvCluster, operations: APPENDS, takesSnapshots: true }),
  async run({ cluster }) {
    const clerk = cluster.clerk();
    await writeOddTexts(cluster, clerk);
    await fillLog(cluster, clerk);
    cluster.restartAll();
    await expectOddTexts(cluster, clerk);
  },
});

tests.add(
  'swarm',
  'small workloads with a fault at every point, and random faults',
  serviceSwarm({ group: KvCluster, operations: APPENDS, search: KVRAFT_SEARCHES[1], takesSnapshots: true }),
);
