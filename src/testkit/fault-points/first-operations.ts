import { linearizability } from '../../contract/services.ts';
import type { Reader, Service } from '../key-value/read-without-minorities.ts';
import type { Operations } from './store.ts';

/** Plays the simplest operations, one at a time. The run ends at the first wrong result, so its history is short. */
export async function firstOperations<Clerk extends Reader>(
  cluster: Service<Clerk>,
  operations: Operations<Clerk>,
): Promise<void> {
  for (const operate of operations.basics(cluster.clerk(), cluster.clerk())) {
    await cluster.soon(operate());
    cluster.expectLinearizable();
  }
}

/** The facts of a test that begins with a store's first operations. */
export const SWARM_FACTS = {
  title: 'small workloads with a fault at every point, and random faults',
  property: linearizability,
  isExtra: true,
  faults: [
    'each message of an operation lost or delayed in turn, while other clients go on',
    'outages of minutes',
    'random faults',
  ],
} as const;
