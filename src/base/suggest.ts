import leven from 'leven';

/** A hint that lists each known word once, and names the nearest one if it is similar. */
export function suggest(word: string, known: readonly string[]): string {
  return `${didYouMean(word, known)}known: ${[...new Set(known)].join(', ')}`;
}

/** The start of a hint that names the nearest known word; empty if none is similar. */
export function didYouMean(word: string, known: readonly string[]): string {
  const distance = (candidate: string) => leven(word.toLowerCase(), candidate.toLowerCase());
  const nearest = [...known].sort((a, b) => distance(a) - distance(b))[0];
  const isNear = nearest !== undefined && distance(nearest) <= Math.max(1, Math.floor(nearest.length / 2));
  return isNear ? `did you mean '${nearest}'? ` : '';
}
