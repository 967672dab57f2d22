import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const GG02: LabBug = {
  id: 'GG02',
  name: 'id-without-node',
  part: 'unique-ids',
  bug: 'Every node counts its ids from 1.',
  rule: 'ids differ between nodes (Gossip Glomers)',
  scenario: 'unique-ids/rush',
  expected: ['unique ids'],
  patches: [{ file: 'glomers/unique-ids.ts', find: '[node.id, ++count]', replace: '[++count]' }],
};
