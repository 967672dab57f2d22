/** Is it a number that counts something: 0, 1, 2 …? */
export function isWhole(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
