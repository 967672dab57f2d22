/** The exit codes on which scripts and CI rely. `docs/troubleshooting.md` lists them. */
export const EXIT = { passed: 0, failed: 1, usage: 2, harness: 3, inconclusive: 4 } as const;

/** The exit code for the statuses of several runs. A fault of the harness counts first, then a failure, then doubt. */
export function exitCodeOf(statuses: Iterable<string>): number {
  const others = new Set(statuses);
  if (others.has('harness-error')) return EXIT.harness;
  others.delete('passed');
  if (others.size === 0) return EXIT.passed;
  others.delete('inconclusive');
  return others.size === 0 ? EXIT.inconclusive : EXIT.failed;
}
