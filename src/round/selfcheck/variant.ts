import type { SourcePatch } from '../../runner/submission/source-patch.ts';

/** A reference with other habits, which are as correct: no test may hold them against a submission. */
export interface Variant {
  /** A name such as `pre-vote`. */
  readonly id: string;
  /** The differences, with their sources. */
  readonly habits: readonly string[];
  /** The lab whose tests must pass, by the name of its module: `raft`. */
  readonly lab: string;
  readonly patches: readonly SourcePatch[];
}
