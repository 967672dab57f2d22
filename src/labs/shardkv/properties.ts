import type { Property } from '../../testkit/lab-test/failure.ts';

export const shardProgress: Property = {
  name: 'progress',
  kind: 'liveness',
  statement:
    'an operation completes when its shard’s group and the controller each have a connected majority, whatever configurations came before (sharding lab)',
};

export const shardsAreSpread: Property = {
  name: 'shards are spread',
  kind: 'safety',
  statement: 'only its own group serves a shard: while that group is down, requests for its keys wait (sharding lab)',
  hint: 'a group answers for a shard that it does not own; the clerk sends every key to the same group',
};

export const unaffectedShards: Property = {
  name: 'unaffected shards stay available',
  kind: 'liveness',
  statement: 'a migration delays only the shards that it moves (sharding lab, challenge 2)',
  hint: 'a group stops serving all shards while one of them moves; a shard that has arrived waits for the others',
};

export const shardDeletion: Property = {
  name: 'shards are deleted',
  kind: 'performance',
  statement: 'a group keeps no data of a shard that it has migrated away (sharding lab, challenge 1)',
  hint: 'the old owner keeps a shard’s keys after the new owner has them; the deletion does not go through the log, so followers and snapshots keep them',
};

export const handoverSafety: Property = {
  name: 'safe handover',
  kind: 'safety',
  statement: 'a shard is never lost in transit: its old owner keeps it until the new one has committed it',
  hint: 'the new owner acknowledges a shard before its log entry is applied; the old owner deletes the shard before that acknowledgment',
};
