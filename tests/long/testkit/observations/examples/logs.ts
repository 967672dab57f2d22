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
  'applied-after-skip': {
    test: 'kvraft/service/basic',
    patches: [
      {
        file: 'raft/apply.ts',
        find: 'commandIndex: server.lastApplied',
        replace: 'commandIndex: { 2: 3, 3: 2 }[server.lastApplied] ?? server.lastApplied',
      },
    ],
  },
  'older-snapshot': 'R32',
  'wrong-snapshot': 'R51',
  'applied-differently': 'R06',
  'applied-too-early': 'R22',
  'server-behind': 'R62',
  'no-agreement': 'R08',
  'not-committed': {
    test: 'raft/log/search',
    seed: 1,
    patches: [
      {
        file: 'raft/leader.ts',
        find: 'return server.log.termAt(index) ===',
        replace: "return !String(server.log.entryAt(index).command).includes('#') && server.log.termAt(index) ===",
      },
    ],
  },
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
    patches: [{ file: 'kvraft/clerk.ts', find: "write('append', key, value)", replace: 'new Promise(() => {})' }],
  },
  'returned-uncommitted': 'K02',
  // A new clerk knows the test's last value by heart.
  'not-replicated': {
    test: 'kvraft/service/deposed-leader',
    patches: [
      {
        file: 'kvraft/clerk.ts',
        find: 'async get(key) {',
        replace: "async get(key) { if (servers.requests === 0) return 'x start yx 0 yx 1 y';",
      },
    ],
  },
  'request-blocked': {
    test: 'kvraft1/service/search',
    seed: 1,
    patches: [
      {
        file: 'rsm/replicated-state-machine.ts',
        find: 'if (!isLeader) return Promise.resolve(undefined);',
        replace: 'if (!isLeader) return new Promise(() => {});',
      },
    ],
  },
};
