import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const GG05: LabBug = {
  id: 'GG05',
  name: 'not-passed-on',
  part: 'broadcast/multi-node',
  bug: 'A node passes on only the messages of its own clients.',
  rule: 'a message reaches nodes that are no neighbours of the first one (Gossip Glomers)',
  scenario: 'broadcast/multi-node/spread',
  expected: ['eventual delivery'],
  patches: [{ file: 'glomers/gossip.ts', find: '      spread(item, from);\n', replace: '' }],
};
