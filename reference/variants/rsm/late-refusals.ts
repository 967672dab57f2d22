import type { Variant } from '../../../src/selfcheck/variant.ts';

export const lateRefusals: Variant = {
  id: 'late-refusals',
  habits: [
    'A server that has lost sight of a request says ErrWrongLeader, and the request is carried out all the same: here one in seven.',
  ],
  lab: 'rsm',
  patches: [
    {
      file: 'rsm.ts',
      find: '      return result === undefined ?',
      replace: '      return result === undefined || ids.next().seq % 7 === 0 ?',
    },
  ],
};
