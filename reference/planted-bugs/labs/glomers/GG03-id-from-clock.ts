import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const GG03: LabBug = {
  id: 'GG03',
  name: 'id-from-clock',
  part: 'unique-ids',
  bug: 'An id is the name of the node and the time in milliseconds.',
  rule: 'ids differ between the requests to one node (Gossip Glomers)',
  scenario: 'unique-ids/rush',
  expected: ['unique ids'],
  patches: [{ file: 'glomers/unique-ids.ts', find: '++count', replace: 'Date.now()' }],
};
