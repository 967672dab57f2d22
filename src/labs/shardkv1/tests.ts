import type { LabTest } from '../lab-test/lab-test.ts';
import { swarm } from './concurrent/swarm.ts';
import { lateSteps } from './groups/late-steps.ts';
import { concurrentClerksPort } from './ports/concurrent-clerks.ts';
import { concurrentControllersPort } from './ports/concurrent-controllers.ts';
import { deleteBasicPort } from './ports/delete-basic.ts';
import { initQueryPort } from './ports/init-query.ts';
import { joinBasicPort } from './ports/join-basic.ts';
import { joinLeavePort } from './ports/join-leave.ts';
import { joinLeaveBasicPort } from './ports/join-leave-basic.ts';
import { manyJoinLeavePort } from './ports/many-join-leave.ts';
import { partitionControllerJoinPort } from './ports/partition-controller-join.ts';
import { partitionRecoveryPort } from './ports/partition-recovery.ts';
import { progressJoinPort } from './ports/progress-join.ts';
import { progressShutdownPort } from './ports/progress-shutdown.ts';
import { recoverCtrlerPort } from './ports/recover-ctrler.ts';
import { shutdownPort } from './ports/shutdown.ts';
import { staticOneShardGroupPort } from './ports/static-one-shard-group.ts';

/** The tests of shard groups, in the order in which they run. */
export const SHARDKV1_TESTS: readonly LabTest[] = [
  initQueryPort,
  staticOneShardGroupPort,
  joinBasicPort,
  deleteBasicPort,
  joinLeaveBasicPort,
  manyJoinLeavePort({ name: 'shardkv1/groups/many-join-leave-reliable', title: 'many groups join/leave' }),
  manyJoinLeavePort({
    name: 'shardkv1/groups/many-join-leave-unreliable',
    title: 'many groups join/leave, unreliable net',
    isUnreliable: true,
  }),
  shutdownPort,
  progressShutdownPort,
  progressJoinPort,
  concurrentClerksPort({
    name: 'shardkv1/groups/one-concurrent-clerk-reliable',
    title: 'one concurrent clerk: it sends requests while groups join and leave',
    clients: 1,
  }),
  concurrentClerksPort({
    name: 'shardkv1/groups/one-concurrent-clerk-unreliable',
    title: 'one concurrent clerk, unreliable net: requests while groups join and leave',
    clients: 1,
    isUnreliable: true,
  }),
  concurrentClerksPort({
    name: 'shardkv1/groups/many-concurrent-clerk-reliable',
    title: 'many concurrent clerks',
    clients: 10,
  }),
  concurrentClerksPort({
    name: 'shardkv1/groups/many-concurrent-clerk-unreliable',
    title: 'many concurrent clerks, unreliable net',
    clients: 10,
    isUnreliable: true,
  }),
  lateSteps,

  joinLeavePort,
  recoverCtrlerPort,

  concurrentControllersPort({ name: 'shardkv1/concurrent/concurrent-reliable', title: 'concurrent controllers' }),
  concurrentControllersPort({
    name: 'shardkv1/concurrent/acquire-lock-concurrent-unreliable',
    title: 'concurrent controllers, unreliable net',
    isUnreliable: true,
  }),
  partitionControllerJoinPort,
  partitionRecoveryPort({
    name: 'shardkv1/concurrent/partition-recovery-reliable-no-clerk',
    title: 'partitioned controllers reconnect',
    turns: 5,
  }),
  partitionRecoveryPort({
    name: 'shardkv1/concurrent/partition-recovery-unreliable-no-clerk',
    title: 'partitioned controllers reconnect, unreliable net',
    turns: 3,
    isUnreliable: true,
  }),
  partitionRecoveryPort({
    name: 'shardkv1/concurrent/partition-recovery-reliable-clerks',
    title: 'partitioned controllers reconnect under client load',
    turns: 5,
    hasClerks: true,
  }),
  partitionRecoveryPort({
    name: 'shardkv1/concurrent/partition-recovery-unreliable-clerks',
    title: 'partitioned controllers reconnect under client load, unreliable net',
    turns: 3,
    isUnreliable: true,
    hasClerks: true,
  }),
  swarm,
];
