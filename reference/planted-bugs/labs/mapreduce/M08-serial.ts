import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const M08: LabBug = {
  id: 'M08',
  name: 'serial',
  part: 'mapreduce',
  bug: 'The coordinator gives out a task only when no other is in progress.',
  rule: 'MapReduce §3.1: tasks run in parallel',
  scenario: 'mapreduce/map-parallelism',
  expected: ['parallel maps', 'parallel reduces', 'job completion'],
  patches: [
    {
      file: 'mapreduce/task-table.ts',
      find: '    const number = this.tasks.findIndex(',
      replace:
        "    const isBusy = this.tasks.some((task) => task.state === 'in-progress' && nowMs - task.sinceMs < TASK_TIMEOUT_MS);\n    if (isBusy) return -1;\n    const number = this.tasks.findIndex(",
    },
  ],
};
