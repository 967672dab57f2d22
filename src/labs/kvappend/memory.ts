import type { AppendClerk, KvappendCluster } from './cluster.ts';
import { memoryIsFreed } from './contract.ts';
import { READER_BYTES, WRITER_BYTES } from './limits.ts';

export const SMALL_BYTES = 1_000;
/** The course has 100,000 clients. Fewer show the same growth. */
const CLIENTS = 2_000;
/** The course's tests with many operations give a server this time to tidy up. */
const TIDY_MS = 1_000;
/** Those with large values measure at once. A message that is under way arrives in this time. */
const AT_ONCE_MS = 10;

/** Work of clerks, and the memory that a server may keep of it. */
export interface MemoryWork {
  /** A function is called after the work. */
  growthBytesMax: number | ((cluster: KvappendCluster) => number);
  /** Does the course's test measure right after the work? */
  isAtOnce?: boolean;
  work(one: AppendClerk, other: AppendClerk, cluster: KvappendCluster): Promise<void>;
}

/** @throws PropertyViolated when the server keeps too much of the work. */
export async function expectGrowth(
  cluster: KvappendCluster,
  { growthBytesMax, isAtOnce, work }: MemoryWork,
): Promise<void> {
  const [one, other] = [cluster.clerk(), cluster.clerk()];
  const weigh = async (afterMs: number) => {
    await cluster.sleep(afterMs);
    return Number(await cluster.world.call(cluster.server, 'weighKept', []));
  };
  // Tables of types and the like are made by the first call of each kind, and do not count.
  for (const op of ['put', 'append', 'get'] as const) await one[op]('first', op);
  const before = await weigh(TIDY_MS);
  await work(one, other, cluster);
  const growth = (await weigh(isAtOnce ? AT_ONCE_MS : TIDY_MS)) - before;
  const most = typeof growthBytesMax === 'number' ? growthBytesMax : growthBytesMax(cluster);
  // A server that keeps nothing at all must not pass.
  await other.get('first');
  await other.get('k');
  if (growth <= most) return;
  cluster.failOrWarn(memoryIsFreed, {
    kind: 'server-grows',
    node: cluster.server.spec.name,
    growth,
    most,
  });
}

/** Lets many new clerks make one call each. Their key is not in the history. */
async function sendCrowd(cluster: KvappendCluster, op: 'get' | 'put'): Promise<void> {
  const crowd = cluster.addClient('crowd', 'kvappendCrowd');
  await cluster.soon(cluster.world.call(crowd, op, ['crowd', 'v'.repeat(SMALL_BYTES), CLIENTS]), CLIENTS * 50);
}

export const crowdOfWriters: MemoryWork = {
  growthBytesMax: WRITER_BYTES * CLIENTS,
  work: (_one, _other, cluster) => sendCrowd(cluster, 'put'),
};

export const crowdOfReaders: MemoryWork = {
  growthBytesMax: READER_BYTES * CLIENTS,
  work: (_one, _other, cluster) => sendCrowd(cluster, 'get'),
};
