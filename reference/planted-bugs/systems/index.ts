import type { SystemBug } from '../../../src/lectures/compare/system-bug.ts';
import { TWO_PHASE_COMMIT_BUGS } from './2pc.ts';
import { AT_MOST_ONCE_BUGS } from './at-most-once.ts';
import { BITCOIN_BUGS } from './bitcoin.ts';
import { BLOCKSTACK_BUGS } from './blockstack.ts';
import { CHAIN_BUGS } from './chain.ts';
import { COPS_BUGS } from './cops.ts';
import { CRAQ_BUGS } from './craq.ts';
import { ETHEREUM_BUGS } from './ethereum.ts';
import { FARM_BUGS } from './farm.ts';
import { FRANGIPANI_BUGS } from './frangipani.ts';
import { GFS_BUGS } from './gfs.ts';
import { KVRAFT_BUGS } from './kvraft.ts';
import { MEMCACHE_BUGS } from './memcache.ts';
import { PAXOS_BUGS } from './paxos.ts';
import { PBFT_BUGS } from './pbft.ts';
import { PRIMARY_BACKUP_BUGS } from './primary-backup.ts';
import { RAY_BUGS } from './ray.ts';
import { SPANNER_BUGS } from './spanner.ts';
import { SPARK_BUGS } from './spark.ts';
import { SUNDR_BUGS } from './sundr.ts';
import { VM_FT_BUGS } from './vm-ft.ts';
import { ZOOKEEPER_BUGS } from './zookeeper.ts';

/**
 * The planted bugs of the systems. The letters of an id stand for the system; the labs have letters of their
 * own (`../labs/index.ts`).
 */
export const SYSTEM_BUGS: readonly SystemBug[] = [
  ...COPS_BUGS,
  ...FARM_BUGS,
  ...TWO_PHASE_COMMIT_BUGS,
  ...AT_MOST_ONCE_BUGS,
  ...VM_FT_BUGS,
  ...CHAIN_BUGS,
  ...CRAQ_BUGS,
  ...PRIMARY_BACKUP_BUGS,
  ...KVRAFT_BUGS,
  ...SPARK_BUGS,
  ...SPANNER_BUGS,
  ...MEMCACHE_BUGS,
  ...SUNDR_BUGS,
  ...BITCOIN_BUGS,
  ...ETHEREUM_BUGS,
  ...BLOCKSTACK_BUGS,
  ...ZOOKEEPER_BUGS,
  ...FRANGIPANI_BUGS,
  ...GFS_BUGS,
  ...PAXOS_BUGS,
  ...PBFT_BUGS,
  ...RAY_BUGS,
];
