import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const GG12: LabBug = {
  id: 'GG12',
  name: 'offset-given-twice',
  part: 'kafka/multi-node',
  bug: 'A node takes a failed compare-and-swap for a success.',
  rule: 'each offset of a log has one message (Gossip Glomers)',
  scenario: 'kafka/multi-node/logs',
  expected: ['one log for each key'],
  patches: [{ file: 'glomers/store.ts', find: ".type === 'cas_ok'", replace: '.type !== undefined' }],
};
