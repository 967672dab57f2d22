import { type AnyFault, kindOf } from '../../../harness/faults/registry.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { World } from '../../../harness/world.ts';

export function describeFault(fault: AnyFault, world: World): string {
  return kindOf(fault).describe(fault, (id) => world.node(id).spec.name);
}

/** Tells whether a server can talk with no majority of its group. */
export function isCutOff(server: SimNode, world: World, servers: readonly SimNode[]): boolean {
  const group = servers.filter((other) => groupName(other) === groupName(server));
  const reached = group.filter((other) => other === server || (isOpen(server, other) && isOpen(other, server)));
  return reached.length * 2 <= group.length;

  function isOpen(from: SimNode, to: SimNode): boolean {
    const { isEnabled, isCut } = world.network.link(from.id, to.id);
    return isEnabled && !isCut;
  }
}

/** `controller 1` → `controller `: servers of one group differ in their last number. */
function groupName({ spec }: SimNode): string {
  return spec.name.replace(/\d+$/, '');
}
