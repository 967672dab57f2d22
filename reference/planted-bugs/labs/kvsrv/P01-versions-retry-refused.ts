import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const P01: LabBug = {
  id: 'P01',
  name: 'versions-retry-refused',
  part: 'kvsrv',
  bug: 'A clerk returns ErrVersion even if an earlier request of the same put had no answer.',
  rule: 'when a Put has been sent again and is then refused with ErrVersion, the clerk returns ErrMaybe (key/value server lab)',
  scenario: 'kvsrv/lost-replies',
  expected: ['ErrMaybe after a retry'],
  patches: [
    {
      file: 'kvsrv/clerk.ts',
      find: "return isRetry && reply.err === 'ErrVersion' ? 'ErrMaybe' : reply.err;",
      replace: 'return reply.err;',
    },
  ],
};
