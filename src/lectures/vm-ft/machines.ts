import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Stage } from '../stage.ts';

/** The machines, of which the first one is the primary; and two clients. */
export interface Machines {
  primary: SimNode;
  backup: SimNode;
  one: SimNode;
  two: SimNode;
}

export function machinesOf(stage: Stage): Machines {
  const { system } = stage;
  const [primary, backup] = system.servers as [SimNode, SimNode];
  const [one, two] = system.clients as [SimNode, SimNode];
  stage.name({ C1: one, primary, backup, 'shared disk': stage.node('disk server'), C2: two });
  return { primary, backup, one, two };
}

/** Time in which the other machine notices a failure and goes live, ms. */
export const LIVE_MS = 1_000;

/** Tells whether something ends within a time. */
export async function endsWithin(stage: Stage, ms: number, work: Promise<unknown>): Promise<boolean> {
  return await Promise.race([work.then(() => true), stage.sleep(ms).then(() => false)]);
}
