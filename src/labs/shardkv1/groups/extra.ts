import { firstOperations, SWARM_FACTS, TestList, VERSIONS } from '../../../testkit/verbs.ts';
import { SHARDKV1 } from '../lab.ts';
import { GROUP_RUNS } from '../short-runs/series.ts';

/** Our own tests of shard groups. */
export const tests = new TestList(SHARDKV1, 'shardkv1/groups', { isExtra: true });

tests.add('late-steps', 'lost, late and duplicated steps of a shard’s move do no harm', {
  ...SWARM_FACTS,
  groups: 1,
  minimum: { operations: 10 },
  run: ({ cluster }) => firstOperations(cluster, VERSIONS),
  shortRuns: GROUP_RUNS,
});
