import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const S17: LabBug = {
  id: 'S17',
  name: 'shard-offer-once',
  part: 'shardkv',
  bug: 'A handover is tried once.',
  rule: 'messages are lost, and servers are down',
  scenario: 'shardkv/miss-change',
  expected: ['progress'],
  patches: [
    {
      file: 'shardkv/handover.ts',
      find: '    this.underway.delete(departure);',
      replace: '',
    },
  ],
};
