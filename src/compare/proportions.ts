import type { ComparedSystem } from './comparison.ts';
import { countText, timeText } from './figures.ts';
import { BLOCK_INTERVAL_MS } from './systems/bitcoin.ts';
import { ETHEREUM_BLOCK_INTERVAL_MS } from './systems/ethereum.ts';

/** A lecture's statement about costs, as a ratio of two figures of this run. */
export interface Proportion {
  lecture: number;
  /** The name of the ratio in the JSON report. */
  what: string;
  ratio: number;
  /** The lecture's statement, as a sentence. */
  says: string;
  /** The figures of this run, as a sentence. */
  measured: string;
  /** The reason for the difference, or what the ratio consists of. */
  why: string;
}

interface Claim extends Omit<Proportion, 'ratio' | 'measured'> {
  measured(run: { ratio: number; times(id: string): Figures }): string;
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
    says: 'At-most-once RPC detects duplicates without additional messages.',
    measured: ({ times }) =>
      `A write took ${timeText(times('at-most-once').writeMs)} with at-most-once, and ${timeText(times('best-effort').writeMs)} with best effort.`,
    why: 'Each request carries its own id.',
    ratio: (times) => times('at-most-once').writeMs / times('best-effort').writeMs,
  },
  {
    lecture: 3,
    what: 'GFS: disk writes per request',
    says: 'GFS writes an append to disk three times, once at each replica.',
    measured: ({ ratio }) => `A request caused ${countText(ratio)} disk writes on average.`,
    why: 'Our chunks are tiny and our leases are short, so GFS also writes many version numbers.',
    ratio: (times) => times('gfs').diskWritesPerOp,
  },
  {
    lecture: 4,
    what: 'write latency, VMware FT ÷ single server',
    says: 'VMware FT hardly lowers the throughput of a busy application (Table 1 of the paper).',
    measured: ({ times }) =>
      `A write took ${timeText(times('vm-ft').writeMs)} with VMware FT, and ${timeText(times('at-most-once').writeMs)} with a single server.`,
    why: 'The output rule makes each reply wait for the backup.',
    ratio: (times) => times('vm-ft').writeMs / times('at-most-once').writeMs,
  },
  {
    lecture: 7,
    what: 'key/value over Raft: write ÷ read latency',
    says: 'A key/value service on Raft commits reads like writes, so both take equally long.',
    measured: ({ times }) => readAndWrite(times('kvraft')),
    why: 'Leases can make reads faster.',
    ratio: (times) => times('kvraft').writeMs / times('kvraft').readMs,
  },
  {
    lecture: 7,
    what: 'sharded key/value: write ÷ read latency',
    says: 'A sharded service on Raft commits reads like writes, so both take equally long.',
    measured: ({ times }) => readAndWrite(times('shardkv')),
    why: 'Each request goes through the log of one group.',
    ratio: (times) => times('shardkv').writeMs / times('shardkv').readMs,
  },
  {
    lecture: 9,
    what: 'ZooKeeper: write latency ÷ 1.2 ms',
    says: 'A write to ZooKeeper takes 1.2 ms within one data centre (Table 2 of the paper).',
    measured: ({ times }) => `A write took ${timeText(times('zookeeper').writeMs)}.`,
    why: 'The closest setup to the paper’s is --topology datacenter. Creating a key takes two writes here.',
    ratio: (times) => times('zookeeper').writeMs / 1.2,
  },
  {
    lecture: 10,
    what: 'read latency, chain replication ÷ CRAQ',
    says: 'In chain replication, only the tail answers reads.',
    measured: ({ times }) =>
      `A read took ${timeText(times('chain').readMs)} with a chain, and ${timeText(times('craq').readMs)} with CRAQ.`,
    why: 'CRAQ reads from the nearest server.',
    ratio: (times) => times('chain').readMs / times('craq').readMs,
  },

  {
    lecture: 10,
    what: 'write latency, chain replication ÷ primary/backup',
    says: 'Primary/backup may have lower latency than chain replication.',
    measured: ({ times }) =>
      `A write took ${timeText(times('primary-backup').writeMs)} with primary/backup, and ${timeText(times('chain').writeMs)} with a chain.`,
    why: 'With three servers, both need four messages in a row. A longer chain needs more.',
    ratio: (times) => times('chain').writeMs / times('primary-backup').writeMs,
  },
  {
    lecture: 11,
    what: 'two-phase commit: disk writes per transaction',
    says: 'Two-phase commit with two participants needs five disk writes: two at each participant, and one at the coordinator.',
    measured: ({ ratio }) => `A transaction caused ${countText(ratio)} disk writes on average.`,
    why: 'The number of participants depends on the workload.',
    ratio: (times) => times('2pc').diskWritesPerOp,
  },
  {
    lecture: 12,
    what: 'Frangipani: messages per request',
    says: 'Frangipani sends no messages for files that a workstation has cached.',
    measured: ({ ratio }) => `A request caused ${countText(ratio)} messages on average.`,
    why: 'Our clients share files, call fsync and renew leases. For private files, see `labs lecture 12/own-files`.',
    ratio: (times) => times('frangipani').messagesPerOp,
  },
  {
    lecture: 13,
    what: 'Spanner: read/write ÷ read-only transaction latency',
    says: 'In Spanner, read-only transactions are about ten times as fast as read/write transactions.',
    measured: ({ times }) => readAndWrite(times('spanner')),
    why: 'A read asks the nearest replica, while a write waits for a majority and for the clocks. The closest setup to the paper’s is --topology one-millisecond.',
    ratio: (times) => times('spanner').writeMs / times('spanner').readMs,
  },
  {
    lecture: 14,
    what: 'FaRM: write transaction latency ÷ 58 µs',
    says: 'A transaction in FaRM takes 58 µs on busy machines.',
    measured: ({ times }) => `A write transaction took ${timeText(times('farm').writeMs)}.`,
    why: 'Our machines have little load.',
    ratio: (times) => times('farm').writeMs / FARM_TRANSACTION_MS,
  },
  {
    lecture: 14,
    what: 'write latency, Spanner ÷ FaRM',
    says: 'FaRM is at least 100 times as fast as Spanner.',
    measured: ({ times }) =>
      `A write took ${timeText(times('farm').writeMs)} with FaRM, and ${timeText(times('spanner').writeMs)} with Spanner.`,
    why: 'Spanner replicates across all sites and waits for the clocks, while FaRM stays in one building.',
    ratio: (times) => times('spanner').writeMs / times('farm').writeMs,
  },
  {
    lecture: 16,
    what: 'memcache: write latency ÷ 100 ms',
    says: 'With memcache, a write may take 100 ms, because it travels to the primary region.',
    measured: ({ times }) => `A write took ${timeText(times('memcache').writeMs)}.`,
    why: 'Clients in the primary region save that trip.',
    ratio: (times) => times('memcache').writeMs / 100,
  },
  {
    lecture: 17,
    what: 'read latency, COPS ÷ eventual consistency',
    says: 'COPS reads locally, just as an eventually consistent store does.',
    measured: ({ times }) =>
      `A read took ${timeText(times('cops').readMs)} with COPS, and ${timeText(times('eventual').readMs)} with eventual consistency.`,
    why: 'COPS sends dependencies with its messages, and a few reads need a second round.',
    ratio: (times) => times('cops').readMs / times('eventual').readMs,
  },
  {
    lecture: 17,
    what: 'COPS: write ÷ read latency',
    says: 'COPS answers both reads and writes in the local data centre.',
    measured: ({ times }) => readAndWrite(times('cops')),
    why: 'Other regions receive a write later.',
    ratio: (times) => times('cops').writeMs / times('cops').readMs,
  },
  {
    lecture: 17,
    what: 'write latency, Spanner ÷ COPS',
    says: 'A write takes much longer in Spanner than in COPS.',
    measured: ({ times }) =>
      `A write took ${timeText(times('spanner').writeMs)} with Spanner, and ${timeText(times('cops').writeMs)} with COPS.`,
    why: 'Only Spanner waits for other sites.',
    ratio: (times) => times('spanner').writeMs / times('cops').writeMs,
  },
  {
    lecture: 18,
    what: 'SUNDR: write ÷ read latency',
    says: 'In SUNDR, both reads and writes sign a new version structure.',
    measured: ({ times }) => readAndWrite(times('sundr')),
    why: 'Both also fetch the blocks that other clients have changed.',
    ratio: (times) => times('sundr').writeMs / times('sundr').readMs,
  },
  {
    lecture: 19,
    what: 'Bitcoin: confirmed write ÷ block interval',
    says: 'Bitcoin confirms a payment after six blocks, which take about an hour.',
    measured: ({ times }) => `A confirmed write took ${timeText(times('bitcoin').writeMs)}.`,
    why: 'A payment waits for the next block, and for five more.',
    ratio: (times) => times('bitcoin').writeMs / BLOCK_INTERVAL_MS,
  },
  {
    lecture: 20,
    what: 'Blockstack: registration ÷ block interval',
    says: 'Registering a name in Blockstack takes two transactions and six confirmations, so at least seven blocks.',
    measured: ({ ratio }) => `A registration took ${countText(ratio)} times the average interval between blocks.`,
    why: 'The registration waits until its preorder is in a block, and blocks come irregularly.',
    ratio: (times) => times('blockstack').writeMs / BLOCK_INTERVAL_MS,
  },
  {
    lecture: 21,
    what: 'Ethereum: confirmed write ÷ block interval',
    says: 'Like Bitcoin, Ethereum needs six blocks for six confirmations.',
    measured: ({ times }) => `A confirmed write took ${timeText(times('ethereum').writeMs)}.`,
    why: 'A block takes 13 s instead of ten minutes.',
    ratio: (times) => times('ethereum').writeMs / ETHEREUM_BLOCK_INTERVAL_MS,
  },
  {
    lecture: 22,
    what: 'Multi-Paxos: disk writes per command',
    says: 'Multi-Paxos runs only phase 2 for a command, so three acceptors make three disk writes (Paxos Made Simple, section 3).',
    measured: ({ ratio }) => `A command caused ${countText(ratio)} disk writes on average.`,
    why: 'Running both phases for each command would take six.',
    ratio: (times) => times('paxos').diskWritesPerOp,
  },
  {
    lecture: 23,
    what: 'write latency, PBFT ÷ single server',
    says: 'A write takes 3.35 ms with PBFT, and 0.82 ms with a single server (Table 1 of the paper).',
    measured: ({ times }) =>
      `A write took ${timeText(times('pbft').writeMs)} with PBFT, and ${timeText(times('at-most-once').writeMs)} with a single server.`,
    why: 'The closest setup to the paper’s is --topology rack. Signing takes no time here, but replicas write to their disks.',
    ratio: (times) => times('pbft').writeMs / times('at-most-once').writeMs,
  },
  {
    lecture: 24,
    what: 'Ray: job latency ÷ one task’s 5 ms of computation',
    says: 'Ray adds 1 ms to a task (abstract of the paper), so four or five tasks of 5 ms in a row should take 24 to 30 ms.',
    measured: ({ times }) => `Such a job took ${timeText(times('ray').writeMs)}.`,
    why: 'That includes the trip from the client to the driver, which is short with --topology datacenter.',
    ratio: (times) => times('ray').writeMs / 5,
  },
];

function readAndWrite({ readMs, writeMs }: Figures): string {
  return `A read took ${timeText(readMs)}, and a write took ${timeText(writeMs)}.`;
}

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
  return CLAIMS.flatMap((claim) => {
    const ratio = claim.ratio(times);
    return Number.isNaN(ratio) ? [] : { ...claim, ratio, measured: claim.measured({ ratio, times }) };
  });
}
