import { Contract, type Rule } from '../../base/contract.ts';
import { SHARDING } from '../../testkit/contract/sharding.ts';
import { KVRAFT } from '../kvraft/contract.ts';
import { SHARDCTRLER } from '../shardctrler/contract.ts';

export const SHARDKV: Contract = new Contract('shardkv', 'Sharded service up to 2024', [SHARDING, KVRAFT, SHARDCTRLER]);

SHARDKV.input('configurations', {
  sentence: 'configurations may change faster than shards move, or while a group is down',
  instructions: ['shardkv.md#rules', 'Configurations may change faster than shards move, or while a group is down.'],
});

export const shardProgress: Rule = SHARDKV.rule('progress', {
  kind: 'liveness',
  sentence:
    'an operation completes when its shard’s group and the controller each have a connected majority, whatever configurations came before',
  instructions: ['shardkv.md#limits', 'An operation, including the handovers that it waits for'],
  page: 'sharding lab',
});

/** The course’s page lets a group pause all operations during a change. Only its challenge 2, which has tests of its own, does not. */
export const giverKeepsServing: Rule = SHARDKV.rule('giver-keeps-serving', {
  name: 'a giver keeps serving',
  kind: 'liveness',
  sentence: 'a group that cannot hand over some shards keeps serving those that it retains',
  instructions: ['shardkv.md#rules', 'A group that cannot hand over some shards keeps serving those that it retains.'],
  weights: { pages: 'warning' },
});

export const handoverSafety: Rule = SHARDKV.rule('safe-handover', {
  kind: 'safety',
  sentence: 'a shard is never lost in transit: its old owner keeps it until the new one has committed it',
  course: 'the course’s tests read all keys back after each change',
  instructions: ['shardkv.md#rules', 'A shard is never lost, whichever servers crash.'],
  hint: 'the new owner acknowledges a shard before its log entry is applied; the old owner deletes the shard before that acknowledgment',
});
