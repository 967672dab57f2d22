import { key2shard } from '../../sdk/shardkv.ts';
import { durableWrites, exactlyOnce, freshReads, linearizability } from '../../testkit/contract/services.ts';
import { background, deafen, type LinkQuality, perRound, TestList, within } from '../../testkit/verbs.ts';
import { appendToOwnKey, ClientLoad } from './client-load.ts';
import { GIDS, type Gid } from './cluster.ts';
import { shardProgress } from './contract.ts';
import { KEYS, KnownKeys, putKeys } from './known-keys.ts';
import { SHARDKV } from './lab.ts';

/** Our own tests of requests and messages that cross the handover of a shard. */
export const tests = new TestList(SHARDKV, 'shardkv', { isExtra: true });

tests.add('config-burst', 'configurations that change faster than groups poll are all processed, in order', {
  property: shardProgress,
  hint: 'a group skips a configuration, or adopts the next one before all shards of the previous one have arrived; it deletes a shard before the new owner has it',
  maxRaftState: 1000,
  minimum: { operations: 7 * KEYS, faults: { crash: 3, restart: 3 } },
  async run({ cluster }) {
    await cluster.join(100);
    const known = await putKeys(cluster);

    await cluster.join(101);
    await cluster.leave(100);
    await cluster.join(102);
    await cluster.leave(101);
    await known.checkAndAppend();

    await cluster.join(100);
    await cluster.leave(102);
    await cluster.join(101, 102);
    await cluster.leave(100);
    await known.checkAndAppend();

    // Shards that pass through the group that is down wait for it, while the others go on one by one.
    cluster.group(100).crashAll();
    await cluster.join(100);
    await cluster.sleep(300);
    await cluster.leave(101, 102);
    await cluster.sleep(300);
    await cluster.join(101);
    await cluster.leave(100);
    await cluster.sleep(1_000);
    cluster.group(100).restartAll();
    await known.checkAndAppend();
  },
});

const CHANGES = 14;

tests.add('writes-during-handover', 'reads and writes are linearizable while their shard is migrating', {
  isLong: true,
  property: linearizability,
  maxRaftState: 1000,
  minimum: { operations: 200, faults: { 'link-quality': 6 } },
  async run({ cluster }) {
    const CLIENTS = 10;
    cluster.slowHandovers();
    await cluster.join(100);
    // A client that reads what others write may not have heard yet that the shard has gone.
    const load = new ClientLoad(cluster, { clients: CLIENTS, pauseMs: 10 }, (clerk, client, n) =>
      n % 2 === 0 ? clerk.append(String(client), `x ${client} ${n} y`) : clerk.get(String((client + 1) % CLIENTS)),
    );
    const present = new Set<Gid>([100]);
    for (let change = 0; change < CHANGES; change++) {
      await cluster.sleep(cluster.random.int(150, 300));
      const gid = cluster.random.pick(GIDS);
      if (!present.has(gid)) {
        await cluster.join(gid);
        present.add(gid);
      } else if (present.size > 1) {
        await cluster.leave(gid);
        present.delete(gid);
      }
    }
    await load.stop();
    await cluster.readAll();
  },
});

const OLD_OWNER_ROUNDS = 4;
const KEY = '5';
/** Groups take a configuration in this time. Until then the old owner is right to serve the shard. */
const CONFIG_MS = 250;
/** A shard comes in this time. A group that gives up its calls sooner than they are answered has to wait for quick links. */
const ARRIVAL_MS = 2_500;

tests.add('old-owner', 'a client with an old configuration gets no stale reads from a shard’s previous owner', {
  property: freshReads,
  hint: 'the old owner still answers gets after it has applied the configuration that gives the shard away',
  groups: 2,
  minimum: { operations: 4 * OLD_OWNER_ROUNDS + 1, faults: { 'link-quality': 2 * OLD_OWNER_ROUNDS } },
  async run({ cluster }) {
    /** The old owner hears from the new one this late, whether the shard is pushed or pulled. */
    const LATE_MS = [450, 450] as const;
    const { world } = cluster;
    await cluster.join(100, 101);
    const [writer, reader] = [cluster.clerk(), cluster.clerk()];
    await cluster.move(key2shard(KEY), 100);
    await cluster.soon(writer.put(KEY, 'first'));

    for (let round = 0; round < OLD_OWNER_ROUNDS; round++) {
      const [from, to]: [Gid, Gid] = round % 2 === 0 ? [100, 101] : [101, 100];
      const [giver, taker] = [cluster.group(from).servers, cluster.group(to).servers];
      // The reader learns where the shard is, and hears of nothing else until it reads again.
      await cluster.soon(reader.get(KEY));
      cluster.changeLinks({ latencyMs: LATE_MS }, taker, giver);
      await cluster.move(key2shard(KEY), to);
      await cluster.sleep(CONFIG_MS);
      const write = writer.put(KEY, `round ${round}`);
      await within(world, ARRIVAL_MS, write);
      const read = reader.get(KEY);
      await within(world, ARRIVAL_MS, read);
      cluster.changeLinks({ latencyMs: undefined }, taker, giver);
      await cluster.soon(Promise.all([write, read]));
      // This get shows that the write was not lost.
      await cluster.soon(writer.get(KEY));
    }
  },
});

const CROSSING_MOVES_ROUNDS = 4;

tests.add('crossing-moves', 'two groups that exchange shards do not deadlock', {
  property: shardProgress,
  hint: 'two groups wait for each other, because neither answers while it waits for a shard',
  groups: 2,
  minimum: { operations: (2 * CROSSING_MOVES_ROUNDS + 1) * KEYS, faults: { 'link-quality': 2 } },
  async run({ cluster }) {
    await cluster.join(100, 101);
    const known = await putKeys(cluster);
    cluster.slowHandovers();

    // Shards cross in both directions, faster than any of them arrives; in every other round they go back.
    const there = [...(await cluster.shardsOf(100))];
    const back = [...(await cluster.shardsOf(101))];
    for (let round = 0; round < CROSSING_MOVES_ROUNDS; round++) {
      const [first, second] = round % 2 === 0 ? ([101, 100] as const) : ([100, 101] as const);
      for (const [i, shard] of there.entries()) {
        await cluster.move(shard, first);
        await cluster.move(back[i]!, second);
      }
      await known.checkAndAppend();
    }
  },
});

const CROSSING_HANDOVERS_ROUNDS = 4;
/** A group takes a configuration in this time, and hands over a shard where it can. */
const HANDOVER_MS = 400;

tests.add('crossing-handovers', 'two groups that exchange shards recover from lost replies', {
  property: shardProgress,
  hint: 'two groups wait for each other, because neither answers while it waits for a shard; a lost request is not retried; a duplicate is not acknowledged again',
  groups: 2,
  minimum: { operations: (2 * CROSSING_HANDOVERS_ROUNDS + 1) * KEYS, faults: { cut: 2 * CROSSING_HANDOVERS_ROUNDS } },
  async run({ cluster }) {
    await cluster.join(100, 101);
    const known = await putKeys(cluster);
    const [first, second] = [[...(await cluster.shardsOf(100))], [...(await cluster.shardsOf(101))]];

    for (let round = 0; round < CROSSING_HANDOVERS_ROUNDS; round++) {
      const [giver, taker] = round % 2 === 0 ? ([100, 101] as const) : ([101, 100] as const);
      const [given, returned] = round % 2 === 0 ? [first[round]!, second[round]!] : [second[round]!, first[round]!];
      // A group that pushes shards does not hear that one has arrived; one that pulls them asks in vain. Each direction
      // is lost in half of the rounds.
      const [from, to] = round < CROSSING_HANDOVERS_ROUNDS / 2 ? [taker, giver] : [giver, taker];
      const letHear = cluster.cut({ from: cluster.group(from).servers, to: cluster.group(to).servers }).stop;
      await cluster.move(given, taker);
      await cluster.sleep(HANDOVER_MS);
      await cluster.move(returned, giver);
      await cluster.sleep(HANDOVER_MS);
      letHear();
      await known.checkAndAppend();
    }
  },
});

const AWAY_AGAIN_ROUNDS = 2;

tests.add('away-again', 'a shard is not deleted by a late acknowledgment of its earlier migration', {
  property: shardProgress,
  hint: 'a late acknowledgment of one migration deletes the data of a later one, because its configuration number is not checked',
  minimum: perRound(AWAY_AGAIN_ROUNDS, { operations: 2, faults: { cut: 4, crash: 3, restart: 3 } }),
  async run({ cluster }) {
    /** A group takes a configuration in this time, and hands over a shard where it can. */
    const HANDOVER_MS = 700;
    await cluster.join(...GIDS);
    const known = new KnownKeys(cluster, 1);
    const shard = key2shard(known.keys[0]!);
    const [first, second, third] = [cluster.group(100), cluster.group(101), cluster.group(102)];

    for (let round = 0; round < AWAY_AGAIN_ROUNDS; round++) {
      await cluster.move(shard, 100);
      await known.put(5);

      // The second group takes the shard in, and the first one does not hear of it.
      const disturbed = cluster.disturbPassage(
        (from, to) => from === first && to === second,
        () => cluster.cut({ from: second.servers, to: first.servers }).stop,
      );
      await cluster.move(shard, 101);
      const letHear = await disturbed;
      await cluster.sleep(HANDOVER_MS);

      // The shard comes back, and the first group cannot ask about the first departure.
      const letAsk = cluster.cut({ from: first.servers, to: second.servers }).stop;
      letHear();
      await cluster.move(shard, 100);
      await cluster.sleep(HANDOVER_MS);

      // Now it leaves for a group that is down. Only the first group has the data when the old confirmation comes.
      third.crashAll();
      await cluster.move(shard, 102);
      await cluster.sleep(HANDOVER_MS);
      letAsk();
      await cluster.sleep(HANDOVER_MS);
      third.restartAll();
      await known.check();
    }
  },
});

const LATE_COPIES_ROUNDS = 5;

tests.add('late-copies', 'late duplicates of shard transfers and client requests do not overwrite newer data', {
  property: durableWrites,
  hint: 'a late duplicate of a migration overwrites a shard that has already been installed and written to',
  maxRaftState: 1000,
  groups: 2,
  minimum: { operations: (2 * LATE_COPIES_ROUNDS + 2) * KEYS, faults: { 'link-quality': 2 } },
  async run({ cluster }) {
    const LATE_MS = [20, 2_000] as const;
    await cluster.join(100);
    const known = new KnownKeys(cluster);
    const { servers } = cluster;
    for (const from of [servers, [known.client]]) {
      cluster.changeLinks({ duplicateProbability: 1, duplicateDelayMs: LATE_MS }, from, servers);
    }
    await known.put(5);

    // All shards go back and forth. A copy finds its shard written to, gone, or back again.
    for (let round = 0; round < LATE_COPIES_ROUNDS; round++) {
      const [from, to]: [Gid, Gid] = round % 2 === 0 ? [100, 101] : [101, 100];
      await cluster.join(to);
      await cluster.leave(from);
      await known.checkAndAppend();
    }
    await cluster.sleep(LATE_MS[1]);
    await known.check();
  },
});

const OUTDATED_COPY_LATE_MS = 4_000;

/** Two ways for a shard to arrive late, besides in time: a group may push it, or reply with it. */
const LATE: readonly LinkQuality['change'][] = [
  { duplicateProbability: 1, duplicateDelayMs: [OUTDATED_COPY_LATE_MS, OUTDATED_COPY_LATE_MS] },
  { latencyMs: [OUTDATED_COPY_LATE_MS, OUTDATED_COPY_LATE_MS] },
];
const IN_TIME: LinkQuality['change'] = { duplicateProbability: 0, latencyMs: undefined };

tests.add('outdated-copy', 'a group waiting for a shard rejects that shard’s data from an earlier migration', {
  property: durableWrites,
  hint: 'a group installs a copy of a shard from an earlier configuration, which lacks the writes since',
  groups: 2,
  minimum: { operations: 5 * LATE.length, faults: { 'link-quality': 2 * LATE.length, cut: 2 * LATE.length } },
  async run({ cluster }) {
    const { world } = cluster;
    await cluster.join(100, 101);
    const known = new KnownKeys(cluster, 1);
    const shard = key2shard(known.keys[0]!);
    const [giver, taker] = [cluster.group(100).servers, cluster.group(101).servers];

    for (const late of LATE) {
      await cluster.move(shard, 100);
      await known.put(5);
      cluster.changeLinks(late, giver, taker);
      const lateMs = world.nowMs + OUTDATED_COPY_LATE_MS;
      await cluster.move(shard, 101);
      await cluster.sleep(HANDOVER_MS);
      cluster.changeLinks(IN_TIME, giver, taker);
      await known.checkAndAppend();
      await cluster.move(shard, 100);
      await known.checkAndAppend();

      // The taker waits for the shard once more when the copy arrives.
      await cluster.sleep(Math.max(0, lateMs - HANDOVER_MS - world.nowMs));
      const letThrough = cluster.cut({ from: giver, to: taker }).stop;
      await cluster.move(shard, 101);
      await cluster.sleep(3 * HANDOVER_MS);
      letThrough();
      await known.check();
    }
  },
});

const REFUSED_AT_APPLY_ROUNDS = 2;

tests.add('refused-at-apply', 'an append rejected with ErrWrongGroup takes effect if retried after the shard returns', {
  property: durableWrites,
  hint: 'an operation that was rejected with ErrWrongGroup is recorded in the duplicate table, so its retry is skipped',
  groups: 2,
  minimum: perRound(REFUSED_AT_APPLY_ROUNDS, { operations: 10, faults: { crash: 3, restart: 3 } }),
  async run({ cluster }) {
    const CLIENTS = 5;
    await cluster.join(100);
    await cluster.join(101);
    const shards = Array.from({ length: CLIENTS }, (_, client) => key2shard(String(client)));
    for (const shard of shards) await cluster.move(shard, 100);

    for (let round = 0; round < REFUSED_AT_APPLY_ROUNDS; round++) {
      await cluster.migrate();
      cluster.group(101).crashAll();
      // Clients go on until their shard has gone. Appends that were too late are tried again until the shard is back.
      const load = new ClientLoad(cluster, { clients: CLIENTS, pauseMs: 3 }, (clerk, client, n) =>
        appendToOwnKey(clerk, client, 1_000 * round + n),
      );
      await load.untilBusy();
      for (const shard of shards) await cluster.move(shard, 101);
      await cluster.sleep(1_000);
      cluster.group(101).restartAll();
      for (const shard of shards) await cluster.move(shard, 100);
      await load.stop();
    }
    await cluster.readAll();
  },
});

tests.add('retry-at-new-owner', 'a shard’s new owner does not reapply an append whose reply was lost', {
  property: exactlyOnce,
  hint: 'the duplicate table does not migrate with the shard; the clerk takes a new request number when it retries at another group',
  maxRaftState: 100,
  groups: 2,
  minimum: { operations: 2 * KEYS + 10, faults: { cut: 2, crash: 6 } },
  async run({ cluster }) {
    await cluster.join(100, 101);
    const known = await putKeys(cluster);
    const moving = await cluster.shardsOf(100);
    const keys = known.in(moving);

    // The old owner applies the appends, but its replies do not get through: the clients try again.
    const clerks = keys.map(() => cluster.clerk());
    await Promise.all(clerks.map((clerk, i) => cluster.soon(clerk.get(keys[i]!))));
    const nodes = clerks.map(({ node }) => node);
    const letHear = cluster.cut({ from: cluster.group(100).servers, to: nodes }).stop;
    const appends = background(Promise.all(clerks.map((clerk, i) => clerk.append(keys[i]!, `x retried ${i} y`))));
    await cluster.sleep(50);

    // The new owner restarts after it has got half of the shards, and again after the others.
    const shards = keys.map(key2shard);
    for (const shard of shards.slice(0, 3)) await cluster.move(shard, 101);
    await restart();
    for (const shard of shards.slice(3)) await cluster.move(shard, 101);
    await cluster.soon(appends);
    letHear();
    await restart();
    await cluster.readAll();

    async function restart(): Promise<void> {
      await cluster.sleep(500);
      cluster.group(101).crashAll();
      cluster.group(101).restartAll();
    }
  },
});

const RESTORE_CLIENTS = 6;
/** The group must trim everything before this many writes. */
const FILLERS = 40;
const FILLER_CHARS = 150;

tests.add('retry-after-restore', 'servers restarted from a snapshot do not reapply an append whose reply was lost', {
  property: exactlyOnce,
  hint: 'a shard’s duplicate table is missing from the snapshot, or is not restored after a restart',
  maxRaftState: 1000,
  groups: 2,
  minimum: {
    operations: FILLERS + 2 * RESTORE_CLIENTS,
    faults: { cut: 2, mute: RESTORE_CLIENTS, crash: 3, restart: 3 },
  },
  async run({ cluster }) {
    await cluster.join(100);
    const group = cluster.group(100);
    const reader = cluster.clerk();
    const clerks = Array.from({ length: RESTORE_CLIENTS }, () => cluster.clerk());
    for (const [i, clerk] of clerks.entries()) await cluster.soon(clerk.put(String(i), 'x first y'));

    const nodes = clerks.map(({ node }) => node);
    const letHear = deafen(cluster, { from: nodes, to: group.servers, text: 'x once y' });
    const appends = background(Promise.all(clerks.map((clerk, i) => clerk.append(String(i), 'x once y'))));
    for (const i of clerks.keys()) {
      while (!(await cluster.soon(reader.get(String(i)))).includes('x once y')) await cluster.sleep(20);
    }
    for (const clerk of clerks) group.limit(clerk, []);
    letHear();

    for (let i = 0; i < FILLERS; i++) {
      await cluster.soon(reader.put(`9 filler ${i % 3}`, String(i).padEnd(FILLER_CHARS, '.')));
    }
    group.crashAll();
    group.restartAll();
    for (const clerk of clerks) group.limit(clerk, group.servers);
    await cluster.soon(appends);
    await cluster.readAll();
  },
});
