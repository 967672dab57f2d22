import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { DeployedLectureSystem, Deployment, LectureSystem, System } from '../system.ts';

interface DeployedVmFt extends DeployedLectureSystem {
  /** The two machines. The guest boots on the first one. */
  servers: readonly [SimNode, SimNode];
}

/** Puts a guest on two machines at different sites, if there are any, with a shared disk at the first one. */
function deployGuest(deployment: Deployment, clients: number, guest: string, guestOptions: unknown): DeployedVmFt {
  const { nextId } = deployment;
  const [first, second, disk] = [nextId, nextId + 1, nextId + 2];
  const machine = (name: string, me: number, other: number) =>
    deployment.addServer(name, 'machine', { me, other, disk, isFirst: me === first, guest, guestOptions }, me - first);
  const servers = [machine('machine A', first, second), machine('machine B', second, first)] as const;
  deployment.addServer('disk server', 'disk', null);
  return {
    servers,
    clients: deployment.addClients(clients, () => ({ machines: [first, second], guest })),
    warmUpMs: 10,
  };
}

/** A guest for questions, with an API of its own. */
export function guestOnVmFt(guest: string, guestOptions: unknown): LectureSystem {
  return {
    id: 'vm-ft',
    title: 'VMware FT',
    programs: { module: 'vm-ft' },
    deploy: (deployment, clients) => deployGuest(deployment, clients, guest, guestOptions),
  };
}

export const vmFt: System = {
  id: 'vm-ft',
  title: 'VMware FT: the at-most-once server on a primary and a backup',
  claims: ['linearizability'],
  tolerates: ['crash', 'crashes', 'partition', 'delivery', 'power-cut', 'client-crash', 'drift'],
  steps: ['read', 'write', 'append'],
  programs: { module: 'vm-ft' },
  deploy(deployment, clients) {
    const { servers, ...deployed } = deployGuest(deployment, clients, 'key-value', {});
    let primary: SimNode = servers[0];
    deployment.world.observers.add({
      onObserve(node) {
        primary = node;
      },
    });
    return {
      ...deployed,
      servers,
      roles: {
        primary: () => primary,
        backup: () => (primary === servers[0] ? servers[1] : servers[0]),
      },
    };
  },
};
