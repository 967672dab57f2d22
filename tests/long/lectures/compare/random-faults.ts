import { expect } from 'vitest';
import { linearizability } from '../../../../src/checker/levels/linearizability.ts';
import type { SimNode } from '../../../../src/harness/nodes/sim-node.ts';
import { historyOf, type Measured } from '../../../../src/lectures/compare/measurements.ts';
import type { LectureSystem } from '../../../../src/lectures/compare/system.ts';
import { chain, craq, primaryBackup } from '../../../../src/lectures/compare/systems/chain.ts';
import { vmFt } from '../../../../src/lectures/compare/systems/vm-ft.ts';
import { datacenter } from '../../../../src/lectures/compare/topology.ts';
import { onStage, type Stage } from '../../../../src/lectures/stage.ts';
import type { Step } from '../../../../src/sdk/baseline.ts';

const REPLICAS = 3;

/** A condition on a system's servers when everything is well again. `look` asks them. */
interface Settled {
  system: LectureSystem;
  look(stage: Stage): Promise<unknown[]>;
  expectSettled(found: unknown[]): void;
}

const replicated = (system: LectureSystem): Settled => ({
  system,
  look: (stage) => Promise.all(stage.system.servers.slice(0, REPLICAS).map((server) => stage.call(server, 'describe'))),
  expectSettled(found) {
    // Those that were given up have joined again.
    expect(found[0]).toMatchObject({ replicas: expect.toSatisfy((nodes) => nodes.length === REPLICAS) });
    expect(found, 'all replicas have the same').toEqual(Array.from({ length: REPLICAS }, () => found[0]));
  },
});

/** Systems that clients see as one server, whatever happens to its replicas. */
export const SEEN_AS_ONE: readonly Settled[] = [
  replicated(chain),
  replicated(craq),
  replicated(primaryBackup),
  {
    system: vmFt,
    look: (stage) => Promise.all(stage.system.servers.map((server) => stage.call(server, 'role'))),
    expectSettled: (found) => expect(found.sort()).toEqual(['backup', 'live']),
  },
];

/** Expects no client to notice what a schedule of faults, which the seed chooses, does to the servers. */
export async function expectUnnoticed({ system, look, expectSettled }: Settled, seed: number): Promise<void> {
  const { done, found } = await withRandomFaults(system, seed, look);
  expect(done.length).toBeGreaterThan(300);
  expect(linearizability.check(historyOf(done))).toEqual({ outcome: 'ok' });
  expectSettled(found);
}

const CLIENTS = 6;
const RUN_MS = 12_000;
const ROUNDS = 5;
/** Time for servers to find together again, ms. */
const SETTLE_MS = 5_000;

/**
 * Lets clients read and write a few keys, while one server after the other crashes, is cut off or loses its messages.
 *
 * @returns all requests, and what `look` finds when everything is well again.
 */
function withRandomFaults<T>(
  system: LectureSystem,
  seed: number,
  look: (stage: Stage) => Promise<T>,
): Promise<{ done: Measured[]; found: T }> {
  return onStage(
    system,
    async (stage) => {
      const done: Measured[] = [];
      const clients = stage.system.clients.map((_, client) => makeRequests(stage, client, done));
      await disturb(stage);
      await Promise.all(clients);
      await stage.sleep(SETTLE_MS);
      return { done, found: await look(stage) };
    },
    { seed, clients: CLIENTS, topology: datacenter },
  );
}

async function makeRequests({ world, system, deployment }: Stage, client: number, done: Measured[]): Promise<void> {
  const random = world.stream(`requests ${client}`);
  const untilMs = world.nowMs + RUN_MS;
  for (let i = 0; world.nowMs < untilMs; i++) {
    const key = `key ${random.int(0, 3)}`;
    const id = `${client}-${i}`;
    const step: Step = random.chance(0.5) ? { op: 'read', key } : { op: 'write', key, value: id };
    const [dueAtMs, callAtMs] = [world.nowMs, world.nowMs];
    const measured: Measured = { client, request: { id, steps: [step] }, dueAtMs, callAtMs };
    done.push(measured);
    const outcome = await deployment.request(system.clients[client] as SimNode, measured.request);
    if (outcome === undefined) return;
    Object.assign(measured, { outcome, returnAtMs: world.nowMs });
    await world.sleep(random.int(1, 60));
  }
}

async function disturb({ world, system, faults }: Stage): Promise<void> {
  const random = world.stream('faults');
  for (let i = 0; i < ROUNDS; i++) {
    const node = random.pick(system.servers).id;
    const others = world.nodes.map(({ id }) => id).filter((id) => id !== node);
    const servers = system.servers.map(({ id }) => id).filter((id) => id !== node);
    const [begin, end] = random.pick([
      [{ kind: 'crash', node } as const, { kind: 'restart', node } as const],
      [{ kind: 'isolate', node, from: others } as const, { kind: 'reconnect', node, to: others } as const],
      [{ kind: 'isolate', node, from: servers } as const, { kind: 'reconnect', node, to: servers } as const],
      [
        { kind: 'cut', from: [node], to: servers, isCut: true } as const,
        { kind: 'cut', from: [node], to: servers, isCut: false } as const,
      ],
    ]);
    world.network.isReliable = random.chance(0.5);
    faults.inject(begin);
    // For a moment, or for longer than a lease lasts.
    await world.sleep(random.pick([100, 1_500]));
    faults.inject(end);
    await world.sleep(random.int(300, 2_500));
  }
  world.network.isReliable = true;
}
