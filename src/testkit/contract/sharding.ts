import { type Clause, Contract, type Rule } from '../../base/contract.ts';
import { REPLICATED } from './replicated.ts';

export const SHARDING: Contract = new Contract('sharding', 'Both sharded services', [REPLICATED]);

/** The course’s own clerk never asks the next server after that answer. */
export const staleFollower: Clause = SHARDING.fault('stale-follower', {
  sentence: 'a follower is cut off from its group while shards move, and then answers ErrWrongGroup',
  instructions: ['README.md#rules-for-all-labs', 'cut links in one or both directions'],
  weights: { pages: 'allowed' },
});

export const shardsAreSpread: Rule = SHARDING.rule('shards-are-spread', {
  kind: 'safety',
  sentence: 'only its own group serves a shard: while that group is down, requests for its keys wait',
  instructions: ['shardkv.md#rules', 'At most one group serves a shard at a time'],
  page: 'sharding lab',
  hint: 'a group answers for a shard that it does not own; the clerk sends every key to the same group',
});

export const unaffectedShards: Rule = SHARDING.rule('unaffected-shards', {
  name: 'unaffected shards stay available',
  kind: 'liveness',
  sentence: 'a migration delays only the shards that it moves',
  instructions: ['shardkv1.md#rules', 'Shards that do not move stay available'],
  page: 'sharding lab, challenge 2',
  hint: 'a group stops serving all shards while one of them moves; a shard that has arrived waits for the others',
});

export const shardDeletion: Rule = SHARDING.rule('shards-are-deleted', {
  kind: 'performance',
  isMinor: true,
  sentence: 'a group keeps no data of a shard that it has migrated away',
  instructions: ['shardkv.md#steps', 'delete shards that have been handed over'],
  page: 'sharding lab, challenge 1',
  hint: 'the old owner keeps a shard’s keys after the new owner has them; the deletion does not go through the log, so followers and snapshots keep them',
});

/** The usual causes of a change of configuration that no controller finishes. */
export const UNFINISHED_CHANGE =
  'the next configuration is not stored before the first shard moves; initController() does not complete a stored one; a group rejects a step that the new controller repeats';
