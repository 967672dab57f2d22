import type { System } from '../system.ts';
import { addReplicatedMachine } from './replicated-machine.ts';

const REPLICAS = 4;
/** A lying primary begins to forge requests after this time, ms. That gets it replaced; its other lies do not. */
const FORGERY_MS = 2_000;

export const pbft: System = {
  id: 'pbft',
  title: 'PBFT: one of four replicas may be Byzantine',
  claims: ['linearizability'],
  tolerates: ['crash', 'partition', 'delivery', 'power-cut', 'lies'],
  steps: ['read', 'write'],
  // A request takes 29 messages, each of which is signed and checked.
  load: { clientsMax: 12, requestsMax: 300 },
  programs: { module: 'pbft' },
  sizes: { of: 'replicas', usual: REPLICAS, all: [4, 7] },
  deploy(deployment, clients, size = REPLICAS) {
    const { world } = deployment;
    const { leader, follower, ...deployed } = addReplicatedMachine(deployment, size, clients);
    const letPrimaryLie = () => {
      const liar = leader();
      const tell = (...lies: string[]) => void world.call(liar, 'lie', lies);
      tell('wrong results', 'two stories');
      const forgery = world.scheduler.scheduleTask(FORGERY_MS, () => tell('wrong results', 'forged writes'));
      return () => {
        forgery.isCancelled = true;
        tell();
      };
    };
    return {
      ...deployed,
      roles: { primary: leader, backup: follower },
      actions: { 'lying-primary': letPrimaryLie },
    };
  },
};
