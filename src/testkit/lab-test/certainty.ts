/**
 * How much a run shows about a step or a line.
 *
 * - `proved`: it has done the wrong thing.
 * - `seen`: it has done what is said of it, but that may be correct.
 * - `guess`: only an inference links it to the failure.
 */
export const CERTAINTIES = ['proved', 'seen', 'guess'] as const;
export type Certainty = (typeof CERTAINTIES)[number];

const WORDS = {
  step: { proved: 'the mistake', seen: 'what the test objects to', guess: 'a guess at the mistake' },
  code: { proved: '', seen: '', guess: 'a guess' },
} as const;

/** The label that every view gives to a marked step, or to quoted code. The only mark of doubt is `a guess`. */
export function certaintyWords(subject: keyof typeof WORDS, { certainty }: { certainty: Certainty }): string {
  return WORDS[subject][certainty];
}
