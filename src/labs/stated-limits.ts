import { LABRPC } from '../harness/network/profile.ts';
import { DEFAULT_LIMITS } from '../harness/simulation/budget.ts';
import { SHARDS } from '../sdk/shardctrler.ts';
import { SHARDS as SHARDS_SINCE_2025 } from '../sdk/shardkv1.ts';
import { OPERATION_MS } from '../testkit/key-value/expect-prompt.ts';
import { LEAST_LIMIT_BYTES, SLACK, SNAPSHOT_BYTES } from '../testkit/key-value/sizes.ts';
import { ANSWER_MS } from '../testkit/servers/await-answer.ts';
import * as kvappend from './kvappend/limits.ts';
import * as kvraft from './kvraft/limits.ts';
import * as kvraft1 from './kvraft1/limits.ts';
import * as kvsrv from './kvsrv/limits.ts';
import { CLERKS, KEPT_PER_CLERK } from './kvsrv/memory.ts';
import { EXIT_MS, JOB_MS } from './mapreduce/cluster.ts';
import { jobLimitMs } from './mapreduce/course-tester.ts';
import * as mapreduce from './mapreduce/limits.ts';
import { TASK_TIMEOUT_MS } from './mapreduce/task-log.ts';
import { AGREEMENT_MS, ELECTION_MS, PATIENCE_MS } from './raft/cluster.ts';
import * as raft from './raft/limits.ts';
import { SNAPSHOT_INTERVAL } from './raft/snapshot-service.ts';
import { COMMAND_CHARS, STATE_LIMIT_BYTES } from './raft/snapshots/snapshot-rounds.ts';
import { PROGRESS_MS } from './rsm/cluster.ts';
import * as rsm from './rsm/limits.ts';
import * as shardkv from './shardkv/limits.ts';
import { CHANGE_MS } from './shardkv1/cluster.ts';
import * as shardkv1 from './shardkv1/limits.ts';

/**
 * The constants of a year's tests that the instructions may quote, by subject and name. Nothing may import a file of
 * tests, so such a file keeps these constants in its lab's `limits.ts`.
 */
export function statedLimits(year: number): Record<string, Record<string, number>> {
  return {
    test: { TOTAL_MS: DEFAULT_LIMITS.virtualMs, ANSWER_MS },
    network: {
      LATENCY_MS: Math.max(...LABRPC.latencyMs),
      LOST_SHARE: LABRPC.lossProbability,
      UNREACHABLE_MS: LABRPC.unreachableMs.long,
    },
    service: { OPERATION_MS, SLACK, LEAST_LIMIT_BYTES, SNAPSHOT_BYTES },
    mapreduce: { ...mapreduce, TASK_TIMEOUT_MS, EXIT_MS, JOB_MS, FAULTLESS_JOB_MS: jobLimitMs(year) },
    raft: { ...raft, ELECTION_MS, AGREEMENT_MS, PATIENCE_MS, SNAPSHOT_INTERVAL, COMMAND_CHARS, STATE_LIMIT_BYTES },
    kvappend,
    kvsrv: { ...kvsrv, CLERKS, KEPT_ENTRIES: CLERKS * KEPT_PER_CLERK },
    rsm: { ...rsm, PROGRESS_MS },
    kvraft,
    kvraft1,
    shardctrler: { SHARDS },
    shardkv,
    shardkv1: { ...shardkv1, SHARDS: SHARDS_SINCE_2025, CHANGE_MS },
  };
}
