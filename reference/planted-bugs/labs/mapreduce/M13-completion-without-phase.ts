import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const M13: LabBug = {
  id: 'M13',
  name: 'completion-without-phase',
  part: 'mapreduce',
  bug: 'A worker reports the number of a completed task, but not whether it was a map or a reduce task.',
  rule: 'a slow worker may report its map task when reduce tasks of the same number are running',
  scenario: 'mapreduce/late-report',
  expected: ['sequential equivalence', 'reduce after maps'],
  patches: [
    {
      file: 'mapreduce/coordinator.ts',
      find: "(phase === 'map' ? maps : reduces).complete(number);",
      replace: '(maps.isCompleted ? reduces : maps).complete(number);',
    },
  ],
};
