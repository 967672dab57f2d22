import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const M11: LabBug = {
  id: 'M11',
  name: 'done-when-given-out',
  part: 'mapreduce',
  bug: 'The coordinator is done when its last reduce task has been given out.',
  rule: 'MapReduce lab: done() returns true when the whole job is finished',
  scenario: 'mapreduce/early-exit',
  expected: ['exit when finished', 'sequential equivalence', 're-execution'],
  patches: [
    {
      file: 'mapreduce/task-table.ts',
      find: '  /** Gives out a task that nobody has',
      replace:
        "  get isGivenOut(): boolean {\n    return this.tasks.every((task) => task.state !== 'idle');\n  }\n\n  /** Gives out a task that nobody has",
    },
    {
      file: 'mapreduce/coordinator.ts',
      find: 'done: () => reduces.isCompleted,',
      replace: 'done: () => maps.isCompleted && reduces.isGivenOut,',
    },
  ],
};
