import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const GG13: LabBug = {
  id: 'GG13',
  name: 'end-taken-for-commit',
  part: 'kafka/efficient',
  bug: 'To save messages, a node lists the end of a log as its committed offset.',
  rule: 'only clients commit offsets (Gossip Glomers)',
  scenario: 'kafka/efficient/logs',
  expected: ['one log for each key'],
  patches: [
    {
      file: 'glomers/kafka.ts',
      find: '(key) => committedOf(key).read()',
      replace: 'async (key) => (await logOf(key).read()).length',
    },
  ],
};
