import { expect, test } from 'vitest';
import { shardOf } from '../../../../reference/systems/shared/shard-of.ts';
import { FaultInjector } from '../../../../src/harness/faults/injector.ts';
import type { SimNode } from '../../../../src/harness/nodes/sim-node.ts';
import { spanner } from '../../../../src/lectures/compare/systems/spanner.ts';
import { ManualTransaction } from '../../../../src/lectures/manual-transaction.ts';
import { onStage, type Stage } from '../../../../src/lectures/stage.ts';
import type { Outcome, Step } from '../../../../src/sdk/baseline.ts';

const GROUPS = 3;
const SITES = ['us-east', 'us-west', 'eu'] as const;

// Keys in different groups, unless a test needs two in the same one.
const [X, Y, X2] = ['x', 'y', 'xx'];

const add = (key: string, amount: number): Step => ({ op: 'add', key, amount });
const number = (value: string | null | undefined) => Number.parseInt(value ?? '0', 10);

test('x and y are in different groups, x and xx in one', () => {
  expect([X, Y, X2].map((key) => shardOf(key, GROUPS))).toMatchInlineSnapshot(`
    [
      0,
      1,
      0,
    ]
  `);
});

/** The replica that leads the group of a key now. */
async function leaderOf({ world, system }: Stage, key: string): Promise<SimNode> {
  const replicas = system.servers.slice(GROUPS * shardOf(key, GROUPS), GROUPS * (shardOf(key, GROUPS) + 1));
  const states = await Promise.all(replicas.map((replica) => world.call(replica, 'getState', [])));
  const parsed = states.map((state) => JSON.parse(state ?? '{"term":-1}') as { term: number; isLeader: boolean });
  const term = Math.max(...parsed.map((state) => (state.isLeader ? state.term : -1)));
  return replicas[parsed.findIndex((state) => state.isLeader && state.term === term)] as SimNode;
}

/** The replica of a key's group at a site. */
const replicaAt = ({ system }: Stage, key: string, site: string) =>
  system.servers[GROUPS * shardOf(key, GROUPS) + SITES.indexOf(site as (typeof SITES)[number])] as SimNode;

/** A site without the key's leader. */
async function awayFromLeader(stage: Stage, key: string): Promise<string> {
  const leader = await leaderOf(stage, key);
  return SITES.find((site) => site !== stage.deployment.siteOf(leader)) as string;
}

async function timed<T>({ world }: Stage, work: Promise<T>): Promise<{ result: T; ms: number }> {
  const startMs = world.nowMs;
  const result = await work;
  return { result, ms: world.nowMs - startMs };
}

async function readAt({ world }: Stage, client: SimNode, keys: string[], ts: number) {
  const answer = await world.call(client, 'readAt', [keys, ts]);
  return (answer === undefined ? undefined : JSON.parse(answer)) as Record<string, string | null> | null;
}

test('a read-only transaction is local and at least ten times faster than a read/write one', async () => {
  const { reads, writes } = await onStage(spanner, async (stage) => {
    const [reads, writes]: [number[], number[]] = [[], []];
    for (const site of SITES) {
      const client = stage.clientAt(site);
      writes.push((await timed(stage, stage.request(client, add(X, 1), add(Y, -1)))).ms);
      await stage.world.sleep(1_000);
      reads.push((await timed(stage, stage.read(client, X, Y))).ms);
    }
    return { reads, writes };
  });
  expect(Math.max(...reads)).toBeLessThan(1);
  expect(Math.min(...writes)).toBeGreaterThan(10 * Math.max(...reads));
  // Lecture 13 says "about 100 ms for cross-USA" with leaders nearby. Here the leaders are anywhere on two continents.
  expect(Math.max(...writes)).toBeLessThan(1_000);
});

test('lecture 13, T3 reads x before T2 commits and y after: it sees neither of T2’s writes', async () => {
  const seen = await onStage(spanner, async (stage) => {
    const [t, reader] = [stage.clientAt('us-east'), stage.clientAt('eu')];
    await stage.request(t, { op: 'write', key: X, value: '9' }, { op: 'write', key: Y, value: '11' });
    const t3 = stage.world.nowMs + 7;
    const x = await readAt(stage, reader, [X], t3);
    await stage.request(t, { op: 'write', key: X, value: '8' }, { op: 'write', key: Y, value: '12' });
    return { ...x, ...(await readAt(stage, reader, [Y], t3)), after: await stage.read(reader, X, Y) };
  });
  expect(seen).toEqual({ x: '9', y: '11', after: { x: '8', y: '12' } });
});

test('lecture 13, safe time: a replica that has not seen a write does not answer before it knows that it has seen all', async () => {
  const { result, ms, atOnce } = await onStage(spanner, async (stage) => {
    const site = await awayFromLeader(stage, X);
    const writer = stage.clientAt(stage.deployment.siteOf(await leaderOf(stage, X)));
    await stage.write(writer, X, 'old');
    await stage.world.sleep(1_000);
    const replica = replicaAt(stage, X, site).id;
    const faults = new FaultInjector(stage.world);
    faults.inject({ kind: 'isolate', node: replica, from: stage.system.servers.map(({ id }) => id) });
    const past = stage.world.nowMs - 500;
    await stage.write(writer, X, 'new');
    const reader = stage.clientAt(site);
    const atOnce = await timed(stage, readAt(stage, reader, [X], past));
    return { atOnce, ...(await timed(stage, stage.read(reader, X))) };
  });
  // The replica answers for the time that it has seen completely. For a later time, the client asks another replica.
  expect(atOnce.result).toEqual({ x: 'old' });
  expect(atOnce.ms).toBeLessThan(1);
  expect(result).toEqual({ x: 'new' });
  expect(ms).toBeGreaterThan(1_000);
});

test('lecture 13, a timestamp that is too large: the read is correct, and waits as long as the clock is wrong', async () => {
  const { result, ms } = await onStage(spanner, async (stage) => {
    const reader = stage.clientAt('eu');
    await stage.write(stage.clientAt('us-east'), X, 'value');
    new FaultInjector(stage.world).inject({ kind: 'clock', node: reader.id, rate: 1, jumpMs: 3_000 });
    return timed(stage, stage.read(reader, X));
  });
  expect(result).toEqual({ x: 'value' });
  expect(ms).toBeGreaterThan(2_000);
  expect(ms).toBeLessThan(3_500);
});

test('lecture 13, a timestamp that is too small: the read misses what had been committed before', async () => {
  const seen = await onStage(spanner, async (stage) => {
    const reader = stage.clientAt('eu');
    await stage.write(stage.clientAt('us-east'), X, '1');
    await stage.world.sleep(2_000);
    await stage.write(stage.clientAt('us-east'), X, '2');
    const truthful = await stage.read(reader, X);
    new FaultInjector(stage.world).inject({ kind: 'clock', node: reader.id, rate: 1, jumpMs: -1_500 });
    return [truthful, await stage.read(reader, X)];
  });
  expect(seen).toEqual([{ x: '2' }, { x: '1' }]);
});

test('read-only transactions take no locks: they neither wait for read/write ones nor hold them up', async () => {
  const { read, committed, x } = await onStage(spanner, async (stage) => {
    const t1 = new ManualTransaction(stage, stage.clientAt('us-east'));
    await stage.write(stage.clientAt('us-east'), X, '1');
    await t1.read(X);
    await t1.write(X, '2');
    await stage.world.sleep(500);
    const read = await timed(stage, stage.read(stage.clientAt('eu'), X));
    return { read, committed: await t1.commit(), x: await stage.read(stage.clientAt('eu'), X) };
  });
  expect(read.result).toEqual({ x: '1' });
  expect(read.ms).toBeLessThan(1);
  expect([committed, x]).toEqual([true, { x: '2' }]);
});

for (const [name, y] of [
  ['in one group', X2],
  ['in two groups', Y],
] as const) {
  test(`two transactions that each hold what the other wants, ${name}: the older one wins, and nobody waits forever`, async () => {
    const result = await onStage(spanner, async (stage) => {
      const [t1, t2] = [
        new ManualTransaction(stage, stage.clientAt('us-east')),
        new ManualTransaction(stage, stage.clientAt('eu')),
      ];
      await t1.read(X);
      // The pause is longer than the greatest difference between clocks, so all nodes agree that t1 is older.
      await stage.world.sleep(20);
      await t2.read(y);
      await t1.write(y, 't1');
      await t2.write(X, 't2');
      const commits = await timed(stage, Promise.all([t1.commit(), t2.commit()]));
      return { ...commits, seen: await stage.read(stage.clientAt('us-west'), X, y) };
    });
    expect(result.result).toEqual([true, false]);
    expect(result.seen).toEqual({ [X]: null, [y]: 't1' });
    expect(result.ms).toBeLessThan(2_000);
  });
}

/**
 * The fate of a transfer when a leader crashes this long after the start, and another client then uses the same
 * accounts.
 */
function interrupted(victim: string, afterMs: number) {
  return onStage(spanner, async (stage) => {
    const [client, other] = [stage.clientAt('us-east'), stage.clientAt('us-west')];
    await stage.request(client, add(X, 1), add(Y, 1));
    const transfer = stage.request(client, add(X, 1), add(Y, 1));
    await stage.world.sleep(afterMs);
    stage.world.stop(await leaderOf(stage, victim));
    const next = await timed(stage, stage.request(other, add(X, 1), add(Y, 1)));
    const outcomes = [await transfer, next.result].map(({ status }: Outcome) => status);
    const seen = await stage.read(stage.clientAt('eu'), X, Y);
    return { outcomes, x: number(seen[X]), y: number(seen[Y]), ms: next.ms };
  });
}

for (const victim of [X, Y]) {
  test(`whenever during a commit the leader of ${victim}’s group crashes, all of it happens once, and locks are not held forever`, async () => {
    for (let afterMs = 0; afterMs <= 480; afterMs += 60) {
      const { outcomes, x, y, ms } = await interrupted(victim, afterMs);
      expect({ afterMs, outcomes, x, y }).toEqual({ afterMs, outcomes: ['done', 'done'], x: 3, y: 3 });
      expect(ms).toBeLessThan(6_000);
    }
  });
}

test('a commit that is sent again commits once', async () => {
  const { x, y } = await onStage(spanner, async (stage) => {
    stage.world.network.isReliable = false;
    for (let i = 0; i < 40; i++) await stage.request(stage.clientAt(SITES[i % 3] as string), add(X, 1), add(X2, 1));
    stage.world.network.isReliable = true;
    const seen = await stage.read(stage.clientAt('eu'), X, X2);
    return { x: number(seen[X]), y: number(seen[X2]) };
  });
  expect([x, y]).toEqual([40, 40]);
});

test('a request to prepare that comes when its transaction has begun again keeps no locks', async () => {
  for (let lateMs = 3_250; lateMs <= 3_650; lateMs += 100) {
    const { first, next } = await onStage(spanner, async (stage) => {
      const { network } = stage.world;
      const leader = await leaderOf(stage, Y);
      const client = stage.clientAt(await awayFromLeader(stage, Y));
      await stage.write(client, Y, 'known leader');
      const { latencyMs } = network.link(client.id, leader.id);
      network.updateLink(client.id, leader.id, { latencyMs: [lateMs, lateMs] });
      const writing = stage.request(client, { op: 'write', key: X, value: '1' }, { op: 'write', key: Y, value: '1' });
      await stage.world.sleep(1_000);
      network.updateLink(client.id, leader.id, { latencyMs });
      const first = await writing;
      await stage.world.sleep(1_000);
      return { first, next: await timed(stage, stage.request(client, add(X, 1), add(Y, 1))) };
    });
    expect([first.status, next.result.status]).toEqual(['done', 'done']);
    expect(next.ms).toBeLessThan(2_000);
  }
});

test('the past can be read while its versions are kept', async () => {
  const seen = await onStage(spanner, async (stage) => {
    const client = stage.clientAt('eu');
    const times: number[] = [];
    for (let i = 0; i < 3; i++) {
      await stage.write(client, X, String(i));
      times.push(stage.world.nowMs);
      await stage.world.sleep(1_000);
    }
    const past = await Promise.all(times.map((ms) => readAt(stage, client, [X], ms)));
    await stage.world.sleep(12_000);
    await stage.write(client, X, 'much later');
    return [...past, await readAt(stage, client, [X], times[0] as number)];
  });
  expect(seen).toEqual([{ x: '0' }, { x: '1' }, { x: '2' }, null]);
});

test('a client that dies does not keep its locks', async () => {
  const { result, ms } = await onStage(spanner, async (stage) => {
    const t1 = new ManualTransaction(stage, stage.clientAt('us-east'));
    await t1.read(X);
    stage.world.stop(stage.clientAt('us-east'));
    return timed(stage, stage.write(stage.clientAt('eu'), X, 'value'));
  });
  expect(result.status).toBe('done');
  expect(ms).toBeLessThan(12_000);
});

test('a client may have several transactions at a time: all of them end, and no transfer is lost', async () => {
  const { answered, sum } = await onStage(spanner, async (stage) => {
    const { clients } = stage.system;
    const keys = ['a', 'b', 'c', 'd', 'e', 'f'];
    const random = stage.world.stream('transfers');
    const transfers = async (client: SimNode) => {
      for (let i = 0; i < 5; i++) {
        const [from, to] = random.shuffle(keys) as [string, string];
        await stage.request(client, { op: 'add', key: from, amount: -1 }, { op: 'add', key: to, amount: 1 });
      }
      return 5;
    };
    const atOnce = clients.flatMap((client) => [1, 2, 3, 4].map(() => transfers(client)));
    const done = await Promise.race([Promise.all(atOnce), stage.world.sleep(120_000).then(() => [])]);
    const seen = await stage.read(clients[0] as SimNode, ...keys);
    return {
      answered: done.reduce((all, one) => all + one, 0),
      sum: Object.values(seen).reduce((all, value) => all + Number.parseInt(value ?? '0', 10), 0),
    };
  });
  expect({ answered, sum }).toEqual({ answered: 60, sum: 0 });
});
