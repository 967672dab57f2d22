import type { WorkloadTest } from './define-test.ts';
import type { Flags } from './flags.ts';
import { TARGETS } from './targets.ts';
import type { WorkloadName } from './workloads/registry.ts';

/** A challenge of fly.io. Its tests have the nodes and rates of fly.io's commands, with less time and more seeds. */
interface Challenge {
  /** The number at fly.io. */
  id: string;
  name: string;
  title: string;
  seeds: number;
  workload: WorkloadName;
  /** By the last word of their names. */
  tests: Readonly<Record<string, Omit<WorkloadTest, 'name'>>>;
}

const PARTITIONS: Flags = { nemesis: 'partition', 'nemesis-interval': 1.5 };
const FIVE_NODES: Flags = { 'node-count': 5, 'time-limit': 8, rate: 10 };
const WIDE_AREA: Flags = { 'node-count': 25, 'time-limit': 4, rate: 100, latency: 100 };
const COUNTER: Flags = { 'node-count': 3, 'time-limit': 1, rate: 100 };
const BUSY: Flags = { 'node-count': 2, concurrency: '2n', 'time-limit': 0.5, rate: 1_000 };
const UNCOMMITTED: Flags = { ...BUSY, availability: 'total', 'consistency-models': 'read-uncommitted' };
const COMMITTED: Flags = { ...UNCOMMITTED, 'consistency-models': 'read-committed' };

const STILL_TOLERANT = {
  title: 'messages still reach all 25 nodes after a partition',
  flags: { ...WIDE_AREA, ...PARTITIONS, 'time-limit': 2, rate: 10 },
  hasLastingPartition: true,
  holdRuns: 1,
};

function replicated(flags: Flags): Challenge['tests'] {
  return {
    replication: { title: 'a write at one of two nodes reaches the other', flags, isReplicated: true, holdRuns: 1 },
    partition: {
      title: 'both nodes stay available during a partition, and converge after it',
      // The partition lasts longer than a client waits.
      flags: { ...flags, ...PARTITIONS, 'time-limit': 8, rate: 20 },
      hasLastingPartition: true,
      isReplicated: true,
    },
  };
}

export const CHALLENGES: readonly Challenge[] = [
  {
    id: '1',
    name: 'echo',
    title: 'Echo',
    seeds: 1,
    workload: 'echo',
    tests: { echo: { title: 'a node echoes every string', holdRuns: 1, flags: { 'node-count': 1, 'time-limit': 10 } } },
  },
  {
    id: '2',
    name: 'unique-ids',
    title: 'Unique ids',
    seeds: 2,
    workload: 'unique-ids',
    tests: {
      rush: {
        title: 'ids are unique at a thousand requests per second',
        flags: { 'node-count': 3, 'time-limit': 3, rate: 1_000, availability: 'total' },
      },
      partition: {
        title: 'partitioned nodes still generate ids',
        holdRuns: 1,
        flags: { ...FIVE_NODES, ...PARTITIONS, 'node-count': 3, availability: 'total' },
        hasLastingPartition: true,
      },
    },
  },
  {
    id: '3a',
    name: 'broadcast/single-node',
    title: 'Broadcast: one node',
    seeds: 1,
    workload: 'broadcast',
    tests: {
      read: {
        title: 'a single node stores every broadcast message',
        holdRuns: 1,
        flags: { ...FIVE_NODES, 'node-count': 1 },
      },
    },
  },
  {
    id: '3b',
    name: 'broadcast/multi-node',
    title: 'Broadcast: several nodes',
    seeds: 4,
    workload: 'broadcast',
    tests: { spread: { title: 'every message reaches all five nodes', holdRuns: 1, flags: FIVE_NODES } },
  },
  {
    id: '3c',
    name: 'broadcast/fault-tolerant',
    title: 'Broadcast: partitions',
    seeds: 4,
    workload: 'broadcast',
    tests: {
      partitions: {
        title: 'messages reach all nodes despite short partitions',
        holdRuns: 1,
        flags: { ...FIVE_NODES, ...PARTITIONS },
      },
      'long-partition': {
        title: 'messages reach all nodes after a partition of 12 s',
        flags: { ...FIVE_NODES, ...PARTITIONS, 'time-limit': 16, rate: 2 },
        hasLastingPartition: true,
      },
    },
  },
  {
    id: '3d',
    name: 'broadcast/fast',
    title: 'Broadcast: low latency',
    seeds: 1,
    workload: 'broadcast',
    tests: {
      targets: {
        title: 'under 30 messages per operation; latency under 400 ms (median) and 600 ms (max)',
        flags: WIDE_AREA,
        targets: TARGETS['3d'],
      },
      partition: STILL_TOLERANT,
    },
  },
  {
    id: '3e',
    name: 'broadcast/frugal',
    title: 'Broadcast: low network traffic',
    seeds: 1,
    workload: 'broadcast',
    tests: {
      targets: {
        title: 'under 20 messages per operation; latency under 1 s (median) and 2 s (max)',
        flags: WIDE_AREA,
        targets: TARGETS['3e'],
      },
      partition: STILL_TOLERANT,
    },
  },
  {
    id: '4',
    name: 'counter',
    title: 'Grow-only counter',
    seeds: 6,
    workload: 'g-counter',
    tests: {
      rush: {
        title: 'the counter loses none of many concurrent additions',
        holdRuns: 1,
        flags: { ...COUNTER, 'time-limit': 0.2, rate: 1_000 },
      },
      partition: {
        title: 'after a partition, all nodes read the sum of all adds',
        flags: { ...COUNTER, ...PARTITIONS },
        hasLastingPartition: true,
      },
    },
  },
  {
    id: '5a',
    name: 'kafka/single-node',
    title: 'Kafka-style log: one node',
    seeds: 4,
    workload: 'kafka',
    tests: {
      logs: { title: 'polls return every message, in order', holdRuns: 1, flags: { ...BUSY, 'node-count': 1 } },
    },
  },
  {
    id: '5b',
    name: 'kafka/multi-node',
    title: 'Kafka-style log: several nodes',
    seeds: 4,
    workload: 'kafka',
    tests: { logs: { title: 'two nodes return the same messages at the same offsets', holdRuns: 1, flags: BUSY } },
  },
  {
    id: '5c',
    name: 'kafka/efficient',
    title: 'Kafka-style log: less network traffic',
    seeds: 2,
    workload: 'kafka',
    tests: {
      logs: { title: 'two nodes return the same messages at the same offsets', flags: BUSY },
      'one-key': {
        title: 'no message is lost when all clients send to the same log',
        holdRuns: 1,
        flags: { ...BUSY, 'key-count': 1 },
      },
    },
  },
  {
    id: '6a',
    name: 'txn/single-node',
    title: 'Transactions: one node',
    seeds: 2,
    workload: 'txn-rw-register',
    tests: {
      'one-client': {
        title: 'a single client reads its own writes',
        flags: { ...BUSY, 'node-count': 1, concurrency: 1, availability: 'total' },
      },
      concurrent: {
        title: 'two clients’ transactions satisfy read uncommitted',
        holdRuns: 1,
        flags: { ...UNCOMMITTED, 'node-count': 1 },
      },
    },
  },
  {
    id: '6b',
    name: 'txn/read-uncommitted',
    title: 'Transactions: read uncommitted',
    seeds: 4,
    workload: 'txn-rw-register',
    tests: replicated(UNCOMMITTED),
  },
  {
    id: '6c',
    name: 'txn/read-committed',
    title: 'Transactions: read committed',
    seeds: 4,
    workload: 'txn-rw-register',
    tests: replicated(COMMITTED),
  },
];
