import { expectPorcupine } from '../../testkit/key-value/versioned/expect-porcupine.ts';
import { RacingClients } from '../../testkit/key-value/versioned/racing-clients.ts';
import { workUntil } from '../../testkit/key-value/versioned/versioned-clerk.ts';
import { background } from '../../testkit/lab-test/background.ts';
import { withCauses } from '../../testkit/lab-test/failure.ts';
import { MIGRATION_CAUSES, type Shardkv1Cluster } from './cluster.ts';
import type { Controller } from './controller.ts';

export const KEY = 'k0';
const PUTS_PER_SECOND = 10;

/**
 * Lets clients write one key for some time, while something happens.
 *
 * @throws PropertyViolated when their history is not linearizable by the course's model.
 */
export async function raceOnOneKey(
  cluster: Shardkv1Cluster,
  race: { clients: number; forMs: number },
  happen: (clients: RacingClients) => Promise<void>,
): Promise<void> {
  const clients = new RacingClients(cluster, { ...race, keys: [KEY], putsPerSecond: PUTS_PER_SECOND });
  await Promise.all([clients.done, happen(clients)]);
  withCauses(MIGRATION_CAUSES, () => expectPorcupine(cluster.history.operations()));
}

const BETWEEN_MS = 200;

/** Lets clients work on keys of all shards while something happens. */
export async function workOnAllShards(
  cluster: Shardkv1Cluster,
  clients: number,
  happen: () => Promise<void>,
): Promise<void> {
  /** They lie in all shards. */
  const KEYS = Array.from({ length: 24 }, (_, i) => `k${i}`);
  let isOver = false;
  const clerks = Array.from({ length: cluster.world.variation.clients ?? clients }, () => cluster.clerk());
  const work = background(workUntil(cluster, clerks, { keys: KEYS, isOver: () => isOver }));
  await happen();
  isOver = true;
  await cluster.soon(work);
}

/** All groups but the first one start and join, one after the other, and leave again. */
export async function joinAndLeave(
  cluster: Shardkv1Cluster,
  controller: Controller,
  onStart?: (gid: number) => void,
): Promise<void> {
  const gids = cluster.gids.slice(1);
  for (const gid of gids) {
    cluster.start(gid);
    onStart?.(gid);
    await cluster.expectConfig(controller, await cluster.changed(controller.join(gid)));
    await cluster.sleep(BETWEEN_MS);
  }
  for (const gid of gids) {
    await cluster.expectConfig(controller, await cluster.changed(controller.leave(gid)));
    await cluster.sleep(BETWEEN_MS);
  }
}
