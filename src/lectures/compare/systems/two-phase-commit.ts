import { known } from '../../../base/assert.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { ELECTION_MS } from '../leader-watch.ts';
import type { System } from '../system.ts';

/** Number of participants, each with a shard of the records. */
const PARTICIPANTS = 3;

interface Settings {
  /** Number of servers of every coordinator: 1 with a log on its disk, or 3 with a log in Paxos. */
  coordinatorReplicas?: number;
  /** 1: transactions lock every record before they use any. */
  simpleLocking?: number;
}

/** Participants at all sites, and a coordinator at every site for the clients there. */
export function twoPhaseCommitWith({ coordinatorReplicas = 1, simpleLocking = 0 }: Settings): System {
  const title = simpleLocking === 0 ? 'two-phase locking and commit' : 'simple locking, two-phase commit';
  return {
    id: '2pc',
    title: coordinatorReplicas === 1 ? title : `${title}, ${coordinatorReplicas} replicas of each coordinator`,
    claims: ['strict-serializability'],
    tolerates: ['crash', 'crashes', 'partition', 'delivery', 'power-cut', 'client-crash'],
    steps: ['read', 'write', 'add'],
    severalSteps: 'always',
    settings: { coordinatorReplicas, simpleLocking },
    mayBeZero: ['simpleLocking'],
    with: twoPhaseCommitWith,
    programs: { module: 'two-phase-commit' },
    sizes: { of: 'participants', usual: PARTICIPANTS, all: [1, 3, 6, 12] },
    deploy(deployment, clients, size = PARTICIPANTS) {
      const { sites, world } = deployment;
      const participants = deployment.nextIds(size);
      const coordinators = sites.map((_, i) => deployment.nextIds(coordinatorReplicas, size + i * coordinatorReplicas));
      const shards = participants.map((_, i) =>
        deployment.addServer(`participant ${i}`, 'participant', { coordinators }, i),
      );
      const servers = coordinators.map((group, number) =>
        group.map((_, me) => {
          const name = coordinatorReplicas === 1 ? `coordinator ${number}` : `coordinator ${number} replica ${me}`;
          return deployment.addServer(name, 'coordinator', { number, participants, servers: group, me }, number + me);
        }),
      );
      const leads = new Map<number, boolean>();
      world.observers.add({ onRole: (node, _term, isLeader) => void leads.set(node.id, isLeader) });
      const [first] = servers as [SimNode[]];
      return {
        servers: [...shards, ...servers.flat()],
        clients: deployment.addClients(clients, (client) => ({
          coordinator: coordinators[client % sites.length],
          locking: simpleLocking === 0 ? 'two-phase' : 'simple',
        })),
        roles: {
          coordinator: () => first.find(({ id }) => leads.get(id)) ?? known(first[0], 'coordinator'),
          participant: () => known(shards[0], 'participant'),
        },
        warmUpMs: coordinatorReplicas === 1 ? 10 : ELECTION_MS,
      };
    },
  };
}

export const twoPhaseCommit = twoPhaseCommitWith({});
