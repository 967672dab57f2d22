import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const Q04: LabBug = {
  id: 'Q04',
  name: 'versions-not-in-snapshot',
  part: 'kvraft1/snapshots',
  bug: 'A snapshot contains only the values, and all versions start again.',
  rule: 'a snapshot is the whole state (key/value lab)',
  scenario: 'kvraft1/snapshots/snapshot-recover',
  expected: ['acknowledged writes last', 'no stale reads', 'whole values', 'one writer per version'],
  patches: [
    {
      file: 'kvraft1/server.ts',
      find: 'snapshot: () => JSON.stringify(store.encode()),',
      replace:
        'snapshot: () => JSON.stringify(store.encode().map(([key, { value }]) => [key, { value, version: 1 }])),',
    },
  ],
};
