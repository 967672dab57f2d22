import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const M15: LabBug = {
  id: 'M15',
  name: 'counted-twice',
  part: 'mapreduce',
  bug: 'A task that two workers complete counts twice.',
  rule: 'a phase is over when each of its tasks has been completed',
  scenario: 'mapreduce/late-map',
  expected: ['job completion', 're-execution', 'reduce after maps'],
  patches: [
    {
      file: 'mapreduce/task-table.ts',
      find: "    if (this.tasks[number]?.state === 'completed') return;\n",
      replace: '',
    },
  ],
};
