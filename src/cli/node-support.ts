import { printNotes } from '../base/print-notes.ts';

/**
 * The last day on which a major version of Node gets security updates, as YYYY-MM-DD.
 *
 * Each version from 26 on is supported until the end of April three years after its release.
 *
 * @see https://github.com/nodejs/Release#release-schedule
 */
function endOfSupport(major: number): string {
  return `${2003 + major}-04-30`;
}

/**
 * A warning for those who run other people's code on this Node; undefined while it gets security updates.
 *
 * @param version such as `26.15.1`.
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
