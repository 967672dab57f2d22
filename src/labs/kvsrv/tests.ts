import type { LabTest } from '../lab-test/lab-test.ts';
import { lostLockReplies } from './lock/lost-replies.ts';
import { manyClientsReliable } from './lock/many-clients-reliable.ts';
import { manyClientsUnreliable } from './lock/many-clients-unreliable.ts';
import { oneClientReliable } from './lock/one-client-reliable.ts';
import { oneClientUnreliable } from './lock/one-client-unreliable.ts';
import { memPutManyClientsReliablePort } from './ports/mem-put-many-clients-reliable.ts';
import { putConcurrentReliablePort } from './ports/put-concurrent-reliable.ts';
import { reliableBasicPort } from './ports/reliable-basic.ts';
import { reliableNestedPort } from './ports/reliable-nested.ts';
import { reliablePutPort } from './ports/reliable-put.ts';
import { unreliableNetPort } from './ports/unreliable-net.ts';
import { lateCopies } from './server/late-copies.ts';
import { lostReplies } from './server/lost-replies.ts';
import { oddTexts } from './server/odd-texts.ts';
import { swarm } from './server/swarm.ts';

/** The tests of the key/value server and its lock, in the order in which they run. */
export const KVSRV_TESTS: readonly LabTest[] = [
  reliablePutPort,
  putConcurrentReliablePort,
  memPutManyClientsReliablePort,
  unreliableNetPort,
  lostReplies,
  lateCopies,
  oddTexts,
  swarm,

  reliableBasicPort,
  reliableNestedPort,
  oneClientReliable,
  manyClientsReliable,
  oneClientUnreliable,
  manyClientsUnreliable,
  lostLockReplies,
];
