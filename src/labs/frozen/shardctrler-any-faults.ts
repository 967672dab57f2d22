import { Swarm } from '../servers/swarm.ts';
import { changeConcurrently } from '../shardctrler/change-concurrently.ts';
import { defineShardCtrlerTest } from '../shardctrler/define-shardctrler-test.ts';
import { exactlyOnce } from '../shardctrler/properties.ts';

const STEPS = 20;

/** Groups join and leave while faults of all kinds come and go. */
const anyFaults = defineShardCtrlerTest({
  name: 'shardctrler/any-faults',
  title: 'random faults of all kinds',
  property: exactlyOnce,
  isExtra: true,
  faults: ['every kind of fault that can be injected'],
  minimum: { configs: 1 },
  async run({ cluster, admin }) {
    const [outcome] = await Promise.all([
      changeConcurrently(cluster, { clerks: 3, rounds: 10, pauseMs: 100 }),
      new Swarm(cluster).run(STEPS),
    ]);
    await admin.review(outcome.changes, outcome.staying);
  },
});

export const SHARDCTRLER_FUZZ_TESTS = [anyFaults];
