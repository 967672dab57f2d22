import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const A04: LabBug = {
  id: 'A04',
  name: 'rsm-waiters-only',
  part: 'rsm',
  bug: 'A replica carries out a request only if a submission is waiting for it there.',
  rule: 'every replica carries out every request (replicated state machine lab)',
  scenario: 'rsm/basic',
  expected: ['replicas agree'],
  patches: [
    {
      file: 'rsm/replicated-state-machine.ts',
      find: 'const result = this.machine.apply(command);',
      replace:
        'const result = this.waiters.has(msg.commandIndex) ? this.machine.apply(command) : (undefined as Result);',
    },
  ],
};
