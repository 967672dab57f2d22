import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const KA01: LabBug = {
  id: 'KA01',
  name: 'appends-retry-carried-out',
  part: 'kvappend',
  bug: 'The server carries out a request again when it arrives again.',
  rule: 'every write takes effect once, and an append returns the value that it found (key/value server lab)',
  scenario: 'kvappend/unreliable',
  expected: ['each operation once, in one order'],
  patches: [{ file: 'kvappend.ts', find: 'sequence <= last.sequence', replace: 'sequence < last.sequence' }],
};
