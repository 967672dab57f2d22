import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const KA02: LabBug = {
  id: 'KA02',
  name: 'appends-retry-reads-again',
  part: 'kvappend',
  bug: 'The retry of an append is answered with the value of now.',
  rule: 'every write takes effect once, and an append returns the value that it found (key/value server lab)',
  scenario: 'kvappend/lost-replies',
  expected: ['each operation once, in one order'],
  patches: [{ file: 'kvappend.ts', find: 'return last.answer;', replace: "return values.get(key) ?? '';" }],
};
