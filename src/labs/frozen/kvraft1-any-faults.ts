import { swarmTest } from '../kvraft1/swarm-test.ts';

export const KVRAFT1_FUZZ_TESTS = [
  swarmTest({ name: 'kvraft1/service/any-faults', operations: 1 }),
  swarmTest({ name: 'kvraft1/snapshots/any-faults', maxRaftState: 1_000, operations: 1 }),
];
