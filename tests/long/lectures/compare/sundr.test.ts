import { expect, test } from 'vitest';
import { Blocks } from '../../../../reference/systems/sundr/blocks.ts';
import { FileSystem } from '../../../../reference/systems/sundr/file-system.ts';
import { RandomStream } from '../../../../src/base/random.ts';
import { forkConsistency } from '../../../../src/checker/levels/fork-consistency.ts';
import type { SimNode } from '../../../../src/harness/nodes/sim-node.ts';
import { historyOf, type Measured } from '../../../../src/lectures/compare/measurements.ts';
import { sundr } from '../../../../src/lectures/compare/systems/sundr.ts';
import { rack } from '../../../../src/lectures/compare/topology.ts';
import { onStage, type Stage } from '../../../../src/lectures/stage.ts';
import { begin, change, programmers, strawman, takeOver } from '../../../../src/lectures/sundr/programmers.ts';
import type { Step } from '../../../../src/sdk/baseline.ts';

const ATTACKS = ['old-state', 'hidden-update', 'fork', 'join', 'mixed-files', 'missing-file', 'forged-entry'];

/** The next operations of C and A after an attack. A server that joins forks has forked C off before. */
async function afterAttack(stage: Stage, attack: string): Promise<string[]> {
  const people = await begin(stage);
  if (attack === 'join') await takeOver(stage, 'fork');
  if (attack === 'missing-file') await people.A.writes('crypt.c', 'a cipher');
  await change(people);
  if (attack === 'join') await people.C.reads('login.c');
  if (attack === 'old-state') await people.C.reads('login.c');
  await takeOver(stage, attack);
  return [await people.C.reads('login.c', 'net.c'), await people.A.reads('login.c', 'net.c')];
}

test('every attack but a fork that is never joined is found by the next operation of the victim', async () => {
  const found: Record<string, unknown> = {};
  for (const attack of ATTACKS) {
    const play = (stage: Stage) => afterAttack(stage, attack);
    found[attack] = { strawman: await onStage(strawman, play), sundr: await onStage(programmers, play) };
  }
  expect(found).toMatchInlineSnapshot(`
    {
      "forged-entry": {
        "strawman": [
          "C refuses: what the server shows is not what A has signed",
          "A refuses: what the server shows is not what A has signed",
        ],
        "sundr": [
          "C refuses: what the server shows is not what A has signed",
          "A refuses: what the server shows is not what A has signed",
        ],
      },
      "fork": {
        "strawman": [
          "passwords and remote login",
          "passwords and remote login",
        ],
        "sundr": [
          "passwords and remote login",
          "passwords and remote login",
        ],
      },
      "hidden-update": {
        "strawman": [
          "C refuses: what the server shows is not what B has signed",
          "passwords and remote login",
        ],
        "sundr": [
          "C refuses: neither of A2 B2 C1 and A1 B2 C2 follows the other",
          "passwords and remote login",
        ],
      },
      "join": {
        "strawman": [
          "C refuses: what the server shows is not what C has signed",
          "A refuses: what the server shows is not what C has signed",
        ],
        "sundr": [
          "C refuses: neither of A2 B1 C1 and A1 B1 C2 follows the other",
          "A refuses: neither of A2 B1 C1 and A1 B1 C2 follows the other",
        ],
      },
      "missing-file": {
        "strawman": [
          "C refuses: what the server shows is not what B has signed",
          "A refuses: what the server shows is not what B has signed",
        ],
        "sundr": [
          "C refuses: the server gives a block that does not have the hash asked for",
          "passwords and remote login",
        ],
      },
      "mixed-files": {
        "strawman": [
          "C refuses: what the server shows is not what A has signed",
          "A refuses: what the server shows is not what A has signed",
        ],
        "sundr": [
          "C refuses: the server gives a block that does not have the hash asked for",
          "passwords and remote login",
        ],
      },
      "old-state": {
        "strawman": [
          "C refuses: the last operation of C is missing",
          "passwords and remote login",
        ],
        "sundr": [
          "C refuses: the last operation of C is missing",
          "passwords and remote login",
        ],
      },
    }
  `);
});

/** Lets users read and write at random, while the server changes from one attack to another. */
async function deceive(stage: Stage, seed: number): Promise<Measured[]> {
  const { world, system } = stage;
  const random = new RandomStream(seed, 'attacks');
  const users = system.clients.slice(0, 3);
  const done: Measured[] = [];
  for (let i = 0; i < 30; i++) {
    if (random.chance(0.2)) {
      const [victim, author] = random.shuffle(['0', '1', '2']);
      await stage.call(stage.node('server'), 'attack', random.pick(ATTACKS), { victim, author });
    }
    const client = random.int(0, 2);
    const key = `file ${random.int(0, 1)}`;
    const step: Step = random.chance(0.5) ? { op: 'read', key } : { op: 'write', key, value: `text ${i}` };
    const callAtMs = world.nowMs;
    const outcome = await stage.request(users[client] as SimNode, step);
    done.push({
      client,
      request: { id: `${i}`, steps: [step] },
      dueAtMs: callAtMs,
      callAtMs,
      returnAtMs: world.nowMs,
      outcome,
    });
  }
  return done;
}

test('whatever the server does, users see fork consistency', async () => {
  let refused = 0;
  for (let seed = 1; seed <= 4; seed++) {
    const done = await onStage(sundr, (stage) => deceive(stage, seed), { topology: rack });
    const { outcome, ...verdict } = forkConsistency.check(historyOf(done));
    expect({ seed, outcome, verdict }).toMatchObject({ outcome: 'ok' });
    refused += done.filter((measured) => measured.outcome?.status === 'aborted').length;
  }
  expect(refused).toBeGreaterThan(20);
});

test('a client that stops during its turn lets others wait, and goes on when it is back', async () => {
  const played = await onStage(programmers, async (stage) => {
    const { A, B } = await begin(stage);
    const [a, server] = [stage.node('A'), stage.node('server')];
    void stage.call(a, 'request', { id: 'interrupted', steps: [{ op: 'write', key: 'login.c', value: 'half' }] });
    await stage.sleep(0.3);
    stage.crash(a);
    let text: string | undefined;
    const reading = B.reads('login.c').then((read) => (text = read));
    await stage.sleep(5_000);
    const before = text;
    stage.crash(server);
    stage.restart(server, a);
    await reading;
    return { before, after: text, next: await A.writes('login.c', 'whole') };
  });
  expect(played).toEqual({ before: undefined, after: 'no passwords', next: 'whole' });
});

test('files and directories of any size are trees of blocks, and a change makes few new blocks', async () => {
  const stored = new Map<string, unknown>();
  const blocksOf = () => new Blocks(async (hashes) => hashes.map((hash) => stored.get(hash)));
  const upload = (blocks: Blocks) => {
    const added = blocks.takeAdded();
    for (const [hash, block] of added) stored.set(hash, block);
    return added.length;
  };
  const blocks = blocksOf();
  const files = new FileSystem(blocks, new Map(), () => true);
  await files.makeDirectory('');
  await files.makeDirectory('a', 'alice');
  const expected = new Map<string, string>();
  for (let i = 0; i < 100; i++) {
    const [name, text] = [`a/file ${i % 70}`, `${i} `.repeat(i * 10)];
    await files.write(name, text);
    expected.set(name, text);
  }
  expect(upload(blocks)).toBeGreaterThan(200);
  await files.write('a/file 5', 'changed');
  expect(upload(blocks)).toBe(4);
  const others = new FileSystem(blocksOf(), files.handles);
  for (const [name, text] of expected) expect(await others.read(name)).toBe(name === 'a/file 5' ? 'changed' : text);
  expect((await others.list('a')).length).toBe(70);
  expect(await others.read('a/none')).toBeNull();
  await expect(others.write('a/file 5', 'mine')).rejects.toThrow('only alice may change what belongs to alice');
});
