import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const M16: LabBug = {
  id: 'M16',
  name: 'reduce-cleans-up',
  part: 'mapreduce',
  bug: 'A reduce task removes the files that it has read, and a file that is not there counts as empty.',
  rule: 'a task may run again until the coordinator has heard of its completion (MapReduce §3.3)',
  scenario: 'mapreduce/late-report',
  expected: ['stable output'],
  patches: [
    {
      file: 'mapreduce/run-reduce.ts',
      find: 'await files.read(intermediateName(map, reduce))',
      replace: "await files.read(intermediateName(map, reduce)).catch(() => '[]')",
    },
    {
      file: 'mapreduce/run-reduce.ts',
      find: '  await writeAtomically(env, outputName(number), output);',
      replace:
        '  await writeAtomically(env, outputName(number), output);\n  for (let map = 0; map < nMap; map++) await env.files.remove(intermediateName(map, number));',
    },
  ],
};
