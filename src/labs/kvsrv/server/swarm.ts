import { linearizability } from '../../key-value/properties.ts';
import { workUntil } from '../../key-value/versioned/work-until.ts';
import { background } from '../../lab-test/background.ts';
import { requireMinimum } from '../../lab-test/require-minimum.ts';
import { Swarm } from '../../servers/swarm.ts';
import { defineKvsrvTest } from '../define-kvsrv-test.ts';

const CLIENTS = 5;
const STEPS = 15;

export const swarm = defineKvsrvTest({
  name: 'kvsrv/swarm',
  title: 'a random mix of faults',
  property: linearizability,
  isExtra: true,
  faults: ['five kinds of random faults, two at a time'],
  minimum: { operations: 4 * CLIENTS },
  async run({ cluster }) {
    let isOver = false;
    const clerks = Array.from({ length: CLIENTS }, () => cluster.newClerk());
    const work = background(workUntil(cluster, clerks, { keys: ['k'], isOver: () => isOver }));
    // The server keeps nothing on a disk, so nobody crashes.
    const nodes = [cluster.server, ...clerks.map(({ node }) => node)];
    const disturber = new Swarm({ world: cluster.world, faults: cluster.faults, servers: nodes }, { crashes: false });
    await disturber.run(STEPS);
    isOver = true;
    await cluster.soon(work);
    requireMinimum(disturber.minimums(STEPS));
  },
});
