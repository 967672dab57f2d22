import type { LectureSystem, System } from '../system.ts';
import { addReplicatedMachine } from './replicated-machine.ts';

const REPLICAS = 3;
/** Time for the first leader's prepare, ms. */
const PREPARED_MS = 1_000;

/** Three acceptors and three proposers, which agree on one value. */
export const singleDecree: LectureSystem = {
  id: 'single-decree',
  title: 'Paxos for one value',
  programs: { module: 'paxos' },
  deploy(deployment) {
    const [acceptors, proposers] = [deployment.nextIds(3), deployment.nextIds(3, 3)];
    const add = (letter: string, program: string, ids: readonly number[]) =>
      ids.map((me, i) => deployment.add(`${letter}${i + 1}`, program, { me, acceptors, proposers }, i));
    return { servers: add('S', 'acceptor', acceptors), clients: add('P', 'proposer', proposers) };
  },
};

export const paxos: System = {
  id: 'paxos',
  title: 'Multi-Paxos',
  claims: ['linearizability'],
  tolerates: ['crash', 'partition', 'delivery', 'power-cut'],
  steps: ['read', 'write'],
  programs: { module: 'paxos' },
  sizes: { of: 'replicas', usual: REPLICAS, all: [3, 5, 7] },
  deploy(deployment, clients, size = REPLICAS) {
    const { leader, follower, ...deployed } = addReplicatedMachine(deployment, size, clients);
    return { ...deployed, leaders: () => [leader()], roles: { leader, follower }, warmUpMs: PREPARED_MS };
  },
};
