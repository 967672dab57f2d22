import { linearizability } from '../key-value/properties.ts';
import type { KvCluster } from '../kvraft/cluster.ts';
import { defineKvTest } from '../kvraft/define-kv-test.ts';
import { background } from '../lab-test/background.ts';
import { Swarm } from '../servers/swarm.ts';

const CLIENTS = 4;
const KEYS = ['a', 'b'];
const STEPS = 25;
const PAUSE_MS = [0, 60] as const;
const SETTLE_MS = 2_000;

/** Clients share two keys while faults of all kinds come and go. */
function anyFaults(part: string, options: { servers: number; maxRaftState?: number }) {
  return defineKvTest({
    name: `${part}/any-faults`,
    title: 'random faults of all kinds',
    property: linearizability,
    isExtra: true,
    faults: ['every kind of fault that can be injected'],
    minimum: { operations: 1 },
    ...options,
    async run({ cluster }) {
      let isOver = false;
      const clients = Array.from({ length: cluster.world.variation.clients ?? CLIENTS }, (_, id) =>
        background(work(cluster, id, () => isOver)),
      );
      await new Swarm(cluster).run(STEPS);
      await cluster.elapse(SETTLE_MS);
      isOver = true;
      await cluster.soon(Promise.all(clients));
    },
  });
}

async function work(cluster: KvCluster, id: number, isOver: () => boolean): Promise<void> {
  const random = cluster.world.stream(`client ${id}`);
  const clerk = cluster.newClerk();
  for (let n = 0; !isOver(); n++) {
    const key = random.pick(KEYS);
    if (random.chance(0.5)) await clerk.append(key, `x ${id} ${n} y`);
    else if (random.chance(0.1)) await clerk.put(key, `x ${id} ${n} y`);
    else await clerk.get(key);
    await cluster.elapse(random.between(...PAUSE_MS));
  }
}

export const KVRAFT_FUZZ_TESTS = [
  anyFaults('kvraft/service', { servers: 5 }),
  anyFaults('kvraft/snapshots', { servers: 3, maxRaftState: 1_000 }),
];
