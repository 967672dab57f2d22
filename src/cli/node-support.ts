import { printNotes } from '../base/print-notes.ts';

/**
 * The last day on which a major version of Node gets security updates, as YYYY-MM-DD.
 *
 * Up to 26, an even version is supported until the end of April three years after its release, and an odd one until 1 June
 * after its release. From 27 on, each version is named after its year, and is supported for three years.
 *
 * @see https://github.com/nodejs/Release#release-schedule
 */
function endOfSupport(major: number): string {
  if (major >= 27) return `${2003 + major}-04-30`;
  return major % 2 === 0 ? `${2016 + major / 2}-04-30` : `${2014 + (major - 1) / 2}-06-01`;
}

/**
 * A warning for those who run other people's code on this Node; undefined while it gets security updates.
 *
 * @param version such as `20.19.0`.
 */
export function oldNodeWarning(version: string, today: Date): string | undefined {
  const major = Number.parseInt(version, 10);
  const end = endOfSupport(major);
  if (today.toISOString().slice(0, end.length) <= end) return undefined;
  return `Node ${major} has had no security updates since ${end}; grade other people’s code with a supported version`;
}

/** For a command that is about to run students' code. */
export function warnOfOldNode(): void {
  const warning = oldNodeWarning(process.versions.node, new Date());
  if (warning !== undefined) printNotes('warning', [warning]);
}
