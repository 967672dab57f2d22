import type { LabTest } from '../lab-test/lab-test.ts';
import { partitionControllerJoin } from './concurrent/partition-controller-join.ts';
import { swarm } from './concurrent/swarm.ts';
import { concurrentClerksTest } from './concurrent-clerks-test.ts';
import { concurrentControllersTest } from './concurrent-controllers-test.ts';
import { deleteBasic } from './groups/delete-basic.ts';
import { initQuery } from './groups/init-query.ts';
import { joinBasic } from './groups/join-basic.ts';
import { joinLeaveBasic } from './groups/join-leave-basic.ts';
import { lateSteps } from './groups/late-steps.ts';
import { progressJoin } from './groups/progress-join.ts';
import { progressShutdown } from './groups/progress-shutdown.ts';
import { shutdown } from './groups/shutdown.ts';
import { staticOneShardGroup } from './groups/static-one-shard-group.ts';
import { manyJoinLeaveTest } from './many-groups-test.ts';
import { partitionRecoveryTest } from './partition-recovery-test.ts';
import { joinLeave } from './recovery/join-leave.ts';
import { recoverCtrler } from './recovery/recover-ctrler.ts';

/** The tests of shard groups, in the order in which they run. */
export const SHARDKV1_TESTS: readonly LabTest[] = [
  initQuery,
  staticOneShardGroup,
  joinBasic,
  deleteBasic,
  joinLeaveBasic,
  manyJoinLeaveTest({ name: 'shardkv1/groups/many-join-leave-reliable', title: 'many groups join/leave' }),
  manyJoinLeaveTest({
    name: 'shardkv1/groups/many-join-leave-unreliable',
    title: 'many groups join/leave, unreliable net',
    isUnreliable: true,
  }),
  shutdown,
  progressShutdown,
  progressJoin,
  concurrentClerksTest({
    name: 'shardkv1/groups/one-concurrent-clerk-reliable',
    title: 'one concurrent clerk: it sends requests while groups join and leave',
    clients: 1,
  }),
  concurrentClerksTest({
    name: 'shardkv1/groups/one-concurrent-clerk-unreliable',
    title: 'one concurrent clerk, unreliable net: requests while groups join and leave',
    clients: 1,
    isUnreliable: true,
  }),
  concurrentClerksTest({
    name: 'shardkv1/groups/many-concurrent-clerk-reliable',
    title: 'many concurrent clerks',
    clients: 10,
  }),
  concurrentClerksTest({
    name: 'shardkv1/groups/many-concurrent-clerk-unreliable',
    title: 'many concurrent clerks, unreliable net',
    clients: 10,
    isUnreliable: true,
  }),
  lateSteps,

  joinLeave,
  recoverCtrler,

  concurrentControllersTest({ name: 'shardkv1/concurrent/concurrent-reliable', title: 'concurrent controllers' }),
  concurrentControllersTest({
    name: 'shardkv1/concurrent/acquire-lock-concurrent-unreliable',
    title: 'concurrent controllers, unreliable net',
    isUnreliable: true,
  }),
  partitionControllerJoin,
  partitionRecoveryTest({
    name: 'shardkv1/concurrent/partition-recovery-reliable-no-clerk',
    title: 'partitioned controllers reconnect',
    turns: 5,
  }),
  partitionRecoveryTest({
    name: 'shardkv1/concurrent/partition-recovery-unreliable-no-clerk',
    title: 'partitioned controllers reconnect, unreliable net',
    turns: 3,
    isUnreliable: true,
  }),
  partitionRecoveryTest({
    name: 'shardkv1/concurrent/partition-recovery-reliable-clerks',
    title: 'partitioned controllers reconnect under client load',
    turns: 5,
    hasClerks: true,
  }),
  partitionRecoveryTest({
    name: 'shardkv1/concurrent/partition-recovery-unreliable-clerks',
    title: 'partitioned controllers reconnect under client load, unreliable net',
    turns: 3,
    isUnreliable: true,
    hasClerks: true,
  }),
  swarm,
];
