import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const Q02: LabBug = {
  id: 'Q02',
  name: 'versions-retry-is-first',
  part: 'kvraft1/service',
  bug: 'A clerk returns ErrVersion even if another server had received the same put before.',
  rule: 'a put that was sent before may have been committed since (key/value lab)',
  scenario: 'kvraft1/service/retry-at-new-leader',
  expected: ['ErrMaybe after a retry'],
  patches: [
    {
      file: 'kvraft1/clerk.ts',
      find: "return isRetry && err === 'ErrVersion' ? 'ErrMaybe' : err;",
      replace: 'return err;',
    },
  ],
};
