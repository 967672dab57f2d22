import { progress } from '../../../testkit/contract/replicated.ts';
import { durableWrites, exactlyOnce, freshReads, wholeValues } from '../../../testkit/contract/services.ts';
import {
  APPENDS,
  anomalyIn,
  background,
  bringBackDeposed,
  cutOffLeader,
  ELECTION_MS,
  type KvClerk,
  type LinkQuality,
  ODD_TEXTS,
  perRound,
  requireMinimum,
  serviceInputs,
  serviceSwarm,
  TestList,
  withCauses,
  within,
} from '../../../testkit/verbs.ts';
import { KvCluster } from '../cluster.ts';
import { expectAppends, textsToAppend } from '../expect-appends.ts';
import { KVRAFT } from '../lab.ts';
import { KVRAFT_SEARCHES } from '../search.ts';
import { SERVICE_SITUATIONS } from '../situations.ts';
import { appendUnanswered, expectOddTexts, untilStored, writeOddTexts } from '../steps.ts';

/** Our own tests of the key/value service. */
export const tests = new TestList(KVRAFT, 'kvraft/service', { isExtra: true });

/** A server that would answer from memory needs a few milliseconds. */
const ANSWER_MS = 60;

const INDEX_REUSE_ROUNDS = 3;
const INDEX_REUSE_OTHERS = 5;

tests.add('index-reuse', 'a pending request does not succeed when a different entry commits at its log index', {
  property: durableWrites,
  minimum: {
    operations: INDEX_REUSE_ROUNDS * (INDEX_REUSE_OTHERS + 3),
    faults: { partition: 3 * INDEX_REUSE_ROUNDS, mute: INDEX_REUSE_ROUNDS },
  },
  async run({ cluster }) {
    const everywhere = cluster.clerk();
    for (let round = 0; round < INDEX_REUSE_ROUNDS; round++) {
      const late = cluster.clerk();
      await cluster.soon(late.put('k', `early ${round}`));
      const leader = await cluster.checkOneLeader();
      const others = cluster.others(leader);
      cluster.limit(late, [leader]);
      cluster.partition([leader], others);

      // The others fill the indices that the old leader is going to use.
      const inMajority = cluster.clerk(others);
      for (let i = 0; i < INDEX_REUSE_OTHERS; i++) await cluster.soon(inMajority.append('other', `x ${round} ${i} y`));

      const put = late.put('k', `late ${round}`);
      await untilStored(cluster, leader);
      await bringBackDeposed(cluster, leader);
      cluster.limit(late, cluster.servers);
      await cluster.soon(put);
      await cluster.expectValue(everywhere, 'k', `late ${round}`);
    }
  },
});

const DEPOSED_LEADER_ROUNDS = 2;

tests.add('deposed-leader', 'a request to a deposed leader completes, even if no other client writes', {
  property: progress,
  minimum: {
    operations: 2 * DEPOSED_LEADER_ROUNDS + 1,
    faults: { partition: 2 * DEPOSED_LEADER_ROUNDS, mute: DEPOSED_LEADER_ROUNDS },
  },
  async run({ cluster }) {
    const clerk = cluster.clerk();
    let value = 'x start y';
    await cluster.soon(clerk.put('k', value));
    for (let round = 0; round < DEPOSED_LEADER_ROUNDS; round++) {
      const { leader, others } = await cutOffLeader(cluster);
      cluster.limit(clerk, [leader]);
      const append = clerk.append('k', `x ${round} y`);
      await untilStored(cluster, leader);
      await cluster.sleep(2 * ELECTION_MS);
      await cluster.until(
        progress,
        async () => (await cluster.checkOneLeader()) !== leader,
        (since) => cluster.noLeader(others, since, [leader]),
      );

      // No other entry ever takes the index of the request. The new term alone must tell the old leader that it has
      // lost it.
      cluster.connectAll();
      cluster.limit(clerk, cluster.servers);
      await cluster.soon(append);
      value += `x ${round} y`;
      await cluster.expectValue(clerk, 'k', value);
    }
  },
});

const STALE_READ_ROUNDS = 4;

tests.add('stale-read', 'a leader that is partitioned right after a read does not serve stale reads', {
  property: freshReads,
  minimum: perRound(STALE_READ_ROUNDS, { operations: 4, faults: { partition: 2 } }),
  async run({ cluster }) {
    for (let round = 0; round < STALE_READ_ROUNDS; round++) {
      const reader = cluster.clerk();
      await cluster.soon(reader.put('k', `old ${round}`));
      await cluster.soon(reader.get('k'));
      const { leader, others } = await cutOffLeader(cluster);
      cluster.limit(reader, [leader]);
      await cluster.soon(cluster.clerk(others).put('k', `new ${round}`));

      // The election has just ended. If the old leader had a lease, it must be over by now.
      const read = reader.get('k');
      const early = await within(cluster.world, ANSWER_MS, read);
      if (early !== undefined && early !== `new ${round}`) {
        await cluster.blame(['k'], reader.wrongValue('k', early, `new ${round}`));
      }
      cluster.connectAll();
      cluster.limit(reader, cluster.servers);
      await cluster.soon(read);
      await cluster.expectValue(reader, 'k', `new ${round}`);
    }
  },
});

const LATE_CONFIRMATION_ROUNDS = 2;
/** Requests reach every server in this time. */
const ARRIVAL_MS = 20;

tests.add('late-confirmation', 'a deposed leader does not serve stale reads after delayed AppendEntries replies', {
  property: freshReads,
  hint: 'a get is answered without going through the log; a lease counts from when an acknowledgment arrived, not from when the entry was sent',
  minimum: perRound(LATE_CONFIRMATION_ROUNDS, { operations: 4, faults: { partition: 2, 'link-quality': 2 } }),
  async run({ cluster }) {
    /** The others have a new leader by then, and a write of its own. */
    const LATE_MS = 3_000;
    const { world } = cluster;
    const clerk = cluster.clerk();
    for (let round = 0; round < LATE_CONFIRMATION_ROUNDS; round++) {
      await cluster.soon(clerk.put('k', `old ${round}`));
      const leader = await cluster.checkOneLeader();
      const others = cluster.others(leader);

      // The others have the entry at once, and the leader hears of it when they have had another leader for long.
      cluster.changeLinks({ latencyMs: [LATE_MS, LATE_MS] }, others, [leader]);
      const [writer, reader] = [cluster.clerk([leader]), cluster.clerk([leader])];
      const write = writer.put('other', `${round}`);
      await untilStored(cluster, leader);
      await cluster.sleep(ARRIVAL_MS);
      const lateMs = world.nowMs + LATE_MS;
      cluster.partition([leader], others);
      cluster.changeLinks({ latencyMs: undefined }, others, [leader]);
      cluster.limit(clerk, others);
      await cluster.soon(clerk.put('k', `new ${round}`));
      await cluster.sleep(Math.max(0, lateMs - world.nowMs));

      const read = reader.get('k');
      const early = await within(world, ANSWER_MS, read);
      if (early !== undefined && early !== `new ${round}`) {
        await cluster.blame(['k'], reader.wrongValue('k', early, `new ${round}`));
      }
      cluster.connectAll();
      for (const each of [clerk, writer, reader]) cluster.limit(each, cluster.servers);
      await cluster.soon(Promise.all([write, read]));
    }
  },
});

const CRASH_AFTER_REPLY_ROUNDS = 4;
const CRASH_WITHIN_MS = 10_000;

tests.add('crash-after-reply', 'a write survives a leader crash right after the reply', {
  property: durableWrites,
  minimum: { operations: 2 * CRASH_AFTER_REPLY_ROUNDS + 1, faults: { 'crash-point': CRASH_AFTER_REPLY_ROUNDS } },
  async run({ cluster }) {
    const clerk = cluster.clerk();
    let value = 'x start y';
    let crashes = 0;
    await cluster.soon(clerk.put('k', value));
    for (let round = 0; round < CRASH_AFTER_REPLY_ROUNDS; round++) {
      const leader = await cluster.checkOneLeader();
      cluster.crashAfter(leader, 'reply', { withinMs: CRASH_WITHIN_MS });
      await cluster.soon(clerk.append('k', `x ${round} y`));
      value += `x ${round} y`;
      if (!leader.isAlive) crashes++;
      // Another server has answered. This one must not crash in the next round, beside that round's leader.
      else await cluster.sleep(CRASH_WITHIN_MS);
      await cluster.expectValue(clerk, 'k', value);
      cluster.restart(leader);
    }
    requireMinimum([{ what: 'crashes right after a reply', least: 1, count: crashes }]);
  },
});

const NEW_LEADER_ROUNDS = 3;
/** The entry reaches the followers in this time, and they do not miss their leader yet. */
const REPLICATION_MS = 150;

tests.add(
  'retry-at-new-leader',
  'a request that the old leader replicated runs once, even if retried at the new leader',
  {
    property: exactlyOnce,
    minimum: {
      operations: 2 * NEW_LEADER_ROUNDS + 1,
      faults: { cut: 2 * NEW_LEADER_ROUNDS, crash: NEW_LEADER_ROUNDS },
    },
    async run({ cluster }) {
      const clerk = cluster.clerk();
      let value = 'x start y';
      await cluster.soon(clerk.put('k', value));
      for (let round = 0; round < NEW_LEADER_ROUNDS; round++) {
        const leader = await cluster.checkOneLeader();
        const followers = cluster.others(leader);

        // The followers get the entry, and their answers are lost: no server knows that the entry could be committed.
        const letAnswer = cluster.cut({ from: followers, to: leader }).stop;
        const append = clerk.append('k', `x ${round} y`);
        await cluster.sleep(REPLICATION_MS);
        cluster.crash(leader);
        letAnswer();

        // The clerk's retry puts the append into the log a second time, and then both entries are committed.
        await cluster.soon(append);
        value += `x ${round} y`;
        await cluster.expectValue(clerk, 'k', value);
        cluster.restart(leader);
      }
    },
  },
);

const LATE_RETRY_OTHERS = 12;
const PAUSE_MS = 1_500;

tests.add('late-retry', 'a retry is still detected as a duplicate after many other clients have written', {
  property: exactlyOnce,
  hint: 'a client’s entry in the duplicate table expires or is evicted while that client still retries',
  minimum: { operations: LATE_RETRY_OTHERS + 4, faults: { cut: 2, mute: 1 } },
  async run({ cluster }) {
    const retryAt = await appendUnanswered(cluster);
    for (let client = 0; client < LATE_RETRY_OTHERS; client++) {
      await cluster.soon(cluster.clerk().append('other', `x ${client} y`));
      await cluster.sleep(PAUSE_MS);
    }
    await retryAt(cluster.servers);
  },
});

const DUPLICATED_CLIENTS = 3;
const DUPLICATED_APPENDS = 20;

tests.add('duplicated-requests', 'duplicated client requests take effect once', {
  property: exactlyOnce,
  minimum: { operations: DUPLICATED_CLIENTS * DUPLICATED_APPENDS + 1, faults: { 'link-quality': DUPLICATED_CLIENTS } },
  async run({ cluster }) {
    const appends = textsToAppend(DUPLICATED_CLIENTS, DUPLICATED_APPENDS);
    // A copy may be there before the request is answered, or when the client is at its next one.
    await cluster.soon(appendAll(cluster, appends, { duplicateProbability: 0.5, duplicateDelayMs: [0, 100] }));
    expectAppends(cluster, { key: 'k', value: await cluster.soon(cluster.clerk().get('k')) }, appends);
  },
});

/** New clerks append their texts to the key `k`, over links that are changed in this way. */
function appendAll(cluster: KvCluster, appends: string[][], change: LinkQuality['change']): Promise<unknown> {
  const clients = appends.map(async (texts) => {
    const clerk = cluster.clerk();
    cluster.changeLinks(change, clerk.node);
    for (const text of texts) await clerk.append('k', text);
  });
  return Promise.all(clients);
}

const LATE_COPIES_ROUNDS = 10;

tests.add('late-copies', 'delayed duplicates of puts and appends do not undo later writes', {
  property: exactlyOnce,
  minimum: { operations: 6 * LATE_COPIES_ROUNDS, faults: { 'link-quality': 2 } },
  async run({ cluster }) {
    const LATE_MS = [300, 2_500] as const;
    const [putter, appender, other] = [cluster.clerk(), cluster.clerk(), cluster.clerk()];
    for (const clerk of [putter, appender]) {
      cluster.changeLinks({ duplicateProbability: 1, duplicateDelayMs: LATE_MS }, [clerk.node]);
    }
    for (let round = 0; round < LATE_COPIES_ROUNDS; round++) {
      await cluster.soon(putter.put(`put ${round}`, `x ${round} early y`));
      await cluster.soon(appender.append(`append ${round}`, `x ${round} early y`));
      await cluster.soon(other.put(`put ${round}`, `x ${round} late y`));
      await cluster.expectValue(other, `put ${round}`, `x ${round} late y`);
    }
    await cluster.sleep(LATE_MS[1]);
    for (let round = 0; round < LATE_COPIES_ROUNDS; round++) {
      const value = await cluster.soon(other.get(`put ${round}`));
      if (value === `x ${round} early y`) {
        const operations = cluster.history.operations().filter(({ input }) => input.key === `put ${round}`);
        cluster.fail(exactlyOnce, anomalyIn(operations, 'overwritten'));
      }
      await cluster.expectValue(other, `put ${round}`, `x ${round} late y`);
      await cluster.expectValue(other, `append ${round}`, `x ${round} early y`);
    }
  },
});

const HELD_BACK_CLIENTS = 4;
const HELD_BACK_APPENDS = 6;

tests.add('held-back-requests', 'a client request that arrives after its retry and later requests takes effect once', {
  property: exactlyOnce,
  minimum: {
    operations: HELD_BACK_CLIENTS * HELD_BACK_APPENDS + 1,
    faults: { 'link-quality': HELD_BACK_CLIENTS, crash: 2 },
  },
  async run({ cluster }) {
    const appends = textsToAppend(HELD_BACK_CLIENTS, HELD_BACK_APPENDS);
    const allDone = background(appendAll(cluster, appends, { holdProbability: 0.5, holdDelayMs: [600, 3_000] }));
    for (let crash = 0; crash < 2; crash++) {
      await cluster.sleep(1_500);
      const leader = await cluster.checkOneLeader();
      cluster.crash(leader);
      await cluster.sleep(500);
      cluster.restart(leader);
    }
    await cluster.soon(allDone, 60_000);
    // The requests that clerks gave up arrive now.
    await cluster.sleep(3_000);
    expectAppends(cluster, { key: 'k', value: await cluster.soon(cluster.clerk().get('k')) }, appends);
  },
});

tests.add('odd-texts', 'any string works as a key or value: empty, __proto__, multi-line', {
  property: wholeValues,
  faults: ['all servers restarted'],
  minimum: { operations: 4 * ODD_TEXTS.length, faults: { restart: 3 } },
  shortRuns: serviceInputs({ group: KvCluster, operations: APPENDS, takesSnapshots: false }),
  async run({ cluster }) {
    const clerk = cluster.clerk();
    await writeOddTexts(cluster, clerk);
    await expectOddTexts(cluster, clerk);
    cluster.restartAll();
    await expectOddTexts(cluster, clerk);
  },
});

const SAME_TEXTS_ROUNDS = 3;
const REPEATED = 'a duplicate is recognized by what it writes, not by client id and request number';
const EMPTY = 'an empty string is taken for a missing value';

tests.add('same-texts', 'two writes of the same string, even an empty one, are not mistaken for duplicates', {
  property: wholeValues,
  minimum: { operations: SAME_TEXTS_ROUNDS * 10 },
  async run({ cluster }) {
    const [one, other] = [cluster.clerk(), cluster.clerk()];
    for (let round = 0; round < SAME_TEXTS_ROUNDS; round++) {
      const key = `k${round}`;
      for (let i = 0; i < 3; i++) await cluster.soon(one.append(key, 'x'));
      await expectText(cluster, one, { key, text: 'xxx', causes: REPEATED });
      await cluster.soon(one.put(key, 'a'));
      await cluster.soon(other.put(key, 'b'));
      await cluster.soon(one.put(key, 'a'));
      await expectText(cluster, other, { key, text: 'a', causes: REPEATED });
      await cluster.soon(one.put(key, ''));
      await expectText(cluster, other, { key, text: '', causes: EMPTY });
    }
    // The final phase needs a value to read back: a server that has nothing would return empty ones, too.
    await cluster.soon(one.append('k0', 'x'));
  },
});

/** Nothing fails in this test, so a text that is missing has not been lost. `causes` are the usual ones of another text. */
async function expectText(
  cluster: KvCluster,
  clerk: KvClerk,
  { key, text, causes }: Record<'key' | 'text' | 'causes', string>,
): Promise<void> {
  const value = await cluster.soon(clerk.get(key));
  if (value === text) return;
  const seen = clerk.wrongValue(key, value, text);
  withCauses(new Map([[wholeValues, causes]]), () => cluster.fail(wholeValues, seen));
}

tests.add(
  'swarm',
  'small workloads with a fault at every point, and random faults',
  serviceSwarm({
    group: KvCluster,
    operations: APPENDS,
    search: KVRAFT_SEARCHES[0],
    takesSnapshots: false,
    situations: SERVICE_SITUATIONS,
  }),
);
