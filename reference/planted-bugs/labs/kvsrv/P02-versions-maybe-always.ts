import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const P02: LabBug = {
  id: 'P02',
  name: 'versions-maybe-always',
  part: 'kvsrv',
  bug: 'A clerk turns every ErrVersion into ErrMaybe.',
  rule: 'ErrVersion as the answer to the first request says for certain that the put had no effect (key/value server lab)',
  scenario: 'kvsrv/reliable-put',
  expected: ['right errors'],
  patches: [
    {
      file: 'kvsrv/clerk.ts',
      find: "return isRetry && reply.err === 'ErrVersion' ?",
      replace: "return (isRetry || true) && reply.err === 'ErrVersion' ?",
    },
  ],
};
