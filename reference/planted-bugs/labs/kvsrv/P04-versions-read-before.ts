import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const P04: LabBug = {
  id: 'P04',
  name: 'versions-read-before',
  part: 'kvsrv',
  bug: 'A get reads the version, waits, and reads the value then.',
  rule: 'a get returns a value with the version of that value (key/value server lab)',
  scenario: 'kvsrv/put-concurrent-reliable',
  expected: ['whole values'],
  patches: [
    {
      file: 'kvsrv/server.ts',
      find: 'Get: (get: Get) => store.get(get),',
      replace:
        'Get: async (get: Get) => {\n        const { version } = store.get(get);\n        await new Promise((resolve) => setTimeout(resolve, 1));\n        return { ...store.get(get), version };\n      },',
    },
  ],
};
