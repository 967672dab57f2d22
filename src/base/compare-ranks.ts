/** Orders two lists of numbers by the first place at which they differ. */
export function compareRanks(a: readonly number[], b: readonly number[]): number {
  return a.reduce((found, each, at) => found || each - (b[at] ?? 0), 0);
}
