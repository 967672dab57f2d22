import { key2shard } from '../../sdk/shardkv.ts';
import { durableWrites, linearizability } from '../../testkit/contract/services.ts';
import { shardsAreSpread } from '../../testkit/contract/sharding.ts';
import { situation } from '../../testkit/fault-points/situation.ts';
import { asKeys, EVERYDAY_TEXTS, ODD_TEXTS } from '../../testkit/key-value/everyday-texts.ts';
import { background } from '../../testkit/lab-test/background.ts';
import type { FinalPhase } from '../../testkit/lab-test/final-phase.ts';
import type { ShortRuns } from '../../testkit/lab-test/lab-test.ts';
import { within } from '../../testkit/lab-test/within.ts';
import { type Gid, read, type ShardKvCluster } from './cluster.ts';
import { putKeys } from './known-keys.ts';
import { SHARDKV } from './lab.ts';
import { withoutGroups } from './without-groups.ts';

/** The groups have finished a handover by then. */
const SETTLING_MS = 1_000;
/** A get of a shard that is served takes far less. */
const SILENCE_MS = 5_000;

/** Only the keys of the running group are served. The other gets return when their group is back. */
async function askEachHalf(cluster: ShardKvCluster): Promise<void> {
  await cluster.join(100);
  await cluster.join(101);
  const known = await putKeys(cluster, { bytes: 20 });
  await known.check();
  await cluster.sleep(SETTLING_MS);
  const served = known.in(await cluster.shardsOf(100));
  const waiting = known.in(await cluster.shardsOf(101));
  cluster.group(101).crashAll();
  const gets = waiting.map((key) => read(cluster.clerk(), key));
  await Promise.all(served.map((key) => cluster.soon(cluster.clerk().get(key))));
  for (const get of gets) {
    const early = await within(cluster.world, SILENCE_MS / waiting.length, get);
    if (early !== undefined) cluster.fail(shardsAreSpread, cluster.answeredWithout(cluster.group(101).servers, early));
  }
  cluster.group(101).restartAll();
  await cluster.soon(Promise.all(gets));
}

const KEY = '5';
/** A group has learned of a new configuration by then. */
const CONFIG_MS = 250;
/** A round trip within the old owner, in each round. A Raft that gives up its calls after 50 or 100 ms commits only with the short ones. */
const ROUND_TRIPS_MS = [240, 80, 320, 80, 240, 40, 40, 40, 40];

/**
 * While a slow group commits the configuration that takes a shard away, appends enter its log behind that entry. The new owner is
 * quick, so even one that has to ask for the shard has it before these appends are applied.
 */
async function writeBehindConfig(cluster: ShardKvCluster): Promise<void> {
  const CLIENTS = 8;
  await cluster.join(100, 101);
  await cluster.move(key2shard(KEY), 100);
  await cluster.soon(cluster.clerk().put(KEY, 'first'));
  const clerks = Array.from({ length: CLIENTS }, () => cluster.clerk());
  // These gets also let each clerk find the owner's leader.
  const readBack = async () => {
    await cluster.soon(Promise.all(clerks.map((clerk) => clerk.get(KEY))));
    cluster.expectLinearizable();
  };
  await readBack();
  for (const [round, tripMs] of ROUND_TRIPS_MS.entries()) {
    const [from, to]: [Gid, Gid] = round % 2 === 0 ? [100, 101] : [101, 100];
    cluster.group(from).changeLinks({ latencyMs: [tripMs / 2, tripMs / 2] });
    await cluster.move(key2shard(KEY), to);
    const appends: Promise<unknown>[] = [];
    for (const [client, clerk] of clerks.entries()) {
      await cluster.sleep((CONFIG_MS + tripMs) / CLIENTS);
      appends.push(background(clerk.append(KEY, `x ${client} ${round} y`)));
    }
    await cluster.sleep(2 * tripMs);
    cluster.group(from).changeLinks({ latencyMs: undefined });
    await cluster.soon(Promise.all(appends));
    await readBack();
  }
}

const VALUE_CHARS = [1, 5_000] as const;

async function moveTexts(cluster: ShardKvCluster, phase: FinalPhase): Promise<void> {
  await cluster.join(100);
  const clerk = cluster.clerk();
  const nextText = phase.deck(EVERYDAY_TEXTS);
  for (const key of EVERYDAY_TEXTS) {
    await cluster.soon(clerk.put(key, nextText().padEnd(phase.draw('chars', VALUE_CHARS), '.')));
  }
  await cluster.join(101);
  await cluster.leave(100);
  for (const key of EVERYDAY_TEXTS) await cluster.soon(clerk.append(key, 'x moved y'));
  await cluster.readAll();
  cluster.group(101).restartAll();
  await cluster.readAll();
  await moveOddTexts(cluster);
}

/** Go and TypeScript agree on the shard of a key only if it is empty or begins with an ASCII character. */
const ODD_KEYS = ODD_TEXTS.filter((text) => /^($|[ -~])/.test(text));

/** Reads odd keys before they exist, and again after a write, a handover and a restart. Group 101 must be the only one. */
async function moveOddTexts(cluster: ShardKvCluster): Promise<void> {
  const keys = asKeys(cluster.world, ODD_KEYS);
  const clerk = cluster.clerk();
  const read = async (): Promise<void> => {
    for (const key of keys) await cluster.soon(clerk.get(key));
    cluster.expectLinearizable();
  };
  await read();
  for (const key of keys) await cluster.soon(clerk.append(key, `x ${key} y`));
  await read();
  await cluster.join(100);
  await cluster.leave(101);
  await read();
  // This value makes the group take a snapshot.
  await cluster.soon(clerk.put('filler', '.'.repeat(2 * cluster.maxRaftState)));
  await read();
  cluster.group(100).restartAll();
  await read();
}

export const writesBehindConfig: ShortRuns = situation(SHARDKV, {
  what: 'clients append to a key while its shard leaves a group that commits slowly',
  property: linearizability,
  groups: 2,
  run: ({ cluster }) => writeBehindConfig(cluster),
});

export const SITUATIONS: readonly ShortRuns[] = [
  situation(SHARDKV, {
    what: 'odd keys and values, such as "__proto__" or two lines, move to another group, which restarts',
    property: durableWrites,
    maxRaftState: 1_000,
    groups: 2,
    run: ({ cluster, phase }) => moveTexts(cluster, phase),
  }),
  writesBehindConfig,
  situation(SHARDKV, {
    what: 'all groups leave, their servers restart, and one group joins; the same steps without a restart lost no data',
    property: durableWrites,
    maxRaftState: 1,
    run: ({ cluster, phase }) => withoutGroups(cluster, phase),
  }),
  situation(SHARDKV, {
    what: 'a group is down, and the gets that wait for it must return when it is back',
    property: shardsAreSpread,
    groups: 2,
    run: ({ cluster }) => askEachHalf(cluster),
  }),
];
