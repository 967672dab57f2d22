import type { Property } from '../../testkit/lab-test/failure.ts';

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
  hint: 'only one of several groups in a join or leave is handled; a new configuration shares its map of groups with the previous one',
};

export const everyShardServed: Property = {
  name: 'every shard is served',
  kind: 'safety',
  statement: 'every shard belongs to a group of its configuration, and to gid 0 only while there is no group',
  hint: 'rebalancing misses a special case: the last group leaves, the first one joins, or there are more groups than shards',
};

export const balance: Property = {
  name: 'balance',
  kind: 'safety',
  statement: 'after a join or leave the groups’ numbers of shards differ by at most one (shard controller lab)',
  hint: 'groups that have no shard yet are not counted; the remainder of shards ÷ groups goes to a single group',
};

export const minimalTransfer: Property = {
  name: 'minimal transfer',
  kind: 'performance',
  statement: 'a join or leave moves as few shards as balance allows (shard controller lab)',
  hint: 'shards are assigned from scratch; if the shards do not divide evenly, the extra ones do not stay with the groups that already have the most',
};

export const exactPlacement: Property = {
  name: 'exact placement',
  kind: 'safety',
  statement: 'a move assigns that shard to that group, and nothing else changes',
  hint: 'move() rebalances afterwards; move() changes the latest configuration instead of creating a new one',
};

export const exactlyOnce: Property = {
  name: 'exactly once',
  kind: 'safety',
  statement: 'each join, leave and move creates one configuration, however often its request arrives',
  hint: 'a retry gets a new request number; duplicates are detected when a request arrives, but not when its entry is applied; the duplicate table is missing from the snapshot',
};

export const immutableHistory: Property = {
  name: 'immutable history',
  kind: 'safety',
  statement: 'every configuration can be queried by its number forever, unchanged, even after restarts',
  hint: 'configurations share a map, so a later change alters an earlier one; a server that is behind answers a query without going through the log',
};

export const queryBeyond: Property = {
  name: 'queries beyond the latest',
  kind: 'safety',
  statement:
    'a query for −1, or for a number that does not exist yet, returns the latest configuration (shard controller lab)',
  hint: 'a query’s configuration number is compared with the latest one before the query’s log entry is applied; −1 or a number that is too large is not handled',
};

export const replicaAgreement: Property = {
  name: 'replica agreement',
  kind: 'safety',
  statement: 'all controller replicas derive the same configurations from the same log',
  hint: 'rebalancing depends on map iteration order or on random numbers; ties between groups are not broken by gid',
};

export const freshQueries: Property = {
  name: 'linearizability of queries',
  kind: 'safety',
  statement: 'a query for the latest configuration sees every change that completed before it began',
  hint: 'a deposed leader answers a query from its own state, without going through the log (lecture 7)',
};
