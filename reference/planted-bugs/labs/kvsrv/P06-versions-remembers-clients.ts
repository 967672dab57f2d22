import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const P06: LabBug = {
  id: 'P06',
  name: 'versions-remembers-clients',
  part: 'kvsrv',
  bug: 'The server keeps the last answer to every client.',
  rule: 'the server’s memory does not grow with the number of clients (key/value server lab)',
  scenario: 'kvsrv/mem-put-many-clients-reliable',
  expected: ['no memory of clients'],
  patches: [
    {
      file: 'kvsrv/server.ts',
      find: 'Put: (put: Put) => store.put(put),',
      replace:
        "Put: (put: Put & { client?: string }) => {\n        const reply = store.put(put);\n        answers.set(put.client ?? '', reply);\n        return reply;\n      },",
    },
    {
      file: 'kvsrv/server.ts',
      find: 'const store = new VersionedStore();',
      replace: 'const store = new VersionedStore();\n  const answers = new Map<string, unknown>();',
    },
    {
      file: 'kvsrv/clerk.ts',
      find: "'Put', { key, value, version }",
      replace: "'Put', { key, value, version, client }",
    },
    {
      file: 'kvsrv/clerk.ts',
      find: '  /** Asks until there is an answer. */',
      replace: '  const client = Math.random().toString(36);\n',
    },
  ],
};
