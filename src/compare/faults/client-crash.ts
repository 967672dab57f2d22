import { known } from '../../base/assert.ts';
import type { FaultPlan } from '../fault-plan.ts';

/** A client leaves locks, leases and half-written data behind, which others have to clean up (lectures 11 and 12). */
export const clientCrash: FaultPlan = {
  id: 'client-crash',
  title: 'every three seconds, the next client crashes, and restarts at once',
  kind: 'client-crash',
  strikesAgain: true,
  inject({ system: { clients }, cluster, strike }) {
    cluster.restart(known(clients[strike % clients.length], 'client'));
    return () => {};
  },
};
