import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K16: LabBug = {
  id: 'K16',
  name: 'kv-client-id-clock',
  part: 'kvraft/service',
  bug: 'Client ids are taken from the clock.',
  rule: 'client ids are unique',
  scenario: 'kvraft/service/unreliable-one-key',
  expected: ['acknowledged writes last', 'commit before reply'],
  patches: [
    {
      file: 'rsm/operation-id.ts',
      find: 'Math.random().toString(36).slice(2, 10)',
      replace: 'String(Math.round(Date.now()))',
    },
  ],
};
