import type { Property } from '../lab-test/failure.ts';

export const administration: Property = {
  name: 'administration',
  kind: 'liveness',
  statement:
    'a query, join, leave or move completes while a majority of the controller’s servers can communicate (shard controller lab)',
};

export const membership: Property = {
  name: 'membership',
  kind: 'safety',
  statement: 'a configuration has exactly the groups that have joined and not left, with the servers they joined with',
  hint: 'a join or leave may name several groups; build every configuration from a deep copy of the previous one: a shared group map changes old configurations too',
};

export const everyShardServed: Property = {
  name: 'every shard is served',
  kind: 'safety',
  statement: 'every shard belongs to a group of its configuration, and to gid 0 only while there is no group',
  hint: 'consider the last group leaving, the first one joining, and more groups than shards',
};

export const balance: Property = {
  name: 'balance',
  kind: 'safety',
  statement: 'after a join or leave no group has two shards more than another (shard controller lab)',
  hint: 'with S shards and G groups every group gets ⌊S/G⌋ or ⌈S/G⌉ of them, groups without any shard so far included',
};

export const minimalTransfer: Property = {
  name: 'minimal transfer',
  kind: 'performance',
  statement: 'a join or leave moves as few shards as balance allows (shard controller lab)',
  hint: 'start from the current assignment: move only the shards of groups that left, and those beyond a group’s share',
};

export const exactPlacement: Property = {
  name: 'exact placement',
  kind: 'safety',
  statement: 'a move assigns that shard to that group, and nothing else changes',
  hint: 'move() creates a new configuration and does not rebalance',
};

export const exactlyOnce: Property = {
  name: 'exactly once',
  kind: 'safety',
  statement: 'each join, leave and move creates one configuration, however often its request arrives',
  hint: 'number the clerk’s requests and retry with the same number; servers remember each clerk’s last applied number, check it when an entry is applied (not only when a request arrives), and include it in any snapshot',
};

export const immutableHistory: Property = {
  name: 'immutable history',
  kind: 'safety',
  statement: 'every configuration can be queried by its number forever, unchanged, even after restarts',
  hint: 'every configuration is a separate copy, and all are part of the replicated state; a server may be behind, so queries by number go through the log too',
};

export const queryBeyond: Property = {
  name: 'queries beyond the latest',
  kind: 'safety',
  statement:
    'a query for −1, or for a number that does not exist yet, returns the latest configuration (shard controller lab)',
  hint: 'compare the number with the latest one when the query is applied',
};

export const replicaAgreement: Property = {
  name: 'replica agreement',
  kind: 'safety',
  statement: 'all controller replicas derive the same configurations from the same log',
  hint: 'rebalancing must be deterministic: sort gids and break ties by gid, never by map iteration order or at random',
};

export const freshQueries: Property = {
  name: 'linearizability of queries',
  kind: 'safety',
  statement: 'a query for the latest configuration sees every change that completed before it began',
  hint: 'a deposed leader must not answer: put queries through the log too, or confirm leadership first (lecture 7)',
};
