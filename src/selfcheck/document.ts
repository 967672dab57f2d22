import { known } from '../base/assert.ts';
import { type BugReport, type Catch, idleTests, isCaught, isOnlyWarnedOf } from './selfcheck.ts';

/** The output of `labs selfcheck --reporter json`. */
export interface SelfcheckDocument {
  version: 1;
  references: readonly ReferenceReport[];
  plantedBugs: readonly BugEntry[];
  /** Tests that caught none of the planted bugs. Such a test is suspect, or made for a bug that is not planted. */
  idleTests: readonly string[];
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

export interface BugEntry {
  id: string;
  name: string;
  part: string;
  isControl: boolean;
  /**
   * True when the directed test lost its points on every seed, and the part on 95 % of them. Always false for a control.
   */
  caught: boolean;
  /** The same as `caught`, counting only properties that the bug breaks. */
  asExpected: boolean;
  /** True when the directed test reported the bug on every seed, but on some only as a warning. */
  onlyWarned: boolean;
  scenario: string;
  /** Number of seeds on which the part caught the bug. The second count is of expected properties only. */
  partCaught: number;
  partCaughtAsExpected: number;
  seeds: number;
  /** Tests that failed, the directed test first. */
  tests: readonly string[];
  /** The same tests, with the seeds on which each of them caught the bug. */
  catches: readonly CatchesOfTest[];
  /** Tests that only warned of the bug on some seed, which costs no points. */
  warnedBy: readonly string[];
  /** The properties that were reported as broken. */
  properties: readonly string[];
  /** Number of events until the directed test failed, median over the seeds; null when the test never failed. */
  events: number | null;
}

/** A cell of the matrix of tests and bugs: the number of times that one test caught one bug. */
export interface CatchesOfTest {
  test: string;
  /** Number of seeds with which the test ran, on which it failed, and on which it failed for an expected property. */
  runs: number;
  seeds: number;
  seedsAsExpected: number;
  /** Number of events until the failure, median over the seeds. */
  events: number;
}

export function selfcheckDocument(
  reports: readonly BugReport[],
  references: readonly ReferenceReport[],
  parts: readonly string[],
): SelfcheckDocument {
  const plantedBugs = reports.map(entryOf);
  const bugs = plantedBugs.filter(({ isControl }) => !isControl);
  const controlAlarms = plantedBugs.filter(({ isControl, partCaught }) => isControl && partCaught > 0).length;
  return {
    version: 1,
    references,
    plantedBugs,
    idleTests: idleTests(reports, parts),
    summary: {
      caught: bugs.filter(({ caught }) => caught).length,
      total: bugs.length,
      asExpected: bugs.filter(({ asExpected }) => asExpected).length,
      onlyWarned: reports.filter(isOnlyWarnedOf).length,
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

function entryOf(report: BugReport): BugEntry {
  const { bug, catches, seeds, partSeeds, partCaught, partCaughtAsExpected } = report;
  const isControl = bug.control !== undefined;
  const directed = catches.filter(({ test }) => test === bug.scenario);
  const tests = [...new Set([...directed, ...catches].map(({ test }) => test))];
  const byTest = tests.map((test) => ({
    test,
    runs: test === bug.scenario ? seeds : partSeeds,
    ...countCatches(catches.filter((each) => each.test === test)),
  }));
  return {
    id: bug.id,
    name: bug.name,
    part: bug.part,
    isControl,
    caught: !isControl && isCaught(report, false),
    asExpected: isCaught(report, true),
    onlyWarned: isOnlyWarnedOf(report),
    scenario: bug.scenario,
    partCaught,
    partCaughtAsExpected,
    seeds,
    tests,
    catches: byTest,
    warnedBy: [...new Set(report.warnings.map(({ test }) => test))],
    properties: [...new Set(catches.map(({ property }) => property))].sort(),
    events: byTest.find(({ test }) => test === bug.scenario)?.events ?? null,
  };
}

/** @param catches of one test; at least one. */
function countCatches(catches: readonly Catch[]): Pick<CatchesOfTest, 'seeds' | 'seedsAsExpected' | 'events'> {
  const events = catches.map((each) => each.events).sort((a, b) => a - b);
  return {
    seeds: catches.length,
    seedsAsExpected: catches.filter(({ isExpected }) => isExpected).length,
    events: known(events[Math.floor(events.length / 2)], 'run that caught the bug'),
  };
}
