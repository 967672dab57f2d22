import type { Variant } from '../../../src/round/selfcheck/variant.ts';

export const lateRefusals: Variant = {
  id: 'late-refusals',
  habits: [
    'A server that has lost sight of a request says ErrWrongLeader, and the request is carried out all the same: here one in seven, once it has been deposed.',
  ],
  lab: 'rsm',
  patches: [
    {
      file: 'rsm.ts',
      find: '      return result === undefined ?',
      // The course's tests count on a first leader that refuses nothing which it executes.
      replace:
        '      if (result === undefined && wasLeader) isDeposed = true;\n      return result === undefined || (isDeposed && ids.next().seq % 7 === 0) ?',
    },
    {
      file: 'rsm.ts',
      find: '    async submit(request) {\n',
      replace: '    async submit(request) {\n      const wasLeader = (await replica.raft.getState()).isLeader;\n',
    },
    {
      file: 'rsm.ts',
      find: '  const ids = new OperationIds();',
      replace: '  const ids = new OperationIds();\n  let isDeposed = false;',
    },
  ],
};
