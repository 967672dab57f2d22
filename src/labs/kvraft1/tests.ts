import type { LabTest } from '../lab-test/lab-test.ts';
import { genericPort } from './ports/generic.ts';
import { onePartitionPort } from './ports/one-partition.ts';
import { snapshotRpcPort } from './ports/snapshot-rpc.ts';
import { snapshotSizePort } from './ports/snapshot-size.ts';
import { speedPort } from './ports/speed.ts';
import { crashAfterReply } from './service/crash-after-reply.ts';
import { nobodyAnswers } from './service/nobody-answers.ts';
import { retryAtNewLeader } from './service/retry-at-new-leader.ts';
import { staleRead } from './service/stale-read.ts';
import { swarmTest } from './swarm-test.ts';

/** The tests of the key/value service with versions, in the order in which they run. */
export const KVRAFT1_TESTS: readonly LabTest[] = [
  genericPort({ name: 'kvraft1/service/basic', clients: 1, servers: 5 }),
  speedPort({ name: 'kvraft1/service/speed' }),
  genericPort({ name: 'kvraft1/service/concurrent', clients: 5, servers: 5 }),
  genericPort({ name: 'kvraft1/service/unreliable', clients: 5, servers: 5, isUnreliable: true }),
  onePartitionPort,
  genericPort({ name: 'kvraft1/service/many-partitions-one-client', clients: 1, servers: 5, partitions: true }),
  genericPort({ name: 'kvraft1/service/many-partitions-many-clients', clients: 5, servers: 5, partitions: true }),
  genericPort({ name: 'kvraft1/service/persist-one-client', clients: 1, servers: 5, crashes: true }),
  genericPort({ name: 'kvraft1/service/persist-concurrent', clients: 5, servers: 5, crashes: true }),
  genericPort({
    name: 'kvraft1/service/persist-concurrent-unreliable',
    clients: 5,
    servers: 5,
    isUnreliable: true,
    crashes: true,
  }),
  genericPort({ name: 'kvraft1/service/persist-partition', clients: 5, servers: 5, crashes: true, partitions: true }),
  genericPort({
    name: 'kvraft1/service/persist-partition-unreliable',
    clients: 5,
    servers: 5,
    isUnreliable: true,
    crashes: true,
    partitions: true,
  }),
  genericPort({
    name: 'kvraft1/service/persist-partition-unreliable-linearizable',
    clients: 15,
    servers: 7,
    isUnreliable: true,
    crashes: true,
    partitions: true,
    keys: 100,
    burst: { operations: 15, everyMs: 400 },
  }),
  staleRead,
  retryAtNewLeader,
  crashAfterReply,
  nobodyAnswers,
  swarmTest({ name: 'kvraft1/service/swarm' }),

  snapshotRpcPort,
  snapshotSizePort,
  speedPort({ name: 'kvraft1/snapshots/speed', maxRaftState: 1_000 }),
  genericPort({
    name: 'kvraft1/snapshots/snapshot-recover',
    clients: 1,
    servers: 5,
    crashes: true,
    maxRaftState: 1_000,
  }),
  genericPort({
    name: 'kvraft1/snapshots/snapshot-recover-many-clients',
    clients: 20,
    servers: 5,
    crashes: true,
    maxRaftState: 1_000,
    burst: { operations: 20, everyMs: 500 },
  }),
  genericPort({
    name: 'kvraft1/snapshots/snapshot-unreliable',
    clients: 5,
    servers: 5,
    isUnreliable: true,
    maxRaftState: 1_000,
  }),
  genericPort({
    name: 'kvraft1/snapshots/snapshot-unreliable-recover',
    clients: 5,
    servers: 5,
    isUnreliable: true,
    crashes: true,
    maxRaftState: 1_000,
  }),
  genericPort({
    name: 'kvraft1/snapshots/snapshot-unreliable-recover-concurrent-partition',
    clients: 5,
    servers: 5,
    isUnreliable: true,
    crashes: true,
    partitions: true,
    maxRaftState: 1_000,
  }),
  genericPort({
    name: 'kvraft1/snapshots/snapshot-unreliable-recover-concurrent-partition-linearizable',
    clients: 15,
    servers: 7,
    isUnreliable: true,
    crashes: true,
    partitions: true,
    keys: 100,
    maxRaftState: 1_000,
    burst: { operations: 15, everyMs: 400 },
  }),
  swarmTest({ name: 'kvraft1/snapshots/swarm', maxRaftState: 1_000 }),
];
