/** `--smallest` only shows that a benchmark still works: its figures mean nothing. */
const IS_SMALLEST = process.argv.includes('--smallest');

/** The usual size of something, or its smallest one. */
export function sized(usual, smallest) {
  return IS_SMALLEST ? smallest : usual;
}
