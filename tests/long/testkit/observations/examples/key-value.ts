import type { Example, Examples } from '../example.ts';

const PUT = "const { reply, isRetry } = await ask<PutReply>('Put', { key, value, version });";

function withPut(replace: string, test: string): Example {
  return { patches: [{ file: 'kvsrv/clerk.ts', find: PUT, replace }], test };
}

export const examples: Examples = {
  'clients-busy': {
    patches: [
      {
        file: 'kvappend.ts',
        find: "get: (key) => ask('Get', key),",
        replace:
          "async get(key) { for (let i = 0; i < 5; i++) await ask('Get', key); await pause(100); return ask('Get', key); },",
      },
    ],
    test: 'kvappend/mem-get-many-clients',
  },
  'slow-operations': 'K22',
  'returned-without-rpc': 'P11',
  'needless-maybe': 'P09',
  'miscounted-version': withPut(
    `if (version === 5) await ask('Put', { key, value, version }); ${PUT} if (version === 5) return 'ErrMaybe';`,
    'kvsrv/put-concurrent-reliable',
  ),
  'crowd-refused': withPut(
    `if (value.startsWith('7.')) return 'ErrVersion'; ${PUT}`,
    'kvsrv/mem-put-many-clients-reliable',
  ),
  'server-grows': 'KA04',
  'no-snapshot-delivered': {
    bug: 'A11',
    test: 'kvraft1/snapshots/snapshot-rpc',
    variation: { waived: ['replicated.log-is-trimmed'] },
  },
  'two-holders': 'L03',
  'protected-key-in-use': { bug: 'L03', variation: { checks: 'course' } },
};
