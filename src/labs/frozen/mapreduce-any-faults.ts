import { defineMapReduceTest } from '../mapreduce/define-mapreduce-test.ts';
import { reExecution } from '../mapreduce/properties.ts';
import { Swarm } from '../servers/swarm.ts';

const STEPS = 15;
/** Share of the steps that kill a worker. */
const KILL_SHARE = 0.4;

/** Workers are killed at any moment, and the network is disturbed. The coordinator keeps nothing on a disk. */
const anyFaults = defineMapReduceTest({
  name: 'mapreduce/any-faults',
  title: 'random faults of all kinds',
  property: reExecution,
  application: 'wc',
  isExtra: true,
  faults: ['every kind of fault that can be injected', 'workers killed and replaced'],
  async run({ cluster }) {
    const { coordinator, faults, random, workers, world } = cluster;
    const running = () => workers.filter(({ isAlive }) => isAlive);
    const target = {
      world,
      faults,
      leader: coordinator,
      get servers() {
        return [coordinator, ...running()];
      },
    };
    cluster.keepWorkers(3);
    await new Swarm(target, { crashes: false }).run(STEPS, () => {
      if (running().length > 0 && random.chance(KILL_SHARE)) cluster.crash(random.pick(running()));
    });
  },
});

export const MAPREDUCE_FUZZ_TESTS = [anyFaults];
