export interface FlagHelp {
  /** A word for the flag's value; absent: it takes none. */
  takes?: string;
  help: string;
  /** Maelstrom's default. */
  usual?: string;
}

/** The flags of `maelstrom test` that decide a run. This file imports nothing, so that `labs --help` stays quick. */
export const FLAGS = {
  workload: { takes: 'name', help: 'workload to run, such as echo, broadcast or kafka', usual: 'lin-kv' },
  'node-count': { takes: 'n', help: 'number of nodes, named n0, n1 and so on' },
  nodes: { takes: 'names', help: 'names of the nodes, if you do not give --node-count', usual: 'n1,n2,n3,n4,n5' },
  concurrency: { takes: 'n', help: 'number of clients; 2n means two for each node', usual: '1n' },
  'time-limit': { takes: 'seconds', help: 'how long clients send requests, in virtual time', usual: '60' },
  rate: { takes: 'n', help: 'requests per second', usual: '5' },
  latency: { takes: 'ms', help: 'mean delay of messages between nodes', usual: '0' },
  'latency-dist': {
    takes: 'name',
    help: 'distribution of the delays: constant, uniform or exponential',
    usual: 'constant',
  },
  topology: {
    takes: 'name',
    help: 'neighbours suggested to broadcast nodes: grid, line, total, tree2, tree3 or tree4',
    usual: 'grid',
  },
  nemesis: { takes: 'fault', help: 'fault to inject; only `partition` is supported' },
  'nemesis-interval': {
    takes: 'seconds',
    help: 'mean duration of a partition, and of the time between partitions',
    usual: '10',
  },
  availability: { takes: 'share', help: 'fraction of requests that must succeed: 0 to 1, or `total` for all' },
  'consistency-models': {
    takes: 'names',
    help: 'consistency models that the transactions must satisfy',
    usual: 'strict-serializable',
  },
  'key-count': { takes: 'n', help: 'number of keys in use at one time', usual: '10' },
  'max-txn-length': { takes: 'n', help: 'maximum number of operations per transaction', usual: '4' },
  'max-writes-per-key': { takes: 'n', help: 'maximum number of writes per key', usual: '16' },
  'log-net-send': { help: 'like --log-stderr, and also show each message when it is sent' },
  'log-net-recv': { help: 'like --log-stderr, and also show each message when it arrives' },
  // These are the words without a flag, each encoded as in a URL.
  args: { help: 'arguments for your program; put -- before them if one begins with a dash' },
} as const satisfies Record<string, FlagHelp>;

export type Flag = keyof typeof FLAGS;

/** Flags with their values, as they were typed. */
export type Flags = Partial<Record<Flag, string | number>>;
