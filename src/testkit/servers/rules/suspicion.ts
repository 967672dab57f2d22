import type { StepRuleName } from './statements.ts';

/** A step of a server, in words. */
export interface Deed {
  node: number;
  event: number;
  /** A clause without its subject, with the values that the step used: `votes for server 0 in term 2`. */
  what: string;
}

/** A step that the Raft paper does not allow. It fails nobody: only harm that is visible from outside does. */
export interface Suspicion extends Deed {
  rule: StepRuleName;
  /** False if correct but unusual code may do the same. */
  isSure: boolean;
  /** True if a snapshot may explain what was seen. The suspicion then only aims the search. */
  mayBeCompaction?: boolean;
  /** The earlier steps that this one contradicts. */
  basis?: readonly Deed[];
  /** The term whose election is at stake. */
  term?: number;
  /** The step does harm only if this term gets a leader. */
  electing?: number;
  /** The first and the last log index that are at stake. */
  indices?: readonly [from: number, to: number];
  /** The field of a request that the step has filled wrongly, as the message names it. */
  field?: string;
}
