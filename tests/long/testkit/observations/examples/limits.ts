import type { Examples } from '../example.ts';

export const examples: Examples = {
  'wrong-traffic': {
    test: 'raft/log/count',
    patches: [{ file: 'raft/leader.ts', find: 'HEARTBEAT_INTERVAL_MS = 100', replace: 'HEARTBEAT_INTERVAL_MS = 20' }],
  },
  'saves-too-much': {
    test: 'raft/snapshots/snapshot-basic',
    patches: [{ file: 'raft.ts', find: '  log.discardThrough(index, log.termAt(index));\n', replace: '' }],
  },
  'no-snapshot': {
    test: 'raft/snapshots/snapshot-basic',
    variation: { waived: ['raft.log-compaction'] },
    patches: [{ file: 'raft.ts', find: 'if (index <= log.lastIncludedIndex ||', replace: 'if (index > 0 ||' }],
  },
  'too-few': {
    test: 'kvsrv/unreliable-net',
    patches: [{ file: 'kvsrv/clerk.ts', find: "? 'ErrMaybe' :", replace: "? 'OK' :" }],
  },
};
