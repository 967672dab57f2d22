import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const P05: LabBug = {
  id: 'P05',
  name: 'versions-made-again',
  part: 'kvsrv',
  bug: 'A put at version 0 creates the key even if it exists.',
  rule: 'version 0 is for a key that does not exist (key/value server lab)',
  scenario: 'kvsrv/reliable-put',
  expected: ['one writer per version'],
  patches: [
    {
      file: 'kvsrv/versioned-store.ts',
      find: 'if (version !== current)',
      replace: 'if (version !== 0 && version !== current)',
    },
  ],
};
