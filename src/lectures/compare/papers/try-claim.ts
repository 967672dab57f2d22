import type { ComparedSystem } from '../comparison.ts';
import { countText } from '../figures.ts';
import { figuresOf, type PaperClaim, type Trial } from './paper-claim.ts';

/** A claim with our figure. */
export interface TriedClaim extends Omit<PaperClaim, 'trials' | 'figure' | 'differs'> {
  ours: number;
  agrees: boolean;
  /** The topologies of its runs. */
  topologies: readonly string[];
}

export async function tryClaim(claim: PaperClaim, run: (trial: Trial) => Promise<ComparedSystem>): Promise<TriedClaim> {
  const { lecture, what, says, source, trials, paper, tolerance, why } = claim;
  const results = new Map<string, ComparedSystem>();
  for (const [name, trial] of Object.entries(trials)) results.set(name, await run(trial));
  const ours = claim.figure((name) => figuresOf(results.get(name)));
  const topologies = [...new Set(Object.values(trials).map(({ plan }) => plan.topology.id))];
  const [least, most] = rangeOf(claim);
  const agrees = ours >= least && ours <= most;
  return { lecture, what, says, source, paper, tolerance, ours, agrees, why, topologies };
}

function rangeOf({ paper, tolerance }: PaperClaim): readonly [number, number] {
  if (tolerance === 'at least') return [paper, Infinity];
  return tolerance === 'at most' ? [0, paper] : [paper / tolerance, paper * tolerance];
}

/** The paper's figure with the range that counts as agreement: `10.7 (7.13 to 16)`. */
export function expectedText({ paper, tolerance }: TriedClaim): string {
  if (typeof tolerance === 'string') return `${tolerance} ${countText(paper)}`;
  if (paper === 0 || tolerance === 1) return countText(paper);
  return `${countText(paper)} (${countText(paper / tolerance)} to ${countText(paper * tolerance)})`;
}
