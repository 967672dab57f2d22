import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const M01: LabBug = {
  id: 'M01',
  name: 'no-atomic-rename',
  part: 'mapreduce',
  bug: 'Files are written in place.',
  rule: 'MapReduce lab, hints, and MapReduce §3.3: write a temporary file and rename it when it is complete',
  scenario: 'mapreduce/crash-in-write',
  expected: ['atomic output', 'sequential equivalence', 'clean output'],
  patches: [
    {
      file: 'mapreduce/files.ts',
      find: '  await files.write(temporary, content);\n  await files.rename(temporary, name);',
      replace: '  await files.write(temporary.slice(temporary.indexOf(name)), content);',
    },
  ],
};
