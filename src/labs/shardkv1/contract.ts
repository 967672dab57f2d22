import { type Clause, Contract, type Rule } from '../../base/contract.ts';
import { knownOutcome } from '../../testkit/contract/kvsrv.ts';
import { SHARDING, UNFINISHED_CHANGE } from '../../testkit/contract/sharding.ts';
import { KVRAFT1 } from '../kvraft1/contract.ts';

export const SHARDKV1: Contract = new Contract('shardkv1', 'Sharded service since 2025', [SHARDING, KVRAFT1]);

export const controllerFailure: Clause = SHARDKV1.fault('controller-failure', {
  sentence: 'a controller is cut off at any RPC, and may come back later',
  instructions: ['shardkv1.md#rules', 'A controller may be cut off at any RPC, and come back later.'],
});

export const groupShutdown: Clause = SHARDKV1.fault('group-shutdown', {
  sentence: 'a group that has left is shut down forever',
  instructions: ['shardkv1.md#rules', 'A group that has left may be shut down forever'],
});

export const shardProgress: Rule = SHARDKV1.rule('progress', {
  kind: 'liveness',
  sentence: 'an operation completes when its shard’s group has a connected majority and the shard is not migrating',
  instructions: [
    'README.md#rules-for-all-services',
    'Once the servers that it needs are reachable, its operation must return',
  ],
  page: 'sharding lab',
});

/** The course’s page allows ErrMaybe after any lost reply. */
export const shardedKnownOutcome: Rule = SHARDKV1.rule('maybe-only-in-doubt', {
  name: 'a put follows its shard',
  narrows: knownOutcome,
  kind: 'safety',
  sentence: 'a clerk retries at the shard’s new group, instead of returning ErrMaybe',
  instructions: ['shardkv1.md#rules', 'A put follows its shard to the new group.'],
  weights: { pages: 'warning' },
});

export const configChanges: Rule = SHARDKV1.rule('changes-are-made', {
  kind: 'safety',
  sentence: 'when changeConfigTo() has returned, the configuration with the next number is in place',
  instructions: ['shardkv1.md#rules', 'When a lone controller returns, `query` shows its configuration.'],
  page: 'sharding lab',
  hint: 'the controller gives up when its put of the configuration returns ErrMaybe, without reading it back; it returns before it has stored the new configuration; it overwrites that of another controller',
});

export const changesEnd: Rule = SHARDKV1.rule('changes-end', {
  kind: 'liveness',
  sentence: 'a configuration change finishes once the groups involved are reachable, whichever controller started it',
  instructions: ['shardkv1.md#rules', 'its change is complete when its successor’s `initController` returns'],
  page: 'sharding lab',
  hint: UNFINISHED_CHANGE,
});

export const controllerKeepsWaiting: Rule = SHARDKV1.rule('controller-keeps-waiting', {
  name: 'a controller keeps waiting',
  kind: 'liveness',
  sentence: 'a controller does not give up its change, however long it has to wait',
  course: 'the course’s test JoinLeave expects a join to wait for a group that is down',
  instructions: ['shardkv1.md#rules', 'A change waits for any group that it needs.'],
  inShortRuns: { pages: 'warning' },
});

export const changeWaitsForGroups: Rule = SHARDKV1.rule('change-moves-all-shards', {
  name: 'a change moves all its shards',
  kind: 'safety',
  sentence: 'a configuration change does not finish while a group that sends or receives a shard is down',
  instructions: ['shardkv1.md#rules', 'A change waits for any group that it needs.'],
  page: 'sharding lab',
  hint: 'the controller goes on after FreezeShard or InstallShard has failed, instead of retrying until the group replies',
});

export const oneConfigPerNumber: Rule = SHARDKV1.rule('one-configuration-per-number', {
  kind: 'safety',
  sentence: 'queries return proposed configurations in the order of their numbers, and only one for each number',
  instructions: ['shardkv1.md#rules', 'Among configurations with the same number, only one takes effect'],
  page: 'sharding lab',
  hint: 'a controller checks the configuration number with one get, but puts with the version from a later get; a superseded controller overwrites a newer configuration',
});

export const supersededControllerStops: Rule = SHARDKV1.rule('superseded-controller-stops', {
  name: 'a superseded controller stops',
  kind: 'liveness',
  sentence: 'a controller abandons a configuration change that another has finished, since old groups may be gone',
  instructions: ['shardkv1.md#rules', 'A controller that loses, or whose change another has finished, must return'],
  page: 'sharding lab',
  inShortRuns: { pages: 'warning' },
  hint: 'a controller retries an RPC to a group forever, without checking whether another controller has finished the change',
});
