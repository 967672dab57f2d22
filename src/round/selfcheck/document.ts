import type { ShortcutReport } from './check-shortcuts.ts';
import type { BugEntry } from './selfcheck.ts';

/** The output of `labs selfcheck --reporter json`. */
export interface SelfcheckDocument {
  version: 1;
  references: readonly ReferenceReport[];
  plantedBugs: readonly BugEntry[];
  /** Tests that caught none of the planted bugs. Such a test is suspect, or made for a bug that is not planted. */
  idleTests: readonly string[];
  /** What students would earn who do not do a lab, part by part. */
  shortcuts?: readonly (ShortcutReport & { part: string })[];
  summary: {
    caught: number;
    total: number;
    asExpected: number;
    /** Bugs that are reported for the right reason, but may cost no points. */
    onlyWarned: number;
    falseAlarms: number;
    /** Hints that were taken from a list of known bugs. There are none, but readers of version 1 expect the fields. */
    hints: typeof NO_LISTED_HINTS;
    hintsUnlisted: typeof NO_LISTED_HINTS;
  };
}

const NO_LISTED_HINTS = { right: 0, wrong: 0, general: 0 } as const;

export interface ReferenceReport {
  id: string;
  runs: number;
  failures: number;
  /** A text `2B/backup at seed 7: …` for each failure. */
  failed: readonly string[];
}

/** @param tests those that are idle unless they have caught a bug. */
export function selfcheckDocument(
  plantedBugs: readonly BugEntry[],
  references: readonly ReferenceReport[],
  tests: readonly string[],
): SelfcheckDocument {
  const busy = new Set(plantedBugs.flatMap((entry) => entry.tests));
  const bugs = plantedBugs.filter(({ isControl }) => !isControl);
  const controlAlarms = plantedBugs.filter(({ isControl, partCaught }) => isControl && partCaught > 0).length;
  return {
    version: 1,
    references,
    plantedBugs,
    idleTests: tests.filter((id) => !busy.has(id)),
    summary: {
      caught: bugs.filter(({ caught }) => caught).length,
      total: bugs.length,
      asExpected: bugs.filter(({ asExpected }) => asExpected).length,
      onlyWarned: plantedBugs.filter(({ onlyWarned }) => onlyWarned).length,
      falseAlarms: controlAlarms + references.reduce((sum, { failures }) => sum + failures, 0),
      hints: NO_LISTED_HINTS,
      hintsUnlisted: NO_LISTED_HINTS,
    },
  };
}

/** True when every bug is reported for the right reason, and nothing else fails. */
export function isSound({ summary }: SelfcheckDocument): boolean {
  return summary.asExpected + summary.onlyWarned === summary.total && summary.falseAlarms === 0;
}
