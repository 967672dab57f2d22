import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const M03: LabBug = {
  id: 'M03',
  name: 'no-timeout',
  part: 'mapreduce',
  bug: 'A task whose worker is gone is never given to another one.',
  rule: 'MapReduce lab and MapReduce §3.3: give a task to another worker after ten seconds',
  scenario: 'mapreduce/crash',
  expected: ['re-execution', 'job completion'],
  patches: [
    {
      file: 'mapreduce/task-table.ts',
      find: "task.state === 'idle' || (task.state === 'in-progress' && nowMs - task.sinceMs >= TASK_TIMEOUT_MS),",
      replace: "task.state === 'idle' || nowMs < -TASK_TIMEOUT_MS,",
    },
  ],
};
