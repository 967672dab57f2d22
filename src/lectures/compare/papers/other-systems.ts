import { BLOCK_INTERVAL_MS } from '../systems/bitcoin.ts';
import { blockstack } from '../systems/blockstack.ts';
import { chain, craq, primaryBackup } from '../systems/chain.ts';
import { ETHEREUM_BLOCK_INTERVAL_MS, ethereum } from '../systems/ethereum.ts';
import { frangipani } from '../systems/frangipani.ts';
import { gfs } from '../systems/gfs.ts';
import { kvraft } from '../systems/kvraft.ts';
import { memcache } from '../systems/memcache.ts';
import { paxos } from '../systems/paxos.ts';
import { pbft } from '../systems/pbft.ts';
import { ray } from '../systems/ray.ts';
import { atMostOnce, bestEffort } from '../systems/rpc.ts';
import { shardkv } from '../systems/shardkv.ts';
import { sundr } from '../systems/sundr.ts';
import { twoPhaseCommit } from '../systems/two-phase-commit.ts';
import { vmFt } from '../systems/vm-ft.ts';
import { zooKeeper } from '../systems/zookeeper.ts';
import { datacenter, rack, threeRegions } from '../topology.ts';
import type { Workload } from '../workload.ts';
import { bank } from '../workloads/bank.ts';
import { jobs } from '../workloads/jobs.ts';
import { readOnly } from '../workloads/key-value.ts';
import { names } from '../workloads/names.ts';
import { pairs } from '../workloads/pairs.ts';
import { records } from '../workloads/records.ts';
import { type PaperClaim, trialsOf } from './paper-claim.ts';

const IN_RACK = { topology: rack };
const IN_REGIONS = { topology: threeRegions, isProbed: false };
const ON_CHAIN = { ...IN_REGIONS, clients: 3, requests: 30, ratePerS: 1.5 };
const OWN_FILE: Workload = {
  ...readOnly,
  setUp: [{ id: 'set-up', steps: [{ op: 'write', key: 'file', value: 'text' }] }],
  next: () => [{ op: 'read', key: 'file' }],
};

/** The claims about systems that have only one or two. */
export const OTHER_CLAIMS: readonly PaperClaim[] = [
  {
    lecture: 2,
    what: 'write latency, at-most-once ÷ best-effort',
    says: 'At-most-once RPC detects duplicates without additional messages.',
    source: 'derived',
    trials: trialsOf([atMostOnce, bestEffort], IN_RACK),
    figure: (of) => of('at-most-once').writeMs / of('best-effort').writeMs,
    paper: 1,
    tolerance: 1.2,
    why: 'Each request carries its own id.',
  },
  {
    lecture: 3,
    what: 'GFS: disk writes per request',
    says: 'GFS writes an append to disk three times, once at each replica.',
    source: 'derived',
    trials: trialsOf([gfs], { topology: datacenter, workload: records }),
    figure: (of) => of('gfs').diskWrites,
    paper: 3,
    tolerance: 1.2,
    why: 'Our chunks are tiny and our leases are short, so GFS also writes many version numbers.',
    differs: true,
  },
  {
    lecture: 4,
    what: 'write latency, VMware FT ÷ single server',
    says: 'In VMware FT, the output rule makes each reply wait for a round trip to the backup.',
    source: 'derived',
    trials: trialsOf([vmFt, atMostOnce], IN_RACK),
    figure: (of) => of('vm-ft').writeMs / of('at-most-once').writeMs,
    paper: 2,
    tolerance: 1.5,
    why: 'A request takes one round trip from the client, and one to the backup.',
  },
  {
    lecture: 7,
    what: 'key/value over Raft: write ÷ read latency',
    says: 'A key/value service on Raft commits reads like writes, so both take equally long.',
    source: 'derived',
    trials: trialsOf([kvraft], IN_REGIONS),
    figure: (of) => of('kvraft').writeMs / of('kvraft').readMs,
    paper: 1,
    tolerance: 1.5,
    why: 'Leases can make reads faster.',
  },
  {
    lecture: 7,
    what: 'sharded key/value: write ÷ read latency',
    says: 'A sharded service on Raft commits reads like writes, so both take equally long.',
    source: 'derived',
    trials: trialsOf([shardkv], IN_REGIONS),
    figure: (of) => of('shardkv').writeMs / of('shardkv').readMs,
    paper: 1,
    tolerance: 1.5,
    why: 'Each request goes through the log of one group.',
  },
  {
    lecture: 9,
    what: 'ZooKeeper: write latency ÷ 1.2 ms',
    says: 'A write to ZooKeeper takes 1.2 ms within one data centre.',
    source: 'lecture',
    trials: trialsOf([zooKeeper], { topology: datacenter }),
    figure: (of) => of('zookeeper').writeMs / 1.2,
    paper: 1,
    tolerance: 1.5,
    why: 'A write goes to the leader, and waits for a majority of the disks.',
  },
  {
    lecture: 10,
    what: 'read latency, chain replication ÷ CRAQ',
    says: 'In chain replication, only the tail answers reads, however far away it is.',
    source: 'derived',
    // A third of the clients are beside the tail. Among a few reads, theirs may be the majority, and so the median.
    trials: trialsOf([chain, craq], { ...IN_REGIONS, workload: readOnly, clients: 48, requests: 300, ratePerS: 100 }),
    figure: (of) => of('chain').readMs / of('craq').readMs,
    paper: 10,
    tolerance: 'at least',
    why: 'CRAQ reads from the nearest server.',
  },
  {
    lecture: 10,
    what: 'write latency, chain replication ÷ primary/backup',
    says: 'Primary/backup may have lower latency than chain replication.',
    source: 'lecture',
    trials: trialsOf([chain, primaryBackup], { ...IN_RACK, size: 7 }),
    figure: (of) => of('chain').writeMs / of('primary-backup').writeMs,
    paper: 1,
    tolerance: 'at least',
    why: 'With three servers, both need four messages in a row. A longer chain needs more, so the trial has seven.',
  },
  {
    lecture: 11,
    what: 'two-phase commit: disk writes per transaction',
    says: 'Two-phase commit with two participants needs five disk writes: two at each participant, and one at the coordinator.',
    source: 'derived',
    trials: trialsOf([twoPhaseCommit], { topology: datacenter, workload: bank }),
    figure: (of) => of('2pc').diskWrites,
    paper: 5,
    tolerance: 1.2,
    why: 'The number of participants depends on the workload.',
  },
  {
    lecture: 12,
    what: 'Frangipani: messages per request',
    says: 'Frangipani sends no messages for files that a workstation has cached.',
    source: 'derived',
    trials: trialsOf([frangipani], { topology: datacenter, workload: OWN_FILE, clients: 1 }),
    figure: (of) => of('frangipani').readMessages,
    paper: 0,
    tolerance: 1,
    why: 'A workstation sends messages only when it writes, renews its lease, or lacks a lock.',
  },
  {
    lecture: 16,
    what: 'memcache: write latency ÷ 100 ms',
    says: 'With memcache, a write may take 100 ms, because it travels to the primary region.',
    source: 'lecture',
    trials: trialsOf([memcache], IN_REGIONS),
    figure: (of) => of('memcache').writeMs / 100,
    paper: 1,
    tolerance: 2,
    why: 'Clients in the primary region save that trip.',
  },
  {
    lecture: 18,
    what: 'SUNDR: write ÷ read latency',
    says: 'In SUNDR, both reads and writes sign a new version structure.',
    source: 'derived',
    trials: trialsOf([sundr], { ...IN_RACK, clients: 3, requests: 20, isProbed: false }),
    figure: (of) => of('sundr').writeMs / of('sundr').readMs,
    paper: 1,
    tolerance: 2,
    why: 'Both also fetch the blocks that other clients have changed.',
  },
  {
    lecture: 20,
    what: 'Blockstack: registration ÷ block interval',
    says: 'Registering a name in Blockstack takes two transactions and six confirmations, so about seven blocks.',
    source: 'derived',
    trials: trialsOf([blockstack], { ...ON_CHAIN, workload: names }),
    figure: (of) => of('blockstack').writeMs / BLOCK_INTERVAL_MS,
    paper: 7,
    tolerance: 1.5,
    why: 'The registration waits until its preorder is in a block, and blocks come irregularly.',
  },
  {
    lecture: 21,
    what: 'Ethereum: confirmed write ÷ block interval',
    says: 'Like Bitcoin, Ethereum needs six blocks for six confirmations.',
    source: 'derived',
    trials: trialsOf([ethereum], { ...ON_CHAIN, workload: pairs }),
    figure: (of) => of('ethereum').writeMs / ETHEREUM_BLOCK_INTERVAL_MS,
    paper: 6,
    tolerance: 1.5,
    why: 'A block takes 13 s instead of ten minutes.',
  },
  {
    lecture: 22,
    what: 'Multi-Paxos: disk writes per command',
    says: 'Multi-Paxos runs only phase 2 for a command, so three acceptors make three disk writes.',
    source: 'derived',
    trials: trialsOf([paxos], IN_RACK),
    figure: (of) => of('paxos').diskWrites,
    paper: 3,
    tolerance: 1.2,
    why: 'Running both phases for each command would take six.',
  },
  {
    lecture: 23,
    what: 'write latency, PBFT ÷ single server',
    says: 'A write takes 3.35 ms with PBFT, and 0.82 ms with a single server.',
    source: 'paper, Table 1',
    trials: trialsOf([pbft, atMostOnce], IN_RACK),
    figure: (of) => of('pbft').writeMs / of('at-most-once').writeMs,
    paper: 3.35 / 0.82,
    tolerance: 1.5,
    why: 'Signing takes no time here, but replicas write to their disks.',
  },
  {
    lecture: 24,
    what: 'Ray: job latency ÷ one task’s 5 ms of computation',
    says: 'Ray adds 1 ms to a task, so four or five tasks of 5 ms in a row should take 24 to 30 ms.',
    source: 'paper, abstract',
    trials: trialsOf([ray], { topology: datacenter, workload: jobs, requests: 20 }),
    figure: (of) => of('ray').writeMs / 5,
    paper: 5.4,
    tolerance: 1.2,
    why: 'That includes the trip from the client to the driver.',
  },
];
