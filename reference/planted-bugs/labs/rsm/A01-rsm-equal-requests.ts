import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const A01: LabBug = {
  id: 'A01',
  name: 'rsm-equal-requests',
  part: 'rsm',
  bug: 'A submission is answered by any entry with an equal request.',
  rule: 'equal requests are different submissions (replicated state machine lab)',
  scenario: 'rsm/index-reuse',
  expected: ['every submission has its own result'],
  patches: [
    {
      file: 'rsm/replicated-state-machine.ts',
      find: 'return isSameOperation(waiter.command, applied);',
      replace:
        "const requestOf = (command: Command) => JSON.stringify({ ...command, clientId: '', seq: 0 });\n  return requestOf(waiter.command as Command) === requestOf(applied);",
    },
  ],
};
