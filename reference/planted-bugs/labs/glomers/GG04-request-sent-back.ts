import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const GG04: LabBug = {
  id: 'GG04',
  name: 'request-sent-back',
  part: 'broadcast/single-node',
  bug: 'The reply to broadcast keeps the field message of the request.',
  rule: 'a reply has exactly the fields of its type (Gossip Glomers)',
  scenario: 'broadcast/single-node/read',
  expected: ['well-formed messages'],
  patches: [{ file: 'glomers/broadcast.ts', find: '  return {};', replace: '  return { message };' }],
};
