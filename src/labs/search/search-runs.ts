/**
 * Part → the number of runs of its search for each seed of its tests, in TypeScript and in Go. With these numbers, the search
 * takes about two fifths of the time of the other tests.
 */
export const SEARCH_RUNS: Readonly<Record<string, readonly [typeScript: number, go: number]>> = {
  mapreduce: [14, 30],
  'raft/election': [2, 3],
  'raft/log': [6, 9],
  'raft/persistence': [8, 16],
  'raft/snapshots': [7, 16],
  'kvraft/service': [24, 32],
  'kvraft/snapshots': [15, 20],
  shardctrler: [6, 14],
  shardkv: [22, 36],
  kvappend: [6, 4],
  kvsrv: [4, 9],
  rsm: [4, 7],
  'kvraft1/service': [12, 32],
  'kvraft1/snapshots': [10, 28],
  'shardkv1/groups': [4, 14],
  'shardkv1/recovery': [1, 2],
  'shardkv1/concurrent': [4, 7],
};
