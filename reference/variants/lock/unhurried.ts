import type { Variant } from '../../../src/round/selfcheck/variant.ts';

export const unhurried: Variant = {
  id: 'unhurried',
  habits: [
    'Clients wait half a second before they ask again, and a quarter before they look at a lock again.',
    'A client has a new mark for every time that it takes the lock.',
  ],
  lab: 'lock',
  patches: [
    { file: 'kvsrv/clerk.ts', find: 'const RETRY_PAUSE_MS = 10;', replace: 'const RETRY_PAUSE_MS = 500;' },
    { file: 'lock/lock.ts', find: 'const POLL_MS = 20;', replace: 'const POLL_MS = 250;' },
    { file: 'lock/lock.ts', find: '  const me = Math', replace: '  let me = Math' },
    {
      file: 'lock/lock.ts',
      find: '    async acquire() {\n',
      replace: '    async acquire() {\n      me = Math.random().toString(36).slice(2);\n',
    },
  ],
};
