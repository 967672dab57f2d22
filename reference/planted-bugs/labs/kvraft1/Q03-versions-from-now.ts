import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const Q03: LabBug = {
  id: 'Q03',
  name: 'versions-from-now',
  part: 'kvraft1/service',
  bug: 'A get returns the value as of its log entry, with the version that the key has when the answer leaves.',
  rule: 'value and version belong together (key/value lab)',
  scenario: 'kvraft1/service/concurrent',
  expected: ['whole values'],
  patches: [
    {
      file: 'kvraft1/server.ts',
      find: "Get: ({ key }: Get) => execute({ op: 'get', key }),",
      replace:
        "Get: async ({ key }: Get) => {\n        const reply = (await execute({ op: 'get', key })) as { err: string };\n        await Promise.resolve(new Promise((resolve) => setTimeout(resolve, 1)));\n        return reply.err === 'OK' ? { ...reply, version: store.get({ key }).version } : reply;\n      },",
    },
  ],
};
