import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const M07: LabBug = {
  id: 'M07',
  name: 'hash-partition',
  part: 'mapreduce',
  bug: 'Keys are distributed by a hash that differs between workers.',
  rule: 'MapReduce lab: ihash(key) % nReduce decides which reduce task a key belongs to',
  scenario: 'mapreduce/wc',
  expected: ['one reduce task per key', 'sequential equivalence'],
  patches: [
    {
      file: 'mapreduce/run-map.ts',
      find: 'parts[ihash(pair.key) % nReduce]',
      replace: 'parts[(ihash(pair.key) + env.pid) % nReduce]',
    },
  ],
};
