import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K18: LabBug = {
  id: 'K18',
  name: 'kv-clerk-gives-up',
  part: 'kvraft/service',
  bug: 'The clerk returns after some failed attempts.',
  rule: 'a put returns only when it has taken effect (key/value lab)',
  scenario: 'kvraft/service/many-partitions-one-client',
  expected: ['acknowledged writes last', 'commit before reply'],
  patches: [
    {
      file: 'rsm/server-group.ts',
      find: '    for (;;) {\n',
      replace: "    for (let tries = 0; ; tries++) {\n      if (tries === 8) return { err: 'OK' } as R;\n",
    },
  ],
};
