import type { ComparedSystem } from './comparison.ts';
import { BLOCK_INTERVAL_MS } from './systems/bitcoin.ts';
import { ETHEREUM_BLOCK_INTERVAL_MS } from './systems/ethereum.ts';

/** A lecture's statement about costs, as a ratio of two figures of this run. */
export interface Proportion {
  lecture: number;
  what: string;
  ratio: number;
  /** The lecture's own figure, in words. */
  says: string;
  /** The reason for the difference, or what the ratio consists of. */
  why: string;
}

interface Claim extends Omit<Proportion, 'ratio'> {
  /** NaN when the run lacks one of the times. */
  ratio(times: (id: string) => Figures): number;
}

/** Median times in ms, and costs per request; NaN for a figure that was not measured. */
interface Figures {
  readMs: number;
  writeMs: number;
  messagesPerOp: number;
  diskWritesPerOp: number;
}

/** Time of a FaRM transaction according to the paper, ms. */
const FARM_TRANSACTION_MS = 0.058;

/** One entry per claim. */
const CLAIMS: readonly Claim[] = [
  {
    lecture: 2,
    what: 'write latency, at-most-once ÷ best-effort',
    says: 'duplicates are detected without extra messages, so 1',
    why: 'The XID travels with the request.',
    ratio: (times) => times('at-most-once').writeMs / times('best-effort').writeMs,
  },
  {
    lecture: 3,
    what: 'GFS: disk writes per request',
    says: '3 for an append, one at each replica',
    why: 'Chunks are tiny here and leases short, so new version numbers are written often. GFS was made for one data centre: --topology datacenter.',
    ratio: (times) => times('gfs').diskWritesPerOp,
  },
  {
    lecture: 4,
    what: 'write latency, VMware FT ÷ single server',
    says: 'little slowdown, so about 1 (Table 1)',
    why: 'Table 1 is about the throughput of busy applications. A single request waits for the backup: the output rule.',
    ratio: (times) => times('vm-ft').writeMs / times('at-most-once').writeMs,
  },
  {
    lecture: 7,
    what: 'key/value over Raft: write ÷ read latency',
    says: 'gets are committed like puts, so 1',
    why: 'A service with leases reads faster.',
    ratio: (times) => times('kvraft').writeMs / times('kvraft').readMs,
  },
  {
    lecture: 7,
    what: 'sharded key/value: write ÷ read latency',
    says: 'gets are committed like puts, so 1',
    why: 'Each request goes through the log of one group.',
    ratio: (times) => times('shardkv').writeMs / times('shardkv').readMs,
  },
  {
    lecture: 9,
    what: 'ZooKeeper: write latency ÷ 1.2 ms',
    says: '1 (Table 2)',
    why: 'The paper’s servers are in one data centre: --topology datacenter. A new key takes a second write here.',
    ratio: (times) => times('zookeeper').writeMs / 1.2,
  },
  {
    lecture: 10,
    what: 'read latency, chain replication ÷ CRAQ',
    says: 'a chain reads only at its tail',
    why: 'CRAQ asks the nearest server, so it gains as much as the tail is farther away.',
    ratio: (times) => times('chain').readMs / times('craq').readMs,
  },

  {
    lecture: 10,
    what: 'write latency, chain replication ÷ primary/backup',
    says: 'primary/backup may have lower latency',
    why: 'With three servers a write takes four messages in a row either way; a longer chain takes longer.',
    ratio: (times) => times('chain').writeMs / times('primary-backup').writeMs,
  },
  {
    lecture: 11,
    what: 'two-phase commit: disk writes per transaction',
    says: '5 with two participants: two each, and one of the coordinator',
    why: 'A transaction may have more participants, or only one.',
    ratio: (times) => times('2pc').diskWritesPerOp,
  },
  {
    lecture: 12,
    what: 'Frangipani: messages per request',
    says: '0 if everything is cached',
    why: 'These clients share their files and call fsync, and leases are renewed all the time. Figure 5 is labs lecture 12/own-files.',
    ratio: (times) => times('frangipani').messagesPerOp,
  },
  {
    lecture: 13,
    what: 'Spanner: read/write ÷ read-only transaction latency',
    says: 'about 10',
    why: 'A read asks a replica in the same rack. Where everything is 1 ms apart, as in the paper, the ratio is 28, and most of it is waiting for clocks: --topology one-millisecond.',
    ratio: (times) => times('spanner').writeMs / times('spanner').readMs,
  },
  {
    lecture: 14,
    what: 'FaRM: write transaction latency ÷ 58 µs',
    says: '1',
    why: 'One object and no queues here; the lecture’s figure is of busy machines.',
    ratio: (times) => times('farm').writeMs / FARM_TRANSACTION_MS,
  },
  {
    lecture: 14,
    what: 'write latency, Spanner ÷ FaRM',
    says: 'at least 100',
    why: 'Spanner crosses regions and waits for clocks; FaRM stays in one building.',
    ratio: (times) => times('spanner').writeMs / times('farm').writeMs,
  },
  {
    lecture: 16,
    what: 'memcache: write latency ÷ 100 ms',
    says: 'perhaps 1, for the trip to the primary region',
    why: 'Clients in the primary region need no such trip.',
    ratio: (times) => times('memcache').writeMs / 100,
  },
  {
    lecture: 17,
    what: 'read latency, COPS ÷ eventual consistency',
    says: 'both are local, so 1',
    why: 'COPS pays with dependencies in its messages, and seldom with a second round.',
    ratio: (times) => times('cops').readMs / times('eventual').readMs,
  },
  {
    lecture: 17,
    what: 'COPS: write ÷ read latency',
    says: 'both are local, so 1',
    why: 'Other regions hear of a write later.',
    ratio: (times) => times('cops').writeMs / times('cops').readMs,
  },
  {
    lecture: 17,
    what: 'write latency, Spanner ÷ COPS',
    says: 'much more than 1',
    why: 'One waits for other regions, the other does not.',
    ratio: (times) => times('spanner').writeMs / times('cops').writeMs,
  },
  {
    lecture: 18,
    what: 'SUNDR: write ÷ read latency',
    says: 'both sign a new version structure, so 1',
    why: 'Both also fetch the blocks that others have changed.',
    ratio: (times) => times('sundr').writeMs / times('sundr').readMs,
  },
  {
    lecture: 19,
    what: 'Bitcoin: confirmed write ÷ block interval',
    says: 'six blocks, about an hour',
    why: 'A payment waits for the next block, and for five more.',
    ratio: (times) => times('bitcoin').writeMs / BLOCK_INTERVAL_MS,
  },
  {
    lecture: 20,
    what: 'Blockstack: registration ÷ block interval',
    says: 'two transactions and six confirmations, so at least 7',
    why: 'The registration waits until its preorder is in a block, and blocks come irregularly.',
    ratio: (times) => times('blockstack').writeMs / BLOCK_INTERVAL_MS,
  },
  {
    lecture: 21,
    what: 'Ethereum: confirmed write ÷ block interval',
    says: 'a chain as in Bitcoin, so 6 for six confirmations',
    why: 'A block takes 13 s, not ten minutes.',
    ratio: (times) => times('ethereum').writeMs / ETHEREUM_BLOCK_INTERVAL_MS,
  },
  {
    lecture: 22,
    what: 'Multi-Paxos: disk writes per command',
    says: 'a command costs only phase 2, so 3 with three acceptors (Paxos Made Simple, section 3)',
    why: 'The leader prepares once for all slots. With both phases for each command it would be 6.',
    ratio: (times) => times('paxos').diskWritesPerOp,
  },
  {
    lecture: 23,
    what: 'write latency, PBFT ÷ single server',
    says: '3.35 ms over 0.82 ms, so 4.1 (Castro & Liskov, Table 1)',
    why: 'The paper’s machines share one switch: --topology rack. Signing takes no time here, but replicas write to their disks.',
    ratio: (times) => times('pbft').writeMs / times('at-most-once').writeMs,
  },
  {
    lecture: 24,
    what: 'Ray: job latency ÷ one task’s 5 ms of computation',
    says: 'Ray adds 1 ms to a task (Wang et al., abstract), so 4.8 to 6 for these jobs of four or five tasks in a row',
    why: 'The trip from the client to the driver counts, too. It is short with --topology datacenter.',
    ratio: (times) => times('ray').writeMs / 5,
  },
];

/** The statements for which the systems of a comparison provide times. */
export function proportionsOf(results: readonly ComparedSystem[]): Proportion[] {
  const times = (id: string): Figures => {
    const result = results.find((each) => each.id === id);
    return {
      readMs: result?.readMs?.p50 ?? Number.NaN,
      writeMs: result?.writeMs?.p50 ?? Number.NaN,
      messagesPerOp: result?.messagesPerOp ?? Number.NaN,
      diskWritesPerOp: result?.diskWritesPerOp ?? Number.NaN,
    };
  };
  return CLAIMS.map(({ ratio, ...claim }) => ({ ...claim, ratio: ratio(times) })).filter(
    ({ ratio }) => !Number.isNaN(ratio),
  );
}
