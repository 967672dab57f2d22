import type { LabTest } from '../lab-test/lab-test.ts';
import type { TestDefinition } from '../lab-test/test-definition.ts';
import { defineKvappendTest } from './define-kvappend-test.ts';
import { oneAtATime } from './properties.ts';

const OPERATIONS = 40;
const MIX = ['append', 'append', 'append', 'append', 'get', 'get', 'get', 'put'] as const;

interface Workload extends Omit<TestDefinition, 'property'> {
  clients: number;
  keys: readonly string[];
}

/** Clients append, get and put. In the end a new clerk reads every key (Go: `GenericTest`). */
function workloadTest({ clients, keys, ...definition }: Workload): LabTest {
  return defineKvappendTest({
    ...definition,
    property: oneAtATime,
    minimum: { operations: clients * OPERATIONS },
    async run({ cluster }) {
      const work = Array.from({ length: clients }, async (_, client) => {
        const clerk = cluster.newClerk();
        for (let n = 0; n < OPERATIONS; n++) {
          await clerk[cluster.random.pick(MIX)](cluster.random.pick(keys), `x ${client} ${n} y`);
        }
      });
      await Promise.all(work);
      const reader = cluster.newClerk();
      for (const key of keys) await reader.get(key);
    },
  });
}

const KEYS = ['0', '1', '2'];

export const WORKLOAD_TESTS: readonly LabTest[] = [
  {
    name: 'kvappend/basic',
    title: 'one client: gets, puts and appends return the right values',
    clients: 1,
    keys: KEYS,
  },
  {
    name: 'kvappend/concurrent',
    title: 'many clients: concurrent gets, puts and appends are linearizable',
    clients: 5,
    keys: KEYS,
  },
  { name: 'kvappend/unreliable', title: 'unreliable net, many clients', clients: 5, keys: KEYS, isUnreliable: true },
  {
    name: 'kvappend/unreliable-one-key',
    title: 'concurrent append to same key, unreliable: exactly once on a lossy network',
    clients: 5,
    keys: ['k'],
    isUnreliable: true,
  },
].map(workloadTest);
