import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const P03: LabBug = {
  id: 'P03',
  name: 'versions-not-atomic',
  part: 'kvsrv',
  bug: 'A put compares the versions, waits, and writes then.',
  rule: 'comparing and writing are one step (key/value server lab)',
  scenario: 'kvsrv/put-concurrent-reliable',
  expected: ['one writer per version'],
  patches: [
    {
      file: 'kvsrv/server.ts',
      find: 'Put: (put: Put) => store.put(put),',
      replace:
        'Put: async (put: Put) => {\n        const found = store.get(put);\n        await Promise.resolve(new Promise((resolve) => setTimeout(resolve, 1)));\n        if (found.version !== put.version) return store.put(put);\n        return store.put({ ...put, version: store.get(put).version });\n      },',
    },
  ],
};
