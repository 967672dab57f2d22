import type { LabTest } from '../lab-test/lab-test.ts';
import { genericTest } from './generic-test.ts';
import { crashAfterReply } from './service/crash-after-reply.ts';
import { deposedLeader } from './service/deposed-leader.ts';
import { duplicatedRequests } from './service/duplicated-requests.ts';
import { heldBackRequests } from './service/held-back-requests.ts';
import { indexReuse } from './service/index-reuse.ts';
import { lateConfirmation } from './service/late-confirmation.ts';
import { lateCopies } from './service/late-copies.ts';
import { lateRetry } from './service/late-retry.ts';
import { oddTexts } from './service/odd-texts.ts';
import { onePartition } from './service/one-partition.ts';
import { retryAtNewLeader } from './service/retry-at-new-leader.ts';
import { sameTexts } from './service/same-texts.ts';
import { staleRead } from './service/stale-read.ts';
import { unreliableOneKey } from './service/unreliable-one-key.ts';
import { oddTextsInSnapshots } from './snapshots/odd-texts-in-snapshots.ts';
import { requestOvertakenBySnapshot } from './snapshots/request-overtaken-by-snapshot.ts';
import { restartAfterTrim } from './snapshots/restart-after-trim.ts';
import { retryAfterInstall } from './snapshots/retry-after-install.ts';
import { retryAfterRestore } from './snapshots/retry-after-restore.ts';
import { snapshotRpc } from './snapshots/snapshot-rpc.ts';
import { snapshotSize } from './snapshots/snapshot-size.ts';
import { speedTest } from './speed-test.ts';
import { swarmTest } from './swarm-test.ts';

/** The tests of the key/value lab, in the order in which they run. */
export const KVRAFT_TESTS: readonly LabTest[] = [
  genericTest({ name: 'kvraft/service/basic', clients: 1, servers: 5 }),
  speedTest({ name: 'kvraft/service/speed' }),
  genericTest({ name: 'kvraft/service/concurrent', clients: 5, servers: 5 }),
  genericTest({ name: 'kvraft/service/unreliable', clients: 5, servers: 5, isUnreliable: true }),
  unreliableOneKey,
  onePartition,
  genericTest({ name: 'kvraft/service/many-partitions-one-client', clients: 1, servers: 5, partitions: true }),
  genericTest({ name: 'kvraft/service/many-partitions-many-clients', clients: 5, servers: 5, partitions: true }),
  genericTest({ name: 'kvraft/service/persist-one-client', clients: 1, servers: 5, restarts: true }),
  genericTest({ name: 'kvraft/service/persist-concurrent', clients: 5, servers: 5, restarts: true }),
  genericTest({
    name: 'kvraft/service/persist-concurrent-unreliable',
    clients: 5,
    servers: 5,
    isUnreliable: true,
    restarts: true,
  }),
  genericTest({ name: 'kvraft/service/persist-partition', clients: 5, servers: 5, restarts: true, partitions: true }),
  genericTest({
    name: 'kvraft/service/persist-partition-unreliable',
    clients: 5,
    servers: 5,
    isUnreliable: true,
    restarts: true,
    partitions: true,
  }),
  genericTest({
    name: 'kvraft/service/persist-partition-unreliable-linearizable',
    clients: 15,
    servers: 7,
    isUnreliable: true,
    restarts: true,
    partitions: true,
    hasRandomKeys: true,
    burst: { operations: 15, everyMs: 400 },
  }),
  indexReuse,
  deposedLeader,
  staleRead,
  lateConfirmation,
  crashAfterReply,
  retryAtNewLeader,
  lateRetry,
  duplicatedRequests,
  lateCopies,
  heldBackRequests,
  oddTexts,
  sameTexts,
  swarmTest({ name: 'kvraft/service/swarm' }),

  snapshotRpc,
  snapshotSize,
  speedTest({ name: 'kvraft/snapshots/speed', maxRaftState: 1000 }),
  genericTest({
    name: 'kvraft/snapshots/snapshot-recover',
    clients: 1,
    servers: 5,
    restarts: true,
    maxRaftState: 1000,
  }),
  genericTest({
    name: 'kvraft/snapshots/snapshot-recover-many-clients',
    clients: 20,
    servers: 5,
    restarts: true,
    maxRaftState: 1000,
    burst: { operations: 20, everyMs: 500 },
  }),
  genericTest({
    name: 'kvraft/snapshots/snapshot-unreliable',
    clients: 5,
    servers: 5,
    isUnreliable: true,
    maxRaftState: 1000,
  }),
  genericTest({
    name: 'kvraft/snapshots/snapshot-unreliable-recover',
    clients: 5,
    servers: 5,
    isUnreliable: true,
    restarts: true,
    maxRaftState: 1000,
  }),
  genericTest({
    name: 'kvraft/snapshots/snapshot-unreliable-recover-concurrent-partition',
    clients: 5,
    servers: 5,
    isUnreliable: true,
    restarts: true,
    partitions: true,
    maxRaftState: 1000,
  }),
  genericTest({
    name: 'kvraft/snapshots/snapshot-unreliable-recover-concurrent-partition-linearizable',
    clients: 15,
    servers: 7,
    isUnreliable: true,
    restarts: true,
    partitions: true,
    hasRandomKeys: true,
    maxRaftState: 1000,
    burst: { operations: 15, everyMs: 400 },
  }),
  restartAfterTrim,
  retryAfterRestore,
  retryAfterInstall,
  requestOvertakenBySnapshot,
  genericTest({
    name: 'kvraft/snapshots/restarts-under-load',
    isExtra: true,
    clients: 5,
    servers: 5,
    isUnreliable: true,
    restartsUnderLoad: true,
    maxRaftState: 1000,
  }),
  oddTextsInSnapshots,
  swarmTest({ name: 'kvraft/snapshots/swarm', maxRaftState: 1000 }),
];
