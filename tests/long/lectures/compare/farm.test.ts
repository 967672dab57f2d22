import { expect, test } from 'vitest';
import type { Evidence, Vote } from '../../../../reference/systems/farm/messages.ts';
import { decide } from '../../../../reference/systems/farm/recovery.ts';
import type { SimNode } from '../../../../src/harness/nodes/sim-node.ts';
import { farm } from '../../../../src/lectures/compare/systems/farm.ts';
import { rack } from '../../../../src/lectures/compare/topology.ts';
import { ManualTransaction } from '../../../../src/lectures/manual-transaction.ts';
import { onStage, type Stage } from '../../../../src/lectures/stage.ts';
import type { DoneAccess, Outcome, Step } from '../../../../src/sdk/baseline.ts';

const topology = rack;
const increment = (key: string): Step => ({ op: 'add', key, amount: 1 });
const numberOf = (access: DoneAccess | undefined) =>
  access !== undefined && 'value' in access ? Number.parseInt(String(access.value ?? 0), 10) : Number.NaN;
const numbers = (outcome: Outcome) =>
  outcome.status === 'done' ? outcome.accesses.map((access) => `${access.op} ${numberOf(access)}`) : outcome;

test('a transaction over two regions takes some tens of microseconds, one that only reads about half of it', async () => {
  const result = await onStage(
    farm,
    async (stage) => {
      const [client] = stage.system.clients as [SimNode];
      await stage.request(client, increment('x'), increment('y'));
      const startMs = stage.world.nowMs;
      const outcome = await stage.request(client, increment('x'), increment('y'));
      const tookUs = (stage.world.nowMs - startMs) * 1_000;
      const readStartMs = stage.world.nowMs;
      await stage.read(client, 'x', 'y');
      return { outcome: numbers(outcome), tookUs, readUs: (stage.world.nowMs - readStartMs) * 1_000 };
    },
    { topology, clients: 1 },
  );
  expect(result.outcome).toEqual(['read 1', 'write 2', 'read 1', 'write 2']);
  expect(result.tookUs).toBeGreaterThan(20);
  expect(result.tookUs).toBeLessThan(100);
  expect(result.readUs).toBeLessThan(result.tookUs * 0.7);
});

/** A transaction on numbers. */
class Hand {
  readonly #hand: ManualTransaction;

  constructor(stage: Stage, client: number) {
    this.#hand = new ManualTransaction(stage, stage.system.clients[client] as SimNode);
  }

  async read(key: string): Promise<number> {
    return Number((await this.#hand.read(key)) ?? 0);
  }

  write(key: string, value: number): Promise<void> {
    return this.#hand.write(key, String(value));
  }

  async increment(key: string): Promise<void> {
    await this.write(key, (await this.read(key)) + 1);
  }

  commit(): Promise<boolean> {
    return this.#hand.commit();
  }
}

const twoHands = <T>(script: (t1: Hand, t2: Hand, stage: Stage) => Promise<T>) =>
  onStage(farm, (stage) => script(new Hand(stage, 0), new Hand(stage, 1), stage), { topology, clients: 3 });

/** The values that another client reads afterwards. */
async function afterwards(stage: Stage, ...keys: string[]): Promise<(number | null)[]> {
  const seen = await stage.read(stage.system.clients[2] as SimNode, ...keys);
  return keys.map((key) => (seen[key] === null ? null : Number(seen[key])));
}

test('lecture 14, T2 after T1: both commit', async () => {
  const result = await twoHands(async (t1, t2, stage) => {
    await t1.increment('x');
    const first = await t1.commit();
    await t2.increment('x');
    return { t1: first, t2: await t2.commit(), x: await afterwards(stage, 'x') };
  });
  expect(result).toEqual({ t1: true, t2: true, x: [2] });
});

test('lecture 14, VALIDATE: never x = 1 and y = 1', async () => {
  const outcomes = await Promise.all(
    [0, 1, 2, 4, 8, 12, 16, 24].map((laterUs) =>
      twoHands(async (t1, t2, stage) => {
        const set = async (hand: Hand, read: string, write: string, delayMs: number) => {
          if ((await hand.read(read)) === 0) await hand.write(write, 1);
          await stage.world.sleep(delayMs);
          return hand.commit();
        };
        const commits = await Promise.all([set(t1, 'x', 'y', 0.05), set(t2, 'y', 'x', 0.05 + laterUs / 1_000)]);
        return { commits, values: await afterwards(stage, 'x', 'y') };
      }),
    ),
  );
  for (const { commits, values } of outcomes) {
    expect(values).not.toEqual([1, 1]);
    expect(values).toEqual([commits[1] ? 1 : null, commits[0] ? 1 : null]);
  }
  // Two transactions at almost the same time both abort. With enough time between them, the first one commits.
  expect(outcomes[0]?.commits).toEqual([false, false]);
  expect(outcomes.at(-1)?.commits).toEqual([true, false]);
});

/** The fate of a transfer when nodes crash this long after its commit began. */
function interrupted(crashes: (stage: Stage) => SimNode[], afterUs: number) {
  return onStage(
    farm,
    async (stage) => {
      const [client, , reader] = stage.system.clients as [SimNode, SimNode, SimNode];
      await stage.request(client, increment('x'), increment('y'));
      const transfer = stage.world.call(client, 'request', [
        { id: 'transfer', steps: [increment('x'), increment('y')] },
      ]);
      await stage.world.sleep(afterUs / 1_000);
      for (const node of crashes(stage)) stage.world.stop(node);
      const outcome = await Promise.race([transfer, stage.world.sleep(500).then(() => 'unknown')]);
      await stage.world.sleep(100);
      const seen = await stage.read(reader, 'x', 'y');
      return {
        outcome: outcome ?? 'unknown',
        x: Number.parseInt(seen.x ?? '0', 10),
        y: Number.parseInt(seen.y ?? '0', 10),
      };
    },
    { topology, clients: 3 },
  );
}

const coordinator = ({ system }: Stage) => system.clients[0] as SimNode;
const machines = ({ system }: Stage) => system.servers;
const CRASHES: Record<string, (stage: Stage) => SimNode[]> = {
  'the coordinator': (stage) => [coordinator(stage)],
  'a machine with primaries and backups': (stage) => [machines(stage)[0] as SimNode],
  'two machines, of three replicas each': (stage) => machines(stage).slice(0, 2) as SimNode[],
  'the coordinator and two machines': (stage) => [coordinator(stage), ...machines(stage).slice(2, 4)],
  'the coordinator and two other machines': (stage) => [coordinator(stage), ...machines(stage).slice(4, 6)],
};

for (const [name, crashes] of Object.entries(CRASHES)) {
  test(`whenever during a commit ${name} crash, all of it happens or nothing, and what was told stays true`, async () => {
    const fates = new Set<string>();
    for (let afterUs = 0; afterUs <= 60; afterUs += 4) {
      const { outcome, x, y } = await interrupted(crashes, afterUs);
      expect({ afterUs, x }).toEqual({ afterUs, x: y });
      if (outcome.includes('done')) expect({ afterUs, x }).toEqual({ afterUs, x: 2 });
      if (outcome.includes('aborted')) expect({ afterUs, x }).toEqual({ afterUs, x: 1 });
      fates.add(String(x));
    }
    // Early crashes abort the transfer and late ones do not, which shows that the recovery has decided.
    expect([...fates].sort()).toContain('2');
  });
}

test('recovery: what the logs say decides (paper, section 5.3)', () => {
  const fate = (...votes: [region: number, vote: Vote][]) => {
    const evidence = votes.map(
      ([region, vote]): Evidence => ({ tx: '1.0', regions: [0, 1], region, vote, writes: [] }),
    );
    return decide(evidence).get('1.0') ? 'commit' : 'abort';
  };
  expect({
    'locked everywhere, and no decision': fate([0, 'lock'], [1, 'lock']),
    'a backup has it, the other region is locked': fate([0, 'commit-backup'], [1, 'lock']),
    'a backup has it, the other region knows nothing': fate([0, 'commit-backup']),
    'a primary was told to commit, the other region knows nothing': fate([0, 'commit-primary']),
    'a lock was refused': fate([0, 'lock'], [1, 'abort']),
    'one region has forgotten it': fate([0, 'lock'], [1, 'truncated']),
    'the stronger evidence of two replicas counts': fate([0, 'lock'], [0, 'commit-backup'], [1, 'commit-backup']),
  }).toMatchInlineSnapshot(`
    {
      "a backup has it, the other region is locked": "commit",
      "a backup has it, the other region knows nothing": "abort",
      "a lock was refused": "abort",
      "a primary was told to commit, the other region knows nothing": "commit",
      "locked everywhere, and no decision": "abort",
      "one region has forgotten it": "commit",
      "the stronger evidence of two replicas counts": "commit",
    }
  `);
});

/** Makes all messages from and to a node slow, also those of its network card. */
function slowDown({ world }: Stage, node: SimNode, latencyMs: number): void {
  for (const other of world.nodes) {
    if (other === node) continue;
    world.network.updateLink(node.id, other.id, { latencyMs: [latencyMs, latencyMs] });
    world.network.updateLink(other.id, node.id, { latencyMs: [latencyMs, latencyMs] });
  }
}

/** Cuts nodes off from all others, or ends that. */
function cutOff({ world }: Stage, nodes: readonly SimNode[], isCut: boolean): void {
  for (const node of nodes) {
    for (const other of world.nodes) {
      if (nodes.includes(other)) continue;
      world.network.updateLink(node.id, other.id, { isCut });
      world.network.updateLink(other.id, node.id, { isCut });
    }
  }
}

const numberIn = (outcome: Outcome) => (outcome.status === 'done' ? numberOf(outcome.accesses.at(-1)) : outcome.reason);

test('a machine whose lease lapses for a moment reads later what was appended meanwhile: no write is lost', async () => {
  const seen = await onStage(
    farm,
    async (stage) => {
      const [writer, reader] = stage.system.clients as [SimNode, SimNode];
      const [primary] = machines(stage) as [SimNode];
      // The key's region has machine 0 for its primary.
      const key = 'row 5';
      const writes: unknown[] = [];
      // 19.6 ms there and back: of every 5 ms, the machine has a lease of 20 ms for 0.4, but the manager hears of it in time.
      slowDown(stage, primary, 9.8);
      await stage.world.sleep(30);
      for (let i = 0; i < 20; i++) {
        const written = stage.request(writer, increment(key)).then(numberIn);
        writes.push(await Promise.race([written, stage.world.sleep(1_000).then(() => 'no answer')]));
        await stage.world.sleep(1.3);
      }
      slowDown(stage, primary, 0.01);
      await stage.world.sleep(100);
      stage.world.stop(primary);
      await stage.world.sleep(200);
      return { last: writes.at(-1), after: numberIn(await stage.request(reader, increment(key))) };
    },
    { topology },
  );
  expect(seen).toEqual({ last: 20, after: 21 });
});

test('a client and a primary that were cut off together read and write nothing old, and are members again afterwards', async () => {
  const seen = await onStage(
    farm,
    async (stage) => {
      const [stranded, other] = stage.system.clients as [SimNode, SimNode];
      const [primary] = machines(stage) as [SimNode];
      await stage.request(other, increment('row 5'));
      cutOff(stage, [stranded, primary], true);
      await stage.world.sleep(100);
      const early = stage.request(stranded, { op: 'read', key: 'row 5' });
      const during = numberIn(await stage.request(other, increment('row 5')));
      cutOff(stage, [stranded, primary], false);
      await stage.world.sleep(100);
      const after = numberIn(await stage.request(stranded, increment('row 5')));
      return { early: numberIn(await early), during, after };
    },
    { topology },
  );
  expect(seen).toEqual({ early: 2, during: 2, after: 3 });
});

test('lecture 14, NVRAM: after a power cut of everything, memory is as it was, and transactions go on', async () => {
  for (const afterUs of [0, 10, 20, 30, 40, 60, 1_000]) {
    const { x, y, later } = await onStage(
      farm,
      async (stage) => {
        const [client, reader] = stage.system.clients as [SimNode, SimNode];
        await stage.request(client, increment('x'), increment('y'));
        void stage.world.call(client, 'request', [{ id: 'transfer', steps: [increment('x'), increment('y')] }]);
        await stage.world.sleep(afterUs / 1_000);
        for (const node of stage.world.nodes) stage.world.stop(node);
        await stage.world.sleep(1_000);
        for (const node of stage.world.nodes) stage.world.boot(node);
        const seen = await stage.read(reader, 'x', 'y');
        const later = numberIn(await stage.request(client, increment('x')));
        return { x: Number.parseInt(seen.x ?? '0', 10), y: Number.parseInt(seen.y ?? '0', 10), later };
      },
      { topology },
    );
    expect({ afterUs, x, later }).toEqual({ afterUs, x: y, later: x + 1 });
    if (afterUs === 0) expect(x).toBe(1);
    if (afterUs === 1_000) expect(x).toBe(2);
  }
});

test('lost replicas are replaced: machines may crash and come back one after the other, all of them', async () => {
  const seen = await onStage(
    farm,
    async (stage) => {
      const client = stage.system.clients[0] as SimNode;
      const values = [numberIn(await stage.request(client, increment('x')))];
      for (const machine of machines(stage)) {
        stage.world.stop(machine);
        await stage.world.sleep(100);
        stage.world.boot(machine);
        await stage.world.sleep(100);
        values.push(numberIn(await stage.request(client, increment('x'))));
      }
      return values;
    },
    { topology },
  );
  expect(seen).toEqual([1, 2, 3, 4, 5, 6, 7]);
});
