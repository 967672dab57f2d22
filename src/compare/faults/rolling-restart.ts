import { known } from '../../base/assert.ts';
import type { FaultPlan } from '../fault-plan.ts';

/** Restarts as for an upgrade. In the end, the data has only survived if every repair was complete. */
export const rollingRestart: FaultPlan = {
  id: 'rolling-restart',
  title: 'every three seconds, the next server crashes for a second',
  kind: 'crash',
  strikesAgain: true,
  inject({ system: { servers }, cluster, strike }) {
    const server = known(servers[strike % servers.length], 'server');
    cluster.crash(server);
    return () => cluster.restart(server);
  },
};
