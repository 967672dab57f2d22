import { Burst } from '../../testkit/key-value/burst.ts';
import type { GenericOptions } from '../../testkit/key-value/generic-definition.ts';
import { keepBusy, splitAtRandom } from '../../testkit/key-value/keep-busy.ts';
import { ELECTION_MS } from '../../testkit/key-value/service-group.ts';
import { expectSizes } from '../../testkit/key-value/sizes.ts';
import { putNext } from '../../testkit/key-value/versioned/put-next.ts';
import type { VersionedClerk } from '../../testkit/key-value/versioned/versioned-clerk.ts';
import { background } from '../../testkit/lab-test/background.ts';
import type { Kvraft1Cluster } from './cluster.ts';

export interface Disturbances extends Pick<GenericOptions, 'clients' | 'partitions'> {
  /** Do all servers crash in every round, while clients wait for answers? */
  crashes?: boolean;
  /** The number of keys among which clients choose; absent: one, which all of them write. */
  keys?: number;
}

const ROUNDS = 2;
const ROUND_MS = 2_500;

/** Partitions or crashes the servers while clients wait for answers. */
export async function disturbUnderLoad(cluster: Kvraft1Cluster, options: Disturbances): Promise<void> {
  const { crashes = false, partitions = false, keys = 1 } = options;
  const clerks = Array.from({ length: cluster.world.variation.clients ?? options.clients }, () => cluster.clerk());
  const reader = cluster.clerk();
  for (let round = 0; round < ROUNDS; round++) {
    const burst = new Burst();
    const clients = clerks.map((clerk, client) => work({ cluster, clerk, burst, keys, name: `${client} ${round}` }));
    const allDone = background(Promise.all(clients));
    const busy = { burst, forMs: ROUND_MS / 2 };
    const disturbed = partitions ? { ...busy, disturb: () => splitAtRandom(cluster) } : busy;
    await keepBusy(cluster, disturbed);
    if (crashes) {
      // Operations are under way, and go on when the servers are back.
      burst.start(clerks.length);
      await cluster.sleep(cluster.random.between(0, 20));
      cluster.crashAll();
      await cluster.sleep(ELECTION_MS);
      cluster.restartAll();
    }
    await keepBusy(cluster, disturbed);
    if (partitions) cluster.heal();
    burst.end();
    await cluster.soon(allDone);
    for (let key = 0; key < Math.min(keys, clerks.length); key++) await cluster.soon(reader.get(`k${key}`));
    expectSizes(cluster);
  }
}

interface Work {
  cluster: Kvraft1Cluster;
  clerk: VersionedClerk;
  burst: Burst;
  keys: number;
  /** Makes the values of this client in this round unique. */
  name: string;
}

/** One client. It puts over the version that it has seen last, and looks again when that was refused. */
async function work({ cluster, clerk, burst, keys, name }: Work): Promise<void> {
  const random = cluster.world.stream(`client ${name}`);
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
