import type { ComparedSystem } from '../comparison.ts';
import { type Figures, figuresOf, type PaperClaim } from './paper-claim.ts';
import { PAPER_CLAIMS } from './registry.ts';

/** The figure of a claim in an ordinary comparison, whose setting may be far from the paper's. Only JSON has it. */
export interface Proportion extends Pick<PaperClaim, 'lecture' | 'what' | 'says' | 'why'> {
  ratio: number;
}

/** The claims whose trials have the names of systems in this comparison. Their costs include idle traffic. */
export function proportionsOf(results: readonly ComparedSystem[]): Proportion[] {
  const of = (id: string): Figures => {
    const result = results.find((each) => each.id === id);
    const { messagesPerOp = Number.NaN, diskWritesPerOp = Number.NaN } = result ?? {};
    return { ...figuresOf(result), readMessages: messagesPerOp, diskWrites: diskWritesPerOp };
  };
  return PAPER_CLAIMS.flatMap(({ lecture, what, says, why, trials, figure }) => {
    const ratio = Object.keys(trials).length === 0 ? Number.NaN : figure(of);
    return Number.isNaN(ratio) ? [] : { lecture, what, says, why, ratio };
  });
}
