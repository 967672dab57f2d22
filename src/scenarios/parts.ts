import { assert } from '../base/assert.ts';
import { KVAPPEND_ENTRY } from '../labs/kvappend/entry.ts';
import { KVRAFT_ENTRY } from '../labs/kvraft/entry.ts';
import { KVRAFT1_ENTRY } from '../labs/kvraft1/entry.ts';
import { KVSRV_ENTRY } from '../labs/kvsrv/entry.ts';
import { MAPREDUCE_ENTRY } from '../labs/mapreduce/entry.ts';
import { RAFT_ENTRY } from '../labs/raft/entry.ts';
import { SHARDKV_ENTRY } from '../labs/shardkv/entry.ts';
import { SHARDKV1_ENTRY } from '../labs/shardkv1/entry.ts';
import type { Parts, ScenarioOptions } from '../sdk/scenario.ts';
import type { LabEntry } from '../testkit/lab-test/lab-entry.ts';
import { partOf } from '../testkit/lab-test/lab-test.ts';

interface OfferedPart {
  /** The module that its scenarios test. Our own tests of a part may test several. */
  entry: LabEntry;
  unfitOptions?: readonly (keyof ScenarioOptions)[];
}

/** The parts that can have scenarios. */
export const OFFERED_PARTS: Readonly<Record<keyof Parts, OfferedPart>> = {
  mapreduce: { entry: MAPREDUCE_ENTRY, unfitOptions: ['servers', 'unreliable'] },
  'raft/election': { entry: RAFT_ENTRY },
  'raft/log': { entry: RAFT_ENTRY },
  'raft/persistence': { entry: RAFT_ENTRY },
  'raft/snapshots': { entry: RAFT_ENTRY },
  'kvraft/service': { entry: KVRAFT_ENTRY },
  'kvraft/snapshots': { entry: KVRAFT_ENTRY },
  shardkv: { entry: SHARDKV_ENTRY },
  kvappend: { entry: KVAPPEND_ENTRY, unfitOptions: ['servers'] },
  kvsrv: { entry: KVSRV_ENTRY, unfitOptions: ['servers'] },
  'kvraft1/service': { entry: KVRAFT1_ENTRY },
  'kvraft1/snapshots': { entry: KVRAFT1_ENTRY },
  'shardkv1/groups': { entry: SHARDKV1_ENTRY },
};

export function isOffered(part: string): part is keyof Parts {
  return Object.hasOwn(OFFERED_PARTS, part);
}

/** The part of a scenario that has been loaded. */
export function offeredPartOf(name: string): keyof Parts {
  const part = partOf(name);
  assert(isOffered(part), `${part} can have scenarios`);
  return part;
}
