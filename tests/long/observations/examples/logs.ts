import type { Example, Examples } from '../example.ts';

const AGREEMENT = 'raft/log/basic-agree';

function returningIndex(index: string): Example {
  return {
    test: AGREEMENT,
    patches: [{ file: 'raft.ts', find: 'index: server.log.lastIndex,', replace: `index: ${index},` }],
  };
}

export const examples: Examples = {
  'applied-out-of-order': 'R31',
  'older-snapshot': 'R32',
  'wrong-snapshot': 'R51',
  'applied-differently': 'R06',
  'applied-too-early': 'R22',
  'server-behind': 'R62',
  'no-agreement': 'R08',
  'not-committed': { bug: 'R53', test: 'raft/log/swarm' },
  'misplaced-command': returningIndex('server.log.lastIndex + 1'),
  'wrong-index': {
    test: AGREEMENT,
    patches: [
      {
        file: 'raft/roles.ts',
        find: "  server.role = 'leader';",
        replace:
          "server.role = 'leader'; server.log.append({ term: server.currentTerm, command: 'no-op' }); server.persist();",
      },
    ],
  },
  'wrong-start': returningIndex('-1'),
  'write-not-visible': {
    test: 'kvraft/snapshots/retry-after-restore',
    patches: [{ file: 'kvraft/clerk.ts', find: "write('append', key, value)", replace: "write('append', key, '')" }],
  },
  'returned-uncommitted': 'K02',
  'not-replicated': {
    test: 'kvraft/service/basic',
    patches: [
      {
        file: 'kvraft/clerk.ts',
        find: 'async get(key) {',
        replace: "async get(key) { if (servers.requests === 0) return '';",
      },
    ],
  },
  'request-blocked': { bug: 'K07', test: 'kvraft/service/swarm' },
};
