import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const KA03: LabBug = {
  id: 'KA03',
  name: 'appends-put-repeated',
  part: 'kvappend',
  bug: 'Only appends are recognized as retries.',
  rule: 'every write takes effect once, and an append returns the value that it found (key/value server lab)',
  scenario: 'kvappend/lost-replies',
  expected: ['each operation once, in one order'],
  patches: [
    { file: 'kvappend.ts', find: 'if (last !== undefined &&', replace: "if (op === 'append' && last !== undefined &&" },
  ],
};
