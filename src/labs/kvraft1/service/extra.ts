import { knownOutcome, maybeAfterRetry } from '../../../testkit/contract/kvsrv.ts';
import { durableWrites, freshReads, linearizability } from '../../../testkit/contract/services.ts';
import {
  background,
  cutOffLeader,
  lastCall,
  perRound,
  requireMinimum,
  serviceSwarm,
  TestList,
  VERSIONS,
  within,
} from '../../../testkit/verbs.ts';
import { Kvraft1Cluster } from '../cluster.ts';
import { KVRAFT1 } from '../lab.ts';
import { KVRAFT1_SEARCHES } from '../search.ts';
import { SERVICE_SITUATIONS } from '../situations.ts';

/** Our own tests of the key/value service. */
export const tests = new TestList(KVRAFT1, 'kvraft1/service', { isExtra: true });

const STALE_READ_ROUNDS = 4;
/** A server that would answer from memory needs a few milliseconds. */
const ANSWER_MS = 60;

tests.add('stale-read', 'a leader that is partitioned right after a read does not serve stale reads', {
  property: freshReads,
  minimum: perRound(STALE_READ_ROUNDS, { operations: 4, faults: { partition: 2 } }),
  async run({ cluster }) {
    for (let round = 0; round < STALE_READ_ROUNDS; round++) {
      const reader = cluster.clerk();
      await cluster.write(reader, 'k', `old ${round}`);
      const { leader, others } = await cutOffLeader(cluster);
      cluster.limit(reader, [leader]);
      await cluster.write(cluster.clerk(others), 'k', `new ${round}`);

      // The election has just ended. If the old leader had a lease, it must be over by now.
      const read = reader.get('k');
      await within(cluster.world, ANSWER_MS, read);
      cluster.connectAll();
      cluster.limit(reader, cluster.servers);
      await cluster.soon(read);
      cluster.expectLinearizable();
    }
  },
});

const NEW_LEADER_ROUNDS = 3;
/** The entry reaches the followers in this time, and they do not miss their leader yet. */
const REPLICATION_MS = 150;

tests.add('retry-at-new-leader', 'a put replicated just before its leader crashes returns ErrMaybe on retry', {
  property: maybeAfterRetry,
  minimum: perRound(NEW_LEADER_ROUNDS, { operations: 3, faults: { cut: 2, crash: 1 } }),
  async run({ cluster }) {
    const clerk = cluster.clerk();
    await cluster.write(clerk, 'k', 'start');
    for (let round = 0; round < NEW_LEADER_ROUNDS; round++) {
      const { version } = await cluster.soon(clerk.get('k'));
      const leader = await cluster.checkOneLeader();
      const followers = cluster.others(leader);

      // The followers get the entry, and their answers are lost: no server knows that the entry could be committed.
      const letAnswer = cluster.cut({ from: followers, to: leader }).stop;
      const put = clerk.put('k', `round ${round}`, version);
      await cluster.sleep(REPLICATION_MS);
      cluster.crash(leader);
      letAnswer();

      // The retry puts a second entry into the log. The first one takes effect, the second one finds its version.
      await cluster.soon(put);
      await cluster.soon(clerk.get('k'));
      cluster.restart(leader);
    }
  },
});

const CRASH_AFTER_REPLY_ROUNDS = 4;
const CRASH_WITHIN_MS = 10_000;

tests.add('crash-after-reply', 'a write survives a leader crash right after the reply', {
  property: durableWrites,
  minimum: perRound(CRASH_AFTER_REPLY_ROUNDS, { operations: 3, faults: { 'crash-point': 1 } }),
  async run({ cluster }) {
    const clerk = cluster.clerk();
    let crashes = 0;
    await cluster.write(clerk, 'k', 'start');
    for (let round = 0; round < CRASH_AFTER_REPLY_ROUNDS; round++) {
      const leader = await cluster.checkOneLeader();
      cluster.crashAfter(leader, 'reply', { withinMs: CRASH_WITHIN_MS });
      await cluster.write(clerk, 'k', `round ${round}`);
      if (!leader.isAlive) crashes++;
      // Another server has answered. This one must not crash in the next round, beside that round's leader.
      else await cluster.sleep(CRASH_WITHIN_MS);
      await cluster.soon(clerk.get('k'));
      cluster.restart(leader);
    }
    requireMinimum([{ what: 'crashes right after a reply', least: 1, count: crashes }]);
  },
});

const DOWN_MS = 8_000;

tests.add('nobody-answers', 'a put waits while all servers are down, and completes when they are back', {
  property: knownOutcome,
  minimum: { operations: 4, faults: { crash: 3, restart: 3 } },
  async run({ cluster }) {
    const clerk = cluster.clerk();
    const version = await cluster.write(clerk, 'k', 'before');
    cluster.crashAll();
    const put = background(clerk.put('k', 'after', version));
    const early = await within(cluster.world, DOWN_MS, put);
    if (early !== undefined) {
      cluster.failOrWarn(early === 'ErrMaybe' ? knownOutcome : linearizability, {
        kind: 'returned-while-down',
        ...lastCall(cluster, clerk),
        down: cluster.servers.map(({ spec }) => spec.name),
      });
    }
    cluster.restartAll();
    await cluster.soon(put);
    await cluster.soon(clerk.get('k'));
  },
});

tests.add(
  'swarm',
  'small workloads with a fault at every point, and random faults',
  serviceSwarm({
    group: Kvraft1Cluster,
    operations: VERSIONS,
    search: KVRAFT1_SEARCHES[0],
    takesSnapshots: false,
    situations: SERVICE_SITUATIONS,
    alsoAbout: [knownOutcome],
  }),
);
