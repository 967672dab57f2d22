import { linearizability } from '../../../contract/services.ts';
import { background, requireMinimum, TestList, workUntil } from '../../../testkit/verbs.ts';
import { SHARDKV1 } from '../../shardkv1/lab.ts';
import { atEveryStep } from '../every-step.ts';
import { rivalAppears } from '../step-faults.ts';
import { Swarm } from '../swarm.ts';

/** The tests that changed in edition 10, as they were before. */
export const tests = new TestList();

const CLIENTS = 4;
const KEYS = Array.from({ length: 12 }, (_, i) => `k${i}`);
const STEPS = 10;

tests.add(SHARDKV1, {
  name: 'shardkv1/concurrent/swarm',
  title: 'a random mix of faults, while two controllers change the configuration',
  holdRuns: 1,
  property: linearizability,
  groups: 3,
  maxRaftState: 1_000,
  isExtra: true,
  faults: ['five kinds of random faults in each of two groups, two at a time'],
  minimum: { operations: CLIENTS + KEYS.length },
  async run({ cluster, controller }) {
    cluster.start(2, 3);
    let isOver = false;
    const clerks = Array.from({ length: cluster.world.variation.clients ?? CLIENTS }, () => cluster.newClerk());
    const work = background(workUntil(cluster, clerks, { keys: KEYS, isOver: () => isOver, pauseMs: [0, 100] }));
    const other = cluster.newController();
    await cluster.changed(other.initController());
    const changing = background(
      Promise.all(
        [controller, other].map(async (each, i) => {
          while (!isOver) {
            await each.join(2 + i);
            await each.leave(2 + i);
          }
        }),
      ),
    );
    const disturbers = [1, 2].map((gid) => new Swarm(cluster.group(gid)));
    await Promise.all(disturbers.map((disturber) => disturber.run(STEPS)));
    isOver = true;
    await cluster.changed(changing, 60_000);
    await cluster.soon(work);
    for (const key of KEYS) await cluster.soon(cluster.newClerk().get(key));
    for (const disturber of disturbers) requireMinimum(disturber.minimums(STEPS));
  },
  end: atEveryStep(rivalAppears),
});
