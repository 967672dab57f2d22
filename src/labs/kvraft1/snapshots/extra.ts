import { TestList } from '../../../testkit/verbs.ts';
import { KVRAFT1 } from '../lab.ts';
import { swarmTest } from '../swarm-test.ts';

/** Our own tests of the key/value service with snapshots. */
export const tests = new TestList();

tests.add(KVRAFT1, {
  name: 'kvraft1/snapshots/swarm',
  holdRuns: 1,
  ...swarmTest({ maxRaftState: 1_000 }),
});
