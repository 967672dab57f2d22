import { shownPath } from '../../base/shown-path.ts';
import { namesOneTest } from '../../config/names.ts';
import type { PlannedRun } from '../../execution/plan.ts';
import type { NextStep } from '../../report/closing-lines.ts';
import type { Submission } from '../../submission/submission.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import { sameCodeOptions, type Workspace } from '../code-options.ts';
import { styleOf } from '../reports.ts';
import type { TestOptions } from './test-options.ts';

/** The place to start, in words, for a lab whose code is still the stub; undefined for any other. */
export function whereToStart(entry: LabEntry, submission: Submission): string | undefined {
  const stub = submission.stubOf?.(entry);
  if (stub === undefined) return undefined;
  const file = shownPath(stub.path);
  return stub.function === undefined
    ? `start in ${file}, which is still the stub`
    : `start with ${stub.function.name}, which is still empty (${file}:${stub.function.line})`;
}

/** The planned runs that are not run, because their labs are stubs, and a paragraph about each of these labs. */
export interface NotBegun {
  plannedRuns: readonly PlannedRun[];
  notes: readonly string[];
  next: readonly NextStep[];
}

export const ALL_BEGUN: NotBegun = { plannedRuns: [], notes: [], next: [] };

/**
 * Finds the planned runs of stubs, whose failures would only say that they are stubs. They run all the same for a user who has
 * named a test, has replaced a lab or wants to see printed lines, and for a program that reads a report.
 */
export function notBegun(
  plannedRuns: readonly PlannedRun[],
  names: readonly string[],
  options: TestOptions,
  { config, submission }: Workspace,
): NotBegun {
  const { run, test, verbose, inspect, html, report, reporter } = options;
  const isNamed = names.some((name) => namesOneTest(config.course, name));
  if (
    isNamed ||
    styleOf(reporter) === undefined ||
    (run ?? test ?? verbose ?? inspect ?? html ?? report ?? options.with) !== undefined
  )
    return ALL_BEGUN;
  const stubs = [...new Set(plannedRuns.map((plannedRun) => plannedRun.test.entry))].flatMap((entry) => {
    const start = whereToStart(entry, submission);
    if (start === undefined) return [];
    const own = plannedRuns.filter((plannedRun) => plannedRun.test.entry === entry);
    const id = own[0]?.test.id ?? '';
    return [{ own, id, note: `Lab ${partOf(id)} (${entry.name}) is not begun: ${start}.` }];
  });
  const sameCode = sameCodeOptions(options);
  return {
    plannedRuns: stubs.flatMap(({ own }) => own),
    notes: stubs.map(({ note }) => note),
    next: stubs.slice(0, 1).map(({ id }) => ({
      command: ['labs test', id, ...sameCode].join(' '),
      purpose: 'runs the first test anyway',
    })),
  };
}
