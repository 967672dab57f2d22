import { groupsOf } from '../base/group-by.ts';
import { showNumber } from '../base/show-number.ts';
import type { Measure } from '../testkit/lab-test/measure.ts';
import type { ReportDocument } from './document.ts';

export type TestMeasure = Measure & { test: string };

/**
 * The mean of each measure over the seeds of its test. A measure is left out unless every run has passed and reported it, because
 * the mean of some seeds would not compare with another student's mean of all.
 */
export function measuresOf({ parts }: Pick<ReportDocument, 'parts'>): TestMeasure[] {
  // A run with a strategy is a variation that only some commands make.
  const all = parts.flatMap(({ tests }) => tests).filter(({ strategy }) => strategy === undefined);
  return groupsOf(all, ({ id }) => id).flatMap((runs) => {
    const reported = runs.flatMap(({ status, measures = [] }) => (status === 'passed' ? measures : []));
    return groupsOf(reported, ({ name }) => name)
      .filter(({ length }) => length === runs.length)
      .map((own) => {
        const mean = own.reduce((sum, { value }) => sum + value / own.length, 0);
        return { test: runs[0].id, ...own[0], value: Number(mean.toPrecision(8)) };
      });
  });
}

/** The name of a measure's column, which is unique among all tests. */
export function measureTitle({ test, name }: TestMeasure): string {
  return `${name} (${test})`;
}

export function showMeasure({ value }: Measure): string {
  return showNumber(value, Math.abs(value) < 1 ? 4 : 2);
}
