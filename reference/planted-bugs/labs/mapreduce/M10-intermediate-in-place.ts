import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const M10: LabBug = {
  id: 'M10',
  name: 'intermediate-in-place',
  part: 'mapreduce',
  bug: 'Map tasks write their files in place, and reduce tasks take what they can read.',
  rule: 'MapReduce lab, hints, and MapReduce §3.3: nobody may observe a file that is being written, also when a map task is run again',
  scenario: 'mapreduce/late-map',
  expected: ['sequential equivalence'],
  patches: [
    {
      file: 'mapreduce/run-map.ts',
      find: 'writeAtomically(env, intermediateName(number, reduce), JSON.stringify(part))',
      replace:
        "env.files.write(intermediateName(number, reduce), part.map((pair) => JSON.stringify(pair)).join('\\n'))",
    },
    {
      file: 'mapreduce/run-reduce.ts',
      find: '    const pairs: KeyValue[] = JSON.parse(await files.read(intermediateName(map, reduce)));',
      replace:
        "    const lines = (await files.read(intermediateName(map, reduce))).split('\\n');\n    const pairs: KeyValue[] = lines.flatMap((line) => {\n      try {\n        return [JSON.parse(line)];\n      } catch {\n        return [];\n      }\n    });",
    },
  ],
};
