import { known } from '../../base/assert.ts';
import { SERVER } from '../../harness/machine/machine.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { System } from '../system.ts';

/** Number of participants, each with a shard of the records. */
const PARTICIPANTS = 3;
/** Time in which replicated coordinators elect their leaders, ms. */
const ELECTION_MS = 2_000;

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
      const { sites, nextId, world } = deployment;

      const participants = Array.from({ length: size }, (_, i) => nextId + i);
      const coordinators = sites.map((_, number) =>
        Array.from({ length: coordinatorReplicas }, (_, i) => nextId + size + number * coordinatorReplicas + i),
      );
      const machine = SERVER;
      const shards = participants.map((_, i) =>
        deployment.add({
          ...{ name: `participant ${i}`, program: 'participant', site: deployment.siteAt(i), machine },
          options: { coordinators },
        }),
      );
      const servers = coordinators.map((group, number) =>
        group.map((_, me) =>
          deployment.add({
            name: coordinatorReplicas === 1 ? `coordinator ${number}` : `coordinator ${number} replica ${me}`,
            ...{ program: 'coordinator', site: deployment.siteAt(number + me), machine },
            options: { number, participants, servers: group, me },
          }),
        ),
      );
      const leads = new Map<number, boolean>();
      world.observers.add({ onRole: (node, _term, isLeader) => void leads.set(node.id, isLeader) });
      const [first] = servers as [SimNode[]];
      return {
        servers: [...shards, ...servers.flat()],
        clients: deployment.addClients(clients, (site) => ({
          coordinator: coordinators[site],
          locking: simpleLocking === 0 ? 'two-phase' : 'simple',
        })),
        perform: (client, request) => deployment.request(client, request),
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
