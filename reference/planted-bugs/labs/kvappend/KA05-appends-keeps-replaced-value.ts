import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const KA05: LabBug = {
  id: 'KA05',
  name: 'appends-keeps-replaced-value',
  part: 'kvappend',
  bug: 'The server keeps the value that a put has replaced.',
  rule: 'the server keeps only what it needs to answer a retry (key/value server lab)',
  scenario: 'kvappend/mem-put',
  expected: ['memory is freed'],
  patches: [{ file: 'kvappend.ts', find: "op === 'append' ? old : '';", replace: 'old;' }],
};
