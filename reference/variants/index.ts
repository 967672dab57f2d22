import type { Variant } from '../../src/round/selfcheck/variant.ts';
import { asksWhoLeads } from './kvraft/asks-who-leads.ts';
import { earlyRefusals } from './kvraft1/early-refusals.ts';
import { unhurried } from './lock/unhurried.ts';
import { checkQuorum } from './raft/check-quorum.ts';
import { impatient } from './raft/impatient.ts';
import { noOps } from './raft/no-ops.ts';
import { preVote } from './raft/pre-vote.ts';
import { lateRefusals } from './rsm/late-refusals.ts';
import { pullsShards } from './shardkv/pulls-shards.ts';
import { oneByOne } from './shardkv1/one-by-one.ts';

/** Correct variants of the reference labs, which all tests of their lab must pass. */
export const VARIANTS: readonly Variant[] = [
  preVote,
  checkQuorum,
  noOps,
  impatient,
  asksWhoLeads,
  unhurried,
  earlyRefusals,
  lateRefusals,
  pullsShards,
  oneByOne,
];
