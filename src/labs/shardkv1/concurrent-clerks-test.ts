import { linearizability } from '../key-value/properties.ts';
import { workUntil } from '../key-value/versioned/work-until.ts';
import { background } from '../lab-test/background.ts';
import type { LabTest } from '../lab-test/lab-test.ts';
import type { Shardkv1Cluster } from './cluster.ts';
import { defineShardkv1Test } from './define-shardkv1-test.ts';
import { joinAndLeave } from './many-groups-test.ts';

/** They lie in all shards. */
const KEYS = Array.from({ length: 24 }, (_, i) => `k${i}`);

export interface ConcurrentClerksOptions {
  name: string;
  title: string;
  clients: number;
  isUnreliable?: boolean;
}

/** Clients work on keys of all shards while eight groups join and leave. */
export function concurrentClerksTest(options: ConcurrentClerksOptions): LabTest {
  return defineShardkv1Test({
    ...options,
    property: linearizability,
    groups: 9,
    minimum: { operations: 10 * options.clients },
    run: ({ cluster, controller }) =>
      workOnAllShards(cluster, options.clients, () => joinAndLeave(cluster, controller)),
  });
}

/** Lets clients work on keys of all shards while something happens. */
export async function workOnAllShards(
  cluster: Shardkv1Cluster,
  clients: number,
  happen: () => Promise<void>,
): Promise<void> {
  let isOver = false;
  const clerks = Array.from({ length: cluster.world.variation.clients ?? clients }, () => cluster.newClerk());
  const work = background(workUntil(cluster, clerks, { keys: KEYS, isOver: () => isOver, pauseMs: [0, 200] }));
  await happen();
  isOver = true;
  await cluster.soon(work);
}
