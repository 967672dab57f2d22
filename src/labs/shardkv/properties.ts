import type { Property } from '../lab-test/failure.ts';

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
  hint: 'a server answers only for shards that its group’s configuration assigns to it',
};

export const unaffectedShards: Property = {
  name: 'unaffected shards stay available',
  kind: 'liveness',
  statement: 'a migration delays only the shards that it moves (sharding lab, challenge 2)',
  hint: 'keep a state per shard: serve those that stay, and each that arrives as soon as it has arrived',
};

export const shardDeletion: Property = {
  name: 'shards are deleted',
  kind: 'performance',
  statement: 'a group keeps no data of a shard that it has migrated away (sharding lab, challenge 1)',
  hint: 'once the new owner has committed the shard, delete it through the log, including its duplicate table',
};

export const handoverSafety: Property = {
  name: 'safe handover',
  kind: 'safety',
  statement: 'a shard is never lost in transit: its old owner keeps it until the new one has committed it',
  hint: 'the receiver acknowledges a shard only when its log entry is applied, and the sender deletes it only then; a leader that has only called start() may lose the entry',
};
