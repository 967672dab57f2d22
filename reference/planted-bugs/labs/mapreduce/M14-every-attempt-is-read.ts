import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const M14: LabBug = {
  id: 'M14',
  name: 'every-attempt-is-read',
  part: 'mapreduce',
  bug: 'Each worker writes intermediate files of its own, and reduce tasks read all that there are.',
  rule: 'MapReduce §3.3: the output of one attempt counts, whichever that is',
  scenario: 'mapreduce/straggler',
  expected: ['sequential equivalence'],
  patches: [
    {
      file: 'mapreduce/run-map.ts',
      find: 'intermediateName(number, reduce)',
      replace: "intermediateName(number, reduce) + '-' + env.pid",
    },
    {
      file: 'mapreduce/run-reduce.ts',
      find: '    const pairs: KeyValue[] = JSON.parse(await files.read(intermediateName(map, reduce)));\n',
      replace:
        "    const names = (await files.list()).filter((name) => name.startsWith(intermediateName(map, reduce) + '-'));\n    const pairs: KeyValue[] = [];\n    for (const name of names) pairs.push(...JSON.parse(await files.read(name)));\n",
    },
  ],
};
