import { Contract, type Rule } from '../../base/contract.ts';
import { REPLICATED } from '../../testkit/contract/replicated.ts';

export const SHARDCTRLER: Contract = new Contract('shardctrler', 'Shard controller', [REPLICATED]);

SHARDCTRLER.input('groups', {
  sentence: 'there may be more groups than shards, and a group that has left may join again',
  instructions: ['shardctrler.md#what-to-build', 'A group that has left may join again.'],
});

export const administration: Rule = SHARDCTRLER.rule('progress', {
  name: 'administration',
  kind: 'liveness',
  sentence: 'a query, join, leave or move completes while a majority of the controller’s servers can communicate',
  instructions: ['shardctrler.md#limits', 'while a majority of the servers can communicate'],
  page: 'shard controller lab',
});

export const membership: Rule = SHARDCTRLER.rule('membership', {
  kind: 'safety',
  sentence: 'a configuration has exactly the groups that have joined and not left, with the servers they joined with',
  course: 'the course’s tests check this after each join and leave',
  instructions: ['shardctrler.md#rules', 'A configuration has exactly the groups that have joined and not left'],
  hint: 'only one of several groups in a join or leave is handled; a new configuration shares its map of groups with the previous one',
});

export const everyShardServed: Rule = SHARDCTRLER.rule('every-shard-is-served', {
  kind: 'safety',
  sentence: 'every shard belongs to a group of its configuration, and to gid 0 only while there is no group',
  course: 'the course’s tests check this after each join and leave',
  instructions: ['shardctrler.md#rules', 'Every shard belongs to one of these groups'],
  hint: 'rebalancing misses a special case: the last group leaves, the first one joins, or there are more groups than shards',
});

export const balance: Rule = SHARDCTRLER.rule('balance', {
  kind: 'safety',
  isMinor: true,
  sentence: 'after a join or leave the groups’ numbers of shards differ by at most one',
  instructions: ['shardctrler.md#limits', 'differ by at most one'],
  page: 'shard controller lab',
  hint: 'groups that have no shard yet are not counted; the remainder of shards ÷ groups goes to a single group',
});

export const minimalTransfer: Rule = SHARDCTRLER.rule('minimal-transfer', {
  kind: 'performance',
  isMinor: true,
  sentence: 'a join or leave moves as few shards as balance allows',
  instructions: ['shardctrler.md#limits', 'moves the smallest number of shards'],
  page: 'shard controller lab',
  // The course's check of this limit cannot fail.
  inShortRuns: {},
  hint: 'shards are assigned from scratch; if the shards do not divide evenly, the extra ones do not stay with the groups that already have the most',
});

export const exactPlacement: Rule = SHARDCTRLER.rule('exact-placement', {
  kind: 'safety',
  sentence: 'a move assigns that shard to that group, and nothing else changes',
  course: 'the course’s test of Move',
  instructions: ['shardctrler.md#what-to-build', 'Assigns one shard to that group, and changes nothing else.'],
  hint: 'move() rebalances afterwards; move() changes the latest configuration instead of creating a new one',
});

export const exactlyOnce: Rule = SHARDCTRLER.rule('exactly-once', {
  kind: 'safety',
  sentence: 'each join, leave and move creates one configuration, however often its request arrives',
  course: 'the shard controller lab asks for duplicate requests to be filtered',
  instructions: ['shardctrler.md#rules', 'Each join, leave and move creates exactly one configuration'],
  hint: 'a retry gets a new request number; duplicates are detected when a request arrives, but not when its entry is applied; the duplicate table is missing from the snapshot',
});

export const immutableHistory: Rule = SHARDCTRLER.rule('immutable-history', {
  kind: 'safety',
  sentence: 'every configuration can be queried by its number forever, unchanged, even after restarts',
  course: 'the course’s test of historical queries',
  instructions: ['shardctrler.md#rules', 'A configuration never changes, and can be queried forever'],
  hint: 'configurations share a map, so a later change alters an earlier one; a server that is behind answers a query without going through the log',
});

export const queryBeyond: Rule = SHARDCTRLER.rule('query-beyond-latest', {
  name: 'queries beyond the latest',
  kind: 'safety',
  sentence: 'a query for −1, or for a number that does not exist yet, returns the latest configuration',
  instructions: ['shardctrler.md#what-to-build', 'For -1, or a number that does not exist yet, it returns the latest.'],
  page: 'shard controller lab',
  hint: 'a query’s configuration number is compared with the latest one before the query’s log entry is applied; −1 or a number that is too large is not handled',
});

export const replicaAgreement: Rule = SHARDCTRLER.rule('replica-agreement', {
  kind: 'safety',
  sentence: 'all controller replicas derive the same configurations from the same log',
  course: 'the shard controller lab asks for deterministic rebalancing',
  instructions: ['shardctrler.md#rules', 'All replicas compute the same configurations.'],
  hint: 'rebalancing depends on map iteration order or on random numbers; ties between groups are not broken by gid',
});

export const freshQueries: Rule = SHARDCTRLER.rule('fresh-queries', {
  name: 'linearizability of queries',
  kind: 'safety',
  sentence: 'a query for the latest configuration sees every change that completed before it began',
  course: 'the shard controller lab asks Query(-1) to reflect every earlier change',
  instructions: ['shardctrler.md#rules', 'A query sees every change that has returned.'],
  hint: 'a deposed leader answers a query from its own state, without going through the log (lecture 7)',
});
