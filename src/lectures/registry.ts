import { BITCOIN_QUESTIONS } from './bitcoin/questions.ts';
import { BLOCKSTACK_QUESTIONS } from './blockstack/questions.ts';
import { CHAIN_REPLICATION_QUESTIONS } from './chain-replication/questions.ts';
import { COPS_QUESTIONS } from './cops/questions.ts';
import { ETHEREUM_QUESTIONS } from './ethereum/questions.ts';
import { FARM_QUESTIONS } from './farm/questions.ts';
import { FRANGIPANI_QUESTIONS } from './frangipani/questions.ts';
import { GFS_QUESTIONS } from './gfs/questions.ts';
import { MAPREDUCE_QUESTIONS } from './mapreduce/questions.ts';
import { MEMCACHE_QUESTIONS } from './memcache/questions.ts';
import { PAXOS_QUESTIONS } from './paxos/questions.ts';
import { PBFT_QUESTIONS } from './pbft/questions.ts';
import type { Lecture } from './question.ts';
import { DEBUGGING_QUESTIONS } from './raft/debugging.ts';
import { ELECTION_QUESTIONS } from './raft/elections.ts';
import { LAB_QUESTIONS } from './raft/lab.ts';
import { LINEARIZABILITY_QUESTIONS } from './raft/linearizability.ts';
import { LOG_QUESTIONS } from './raft/logs.ts';
import { PERSISTENCE_QUESTIONS } from './raft/persistence.ts';
import { RAY_QUESTIONS } from './ray/questions.ts';
import { RPC_QUESTIONS, THREAD_QUESTIONS } from './rpc/questions.ts';
import { SPANNER_QUESTIONS } from './spanner/questions.ts';
import { SPARK_QUESTIONS } from './spark/questions.ts';
import { SUNDR_QUESTIONS } from './sundr/questions.ts';
import { ATOMIC_COMMIT_QUESTIONS } from './transactions/atomic-commit.ts';
import { CONCURRENCY_CONTROL_QUESTIONS } from './transactions/concurrency-control.ts';
import { VM_FT_QUESTIONS } from './vm-ft/questions.ts';
import { ZOOKEEPER_QUESTIONS } from './zookeeper/questions.ts';

/** All lectures that have questions, in the order of the course. */
export const LECTURES: readonly Lecture[] = [
  { number: 1, subject: 'mapreduce', title: 'MapReduce', questions: MAPREDUCE_QUESTIONS },
  { number: 2, subject: 'rpc', title: 'RPC and threads', questions: [...THREAD_QUESTIONS, ...RPC_QUESTIONS] },
  { number: 3, subject: 'gfs', title: 'GFS, record append', questions: GFS_QUESTIONS },
  { number: 4, subject: 'vm-ft', title: 'primary/backup replication, VMware FT', questions: VM_FT_QUESTIONS },
  { number: 5, subject: 'raft', title: 'Raft: majorities and elections', questions: ELECTION_QUESTIONS },
  { number: 6, subject: 'raft', title: 'debugging Raft: from the symptom to the rule', questions: DEBUGGING_QUESTIONS },
  {
    number: 7,
    subject: 'raft',
    title: 'Raft: logs, persistence, snapshots, linearizability',
    questions: [...LOG_QUESTIONS, ...PERSISTENCE_QUESTIONS, ...LINEARIZABILITY_QUESTIONS],
  },
  { number: 8, subject: 'raft', title: 'questions about the Raft lab', questions: LAB_QUESTIONS },
  { number: 9, subject: 'zookeeper', title: 'ZooKeeper, coordination', questions: ZOOKEEPER_QUESTIONS },
  {
    number: 10,
    subject: 'chain-replication',
    title: 'primary/backup, chain replication, CRAQ',
    questions: CHAIN_REPLICATION_QUESTIONS,
  },
  {
    number: 11,
    subject: 'transactions',
    title: 'Distributed transactions',
    questions: [...CONCURRENCY_CONTROL_QUESTIONS, ...ATOMIC_COMMIT_QUESTIONS],
  },
  { number: 12, subject: 'frangipani', title: 'Frangipani and Petal', questions: FRANGIPANI_QUESTIONS },
  { number: 13, subject: 'spanner', title: 'Spanner', questions: SPANNER_QUESTIONS },
  { number: 14, subject: 'farm', title: 'FaRM, optimistic concurrency control', questions: FARM_QUESTIONS },
  { number: 15, subject: 'spark', title: 'Spark', questions: SPARK_QUESTIONS },
  { number: 16, subject: 'memcache', title: 'Memcache at Facebook', questions: MEMCACHE_QUESTIONS },
  { number: 17, subject: 'cops', title: 'COPS, causal consistency', questions: COPS_QUESTIONS },
  { number: 18, subject: 'sundr', title: 'SUNDR', questions: SUNDR_QUESTIONS },
  { number: 19, subject: 'bitcoin', title: 'Bitcoin', questions: BITCOIN_QUESTIONS },
  { number: 20, subject: 'blockstack', title: 'Blockstack', questions: BLOCKSTACK_QUESTIONS },
  { number: 21, subject: 'ethereum', title: 'Ethereum', questions: ETHEREUM_QUESTIONS },
  { number: 22, subject: 'paxos', title: 'Paxos', questions: PAXOS_QUESTIONS },
  { number: 23, subject: 'pbft', title: 'Byzantine faults: PBFT', questions: PBFT_QUESTIONS },
  { number: 24, subject: 'ray', title: 'distributed futures: Ray', questions: RAY_QUESTIONS },
];
