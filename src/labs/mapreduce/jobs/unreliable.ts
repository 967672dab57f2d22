import { defineMapReduceTest } from '../define-mapreduce-test.ts';
import { sequentialEquivalence } from '../properties.ts';

export const unreliable = defineMapReduceTest({
  name: 'mapreduce/unreliable',
  title: 'the output is correct on a network that loses requests and replies',
  property: sequentialEquivalence,
  application: 'wc',
  isExtra: true,
  faults: ['unreliable network'],
  minimumFaults: { 'network-mode': 1 },
  async run({ cluster }) {
    cluster.faults.inject({ kind: 'network-mode', isReliable: false });
    // A worker that gets no answer may believe that the coordinator has ended, and leave.
    cluster.keepWorkers(3);
  },
});
