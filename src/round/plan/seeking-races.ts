import { howToGetGo, isTested } from '../../languages/go/release/versions.ts';
import type { PlannedRun } from '../../runner/verdict/run-result.ts';

/**
 * Lets the race detector watch the first seed of each test, and every run with another order. A choice of `--race` or
 * `--no-race` holds for all runs instead.
 *
 * @param goVersion undefined for code in another language.
 */
export function seekingRaces(
  plannedRuns: PlannedRun[],
  race: boolean | undefined,
  goVersion: string | undefined,
): PlannedRun[] {
  if (race !== undefined || goVersion === undefined || !isTested(goVersion)) return plannedRuns;
  return plannedRuns.map((plannedRun, place) =>
    plannedRuns[place - 1]?.test !== plannedRun.test || plannedRun.variation?.strategy !== undefined
      ? { ...plannedRun, seeksRaces: true }
      : plannedRun,
  );
}

/** A note for the report, with the way out, if labs does not know this Go. The native machine says itself what it cannot do. */
export function untestedGoNote(goVersion: string | undefined, plannedRuns: readonly PlannedRun[]): string[] {
  if (goVersion === undefined || isTested(goVersion)) return [];
  const isNative = plannedRuns.every(({ test }) => test.entry.machine === 'native');
  const loss = isNative ? '' : ', so it does not look for data races, and shows no variables';
  return [`labs does not know Go ${goVersion}${loss}. ${howToGetGo(goVersion)}`];
}
