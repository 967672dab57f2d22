import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const GG17: LabBug = {
  id: 'GG17',
  name: 'stale-reads',
  part: 'maelstrom',
  bug: 'The keys are kept in a store that may show old values.',
  rule: 'a read shows every write that was confirmed before it (Herlihy & Wing 1990)',
  scenario: 'maelstrom/lin-kv',
  expected: ['linearizable keys'],
  patches: [{ file: 'glomers/lin-kv.ts', find: "call('lin-kv'", replace: "call('seq-kv'" }],
};
