import { KVSRV_ADVICE } from '../../labs/kvsrv/advice.ts';
import { MAPREDUCE_ADVICE, PROVABLE_IN_MAPREDUCE } from '../../labs/mapreduce/advice.ts';
import { RSM_ADVICE } from '../../labs/rsm/advice.ts';
import { SHARDCTRLER_ADVICE } from '../../labs/shardctrler/advice.ts';
import { STORE_ADVICE } from '../../testkit/key-value/advice.ts';
import { PROVABLE_IN_RAFT, RAFT_ADVICE } from '../../testkit/raft/advice.ts';

/**
 * The rules that a run can show to be broken, as a hint states them. They fit both languages. As in `STEP_RULES`, a key is the id of
 * a rule in the manual, or that id and one of the rule's cases.
 */
export const RULES = {
  ...RAFT_ADVICE,
  ...STORE_ADVICE,
  ...RSM_ADVICE,
  ...KVSRV_ADVICE,
  ...SHARDCTRLER_ADVICE,
  ...MAPREDUCE_ADVICE,
  // This is a fact about Go, and no contract has a rule for it.
  'export-fields': 'an RPC carries only the fields whose names begin with a capital letter',
} as const;

export type RuleName = keyof typeof RULES;

/** The rules that a step breaks by what it writes or removes. Under the others something is missing, which is inferred. */
export const PROVABLE: readonly (RuleName | undefined)[] = [...PROVABLE_IN_RAFT, ...PROVABLE_IN_MAPREDUCE];
