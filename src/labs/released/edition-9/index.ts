import type { TestList } from '../../../testkit/lab-test/define-test.ts';
import { tests as kvappend } from './kvappend.ts';
import { tests as kvraft } from './kvraft.ts';
import { tests as kvraft1 } from './kvraft1.ts';
import { tests as kvsrv } from './kvsrv.ts';
import { tests as lateSteps } from './late-steps.ts';
import { tests as oldOwner } from './old-owner.ts';
import { tests as partitionRecovery } from './partition-recovery.ts';
import { tests as raft } from './raft.ts';
import { tests as rsm } from './rsm.ts';
import { tests as shardctrler } from './shardctrler.ts';
import { tests as shardkv } from './shardkv.ts';
import { tests as shardkv1Ports } from './shardkv1-ports.ts';
import { tests as shardkv1Swarm } from './shardkv1-swarm.ts';

export const EDITION_9: readonly TestList[] = [
  kvappend,
  kvraft,
  kvraft1,
  kvsrv,
  lateSteps,
  oldOwner,
  partitionRecovery,
  raft,
  rsm,
  shardctrler,
  shardkv,
  shardkv1Ports,
  shardkv1Swarm,
];
