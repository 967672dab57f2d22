import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const M02: LabBug = {
  id: 'M02',
  name: 'reduce-before-maps',
  part: 'mapreduce',
  bug: 'Reduce tasks are handed out before all maps are done.',
  rule: 'MapReduce lab, hints: reduces cannot start until the last map has finished',
  scenario: 'mapreduce/straggler',
  expected: ['reduce after maps', 'sequential equivalence'],
  patches: [
    {
      file: 'mapreduce/coordinator.ts',
      find: "    if (!maps.isCompleted) {\n      const number = maps.assign(Date.now());\n      return number < 0 ? { task: 'wait' } : { task: 'map', number, file: files[number] as string, nReduce };\n    }",
      replace:
        "    if (!maps.isCompleted) {\n      const number = maps.assign(Date.now());\n      if (number >= 0) return { task: 'map', number, file: files[number] as string, nReduce };\n    }",
    },
    {
      file: 'mapreduce/run-reduce.ts',
      find: '    const pairs: KeyValue[] = JSON.parse(await files.read(intermediateName(map, reduce)));',
      replace:
        "    const pairs: KeyValue[] = JSON.parse(await files.read(intermediateName(map, reduce)).catch(() => '[]'));",
    },
  ],
};
