import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const M05: LabBug = {
  id: 'M05',
  name: 'early-exit',
  part: 'mapreduce',
  bug: 'A worker exits when no task is idle, though some are in progress.',
  rule: 'MapReduce lab: workers exit when the job is finished',
  scenario: 'mapreduce/early-exit',
  expected: ['exit when finished', 'stable output', 'job completion', 're-execution'],
  patches: [
    {
      file: 'mapreduce/worker.ts',
      find: "      case 'wait':\n        await pause(WAIT_MS);\n        continue;",
      replace: "      case 'wait':\n        return;",
    },
  ],
};
