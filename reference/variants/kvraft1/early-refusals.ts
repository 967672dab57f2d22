import type { Variant } from '../../../src/round/selfcheck/variant.ts';

export const earlyRefusals: Variant = {
  id: 'early-refusals',
  habits: [
    'A server refuses a put by itself when it has seen a later version, which is right on any server.',
    'Clerks give a server up after a second and a half.',
  ],
  lab: 'kvraft1',
  patches: [
    {
      file: 'kvraft1/server.ts',
      find: "      Put: ({ key, value, version }: Put) => execute({ op: 'put', key, value, version }),",
      replace:
        "      Put: ({ key, value, version }: Put) =>\n        store.get({ key }).version > version\n          ? { err: 'ErrVersion' }\n          : execute({ op: 'put', key, value, version }),",
    },
    { file: 'rsm/server-group.ts', find: 'const PATIENCE_MS = 500;', replace: 'const PATIENCE_MS = 1_500;' },
  ],
};
