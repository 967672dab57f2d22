import { expectPorcupine } from '../../testkit/key-value/versioned/expect-porcupine.ts';
import { RacingClients } from '../../testkit/key-value/versioned/racing-clients.ts';
import { withCauses } from '../../testkit/lab-test/failure.ts';
import type { Shardkv1Cluster } from './cluster.ts';
import { MIGRATION_CAUSES } from './migration-causes.ts';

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
