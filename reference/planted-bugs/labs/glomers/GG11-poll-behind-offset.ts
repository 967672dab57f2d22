import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const GG11: LabBug = {
  id: 'GG11',
  name: 'poll-behind-offset',
  part: 'kafka/single-node',
  bug: 'A poll begins behind the offset that it asks for.',
  rule: 'a poll returns the messages from its offset on, without gaps (Gossip Glomers)',
  scenario: 'kafka/single-node/logs',
  expected: ['one log for each key'],
  patches: [{ file: 'glomers/kafka.ts', find: 'slice(offsets[key])', replace: 'slice(offsets[key] + 1)' }],
};
