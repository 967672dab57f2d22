import type { World } from '../../harness/world.ts';
import { knownOutcome } from '../../testkit/contract/kvsrv.ts';
import { linearizability } from '../../testkit/contract/services.ts';
import { situation } from '../../testkit/fault-points/situation.ts';
import { Burst, keepBusy, splitAtRandom } from '../../testkit/key-value/keep-busy.ts';
import { AROUND_CONFIRMATION } from '../../testkit/key-value/read-around-confirmation.ts';
import { ELECTION_MS } from '../../testkit/key-value/service-group.ts';
import { expectSizes } from '../../testkit/key-value/sizes.ts';
import { certainRefusal } from '../../testkit/key-value/versioned/certain-refusal.ts';
import { putNext, type VersionedClerk } from '../../testkit/key-value/versioned/versioned-clerk.ts';
import { background } from '../../testkit/lab-test/background.ts';
import type { ShortRuns } from '../../testkit/lab-test/lab-test.ts';
import { crashAllFor } from '../../testkit/servers/group-steps.ts';
import type { Kvraft1Cluster } from './cluster.ts';
import type { GenericTestOptions } from './generic-test.ts';
import { KVRAFT1 } from './lab.ts';

type Disturbances = GenericTestOptions & { clients: number };

const ROUNDS = 2;
const ROUND_MS = 2_500;

/** Partitions or crashes the servers while clients wait for answers. */
async function disturbUnderLoad(cluster: Kvraft1Cluster, options: Disturbances): Promise<void> {
  const { crashes = false, partitions = false, keys = 1 } = options;
  const clerks = Array.from({ length: cluster.world.variation.clients ?? options.clients }, () => cluster.clerk());
  const reader = cluster.clerk();
  for (let round = 0; round < ROUNDS; round++) {
    const burst = new Burst();
    const clients = clerks.map((clerk, client) => work(cluster.world, clerk, `${client} ${round}`, burst, keys));
    const allDone = background(Promise.all(clients));
    const busy = { burst, forMs: ROUND_MS / 2 };
    const disturbed = partitions ? { ...busy, disturb: () => splitAtRandom(cluster) } : busy;
    await keepBusy(cluster, disturbed);
    if (crashes) {
      // Operations are under way, and go on when the servers are back.
      burst.start(clerks.length);
      await cluster.sleep(cluster.random.between(0, 20));
      await crashAllFor(cluster, ELECTION_MS);
    }
    await keepBusy(cluster, disturbed);
    if (partitions) cluster.connectAll();
    burst.end();
    await cluster.soon(allDone);
    for (let key = 0; key < Math.min(keys, clerks.length); key++) await cluster.soon(reader.get(`k${key}`));
    expectSizes(cluster);
  }
}

/** One client. It puts over the version that it has seen last, and looks again when that was refused. @param name makes its values unique. */
async function work(world: World, clerk: VersionedClerk, name: string, burst: Burst, keys: number): Promise<void> {
  const random = world.stream(`client ${name}`);
  const versions = new Map<string, number>();
  for (let n = 0; await burst.turn(); n++) {
    const key = `k${keys === 1 ? 0 : random.int(0, keys - 1)}`;
    const version = versions.get(key);
    versions.set(
      key,
      version === undefined || random.chance(0.2)
        ? (await clerk.get(key)).version
        : await putNext(clerk, { key, value: `${name} ${n}`, version }),
    );
  }
}

/** The course's clients have finished before its tests partition or crash the servers. These clients have not. */
function underLoad(maxRaftState: number): ShortRuns[] {
  const run = (what: string, options: Disturbances) =>
    situation(KVRAFT1, {
      ...options,
      what: `clients put and get in bursts, while ${what}`,
      property: linearizability,
      servers: 5,
      maxRaftState,
      minimum: { operations: options.clients },
      run: ({ cluster }) => disturbUnderLoad(cluster, options),
    });
  return [
    run('the servers are partitioned', { clients: 5, partitions: true }),
    run('the servers crash', { clients: 5, crashes: true }),
    run('messages are lost, and the servers crash and are partitioned', {
      clients: 8,
      keys: 4,
      crashes: true,
      partitions: true,
      isUnreliable: true,
    }),
  ];
}

/** The scripted short runs of the part without snapshots. */
export const SERVICE_SITUATIONS: readonly ShortRuns[] = [
  situation(KVRAFT1, AROUND_CONFIRMATION),
  situation(KVRAFT1, {
    what: 'a client sends a put with a stale version, on a network without faults',
    property: knownOutcome,
    minimum: { operations: 1 },
    run: ({ cluster }) => certainRefusal(cluster),
  }),
  ...underLoad(-1),
];

/** Those of the part with snapshots. */
export const SNAPSHOT_SITUATIONS: readonly ShortRuns[] = underLoad(1_000);
