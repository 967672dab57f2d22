import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K37: LabBug = {
  id: 'K37',
  name: 'kv-client-ids-collide',
  part: 'kvraft/service',
  bug: 'Clients draw their ids from a thousand numbers.',
  rule: 'client ids are unique',
  scenario: 'kvraft/service/late-retry',
  expected: ['acknowledged writes last', 'commit before reply'],
  patches: [
    {
      file: 'rsm/operation-id.ts',
      find: 'Math.random().toString(36).slice(2, 10)',
      replace: 'String(Math.floor(Math.random() * 1000))',
    },
  ],
};
