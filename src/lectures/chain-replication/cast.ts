import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Stage } from '../stage.ts';

/** The servers in the order of the first configuration, with primary/backup the primary first; and two clients. */
type Cast = Record<'head' | 'middle' | 'tail' | 'one' | 'two', SimNode> & { managers: readonly SimNode[] };

export function castOf(stage: Stage): Cast {
  const { system } = stage;
  const [head, middle, tail, ...managers] = system.servers as [SimNode, SimNode, SimNode, ...SimNode[]];
  const [one, two] = system.clients as [SimNode, SimNode];
  const isChain = (head.spec.options as { scheme: string }).scheme !== 'primary-backup';
  const servers = isChain ? { head, middle, tail } : { primary: head, 'backup 1': middle, 'backup 2': tail };
  stage.name({ C1: one, ...servers, C2: two, CFG: managers });
  return { head, middle, tail, managers, one, two };
}

/** Time in which the configuration service notices a failure and names a new configuration, ms. */
export const RECONFIGURED_MS = 1_500;

/** Lets a client begin a write that it may not live to see confirmed. */
export function beginWrite(stage: Stage, client: SimNode, key: string, value: string): void {
  void stage.call(client, 'request', { id: 'unfinished', steps: [{ op: 'write', key, value }] });
}
