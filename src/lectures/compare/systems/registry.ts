import type { System } from '../system.ts';
import { bitcoin } from './bitcoin.ts';
import { blockstack } from './blockstack.ts';
import { chain, craq, primaryBackup } from './chain.ts';
import { copsGt, eventual } from './cops.ts';
import { ethereum } from './ethereum.ts';
import { farm } from './farm.ts';
import { frangipani } from './frangipani.ts';
import { gfs } from './gfs.ts';
import { kvraft, kvraft1 } from './kvraft.ts';
import { memcache } from './memcache.ts';
import { paxos } from './paxos.ts';
import { pbft } from './pbft.ts';
import { ray } from './ray.ts';
import { atMostOnce, bestEffort } from './rpc.ts';
import { shardkv } from './shardkv.ts';
import { shardkv1 } from './shardkv1.ts';
import { spanner } from './spanner.ts';
import { spark } from './spark.ts';
import { sundr } from './sundr.ts';
import { twoPhaseCommit } from './two-phase-commit.ts';
import { vmFt } from './vm-ft.ts';
import { zooKeeper } from './zookeeper.ts';

/** All systems, one per line. */
export const SYSTEMS: readonly System[] = [
  kvraft,
  shardkv,
  kvraft1,
  shardkv1,
  atMostOnce,
  bestEffort,
  vmFt,
  gfs,
  zooKeeper,
  chain,
  craq,
  primaryBackup,
  twoPhaseCommit,
  frangipani,
  farm,
  spanner,
  spark,
  memcache,
  copsGt,
  eventual,
  sundr,
  bitcoin,
  blockstack,
  ethereum,
  paxos,
  pbft,
  ray,
];
