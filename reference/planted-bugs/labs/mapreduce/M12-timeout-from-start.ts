import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const M12: LabBug = {
  id: 'M12',
  name: 'timeout-from-start',
  part: 'mapreduce',
  bug: 'The ten seconds of every task count from the start of the job.',
  rule: 'MapReduce lab: a worker has ten seconds for its task',
  scenario: 'mapreduce/job-count',
  expected: ['tasks run once'],
  patches: [
    {
      file: 'mapreduce/task-table.ts',
      find: '  private completed = 0;\n',
      replace: '  private completed = 0;\n  private startMs: number | undefined;\n',
    },
    {
      file: 'mapreduce/task-table.ts',
      find: 'nowMs - task.sinceMs >= TASK_TIMEOUT_MS',
      replace: 'nowMs - (this.startMs ??= nowMs) >= TASK_TIMEOUT_MS',
    },
  ],
};
