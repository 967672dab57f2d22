import { ALL_LABS } from './all-labs.ts';
import type { Contract, Rule } from './contract.ts';
import { GLOMERS } from './glomers.ts';
import { KVAPPEND } from './kvappend.ts';
import { KVRAFT } from './kvraft.ts';
import { KVRAFT1 } from './kvraft1.ts';
import { KVSRV } from './kvsrv.ts';
import { LOCK } from './lock.ts';
import { MAPREDUCE } from './mapreduce.ts';
import { NETWORK } from './network.ts';
import { RAFT } from './raft.ts';
import { REPLICATED } from './replicated.ts';
import { RSM } from './rsm.ts';
import { SERVICES } from './services.ts';
import { SHARDCTRLER } from './shardctrler.ts';
import { SHARDING } from './sharding.ts';
import { SHARDKV } from './shardkv.ts';
import { SHARDKV1 } from './shardkv1.ts';

/** Each comes after those that it builds on. */
export const CONTRACTS: readonly Contract[] = [
  ALL_LABS,
  NETWORK,
  MAPREDUCE,
  RAFT,
  SERVICES,
  KVAPPEND,
  KVSRV,
  LOCK,
  REPLICATED,
  KVRAFT,
  RSM,
  KVRAFT1,
  SHARDCTRLER,
  SHARDING,
  SHARDKV,
  SHARDKV1,
  GLOMERS,
];

/** Undefined for an id that a later version has stored. */
export function ruleWithId(id: string): Rule | undefined {
  return CONTRACTS.flatMap(({ rules }) => rules).find((rule) => rule.id === id);
}

/** The contract of a lab's entry. A handout's own package, and a system of the lectures, have only that of all labs. */
export function contractOf({ name, standalone }: { name: string; standalone?: unknown }): Contract {
  return standalone ? GLOMERS : (CONTRACTS.find((contract) => contract.name === name) ?? ALL_LABS);
}
