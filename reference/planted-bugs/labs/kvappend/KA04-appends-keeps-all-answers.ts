import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const KA04: LabBug = {
  id: 'KA04',
  name: 'appends-keeps-all-answers',
  part: 'kvappend',
  bug: 'The server keeps the answer to every request.',
  rule: 'the server keeps only what it needs to answer a retry (key/value server lab)',
  scenario: 'kvappend/mem-many-appends',
  expected: ['memory is freed'],
  patches: [
    { file: 'kvappend.ts', find: 'lastWrites.get(client)', replace: 'lastWrites.get(client + sequence)' },
    { file: 'kvappend.ts', find: 'lastWrites.set(client,', replace: 'lastWrites.set(client + sequence,' },
  ],
};
