import { shownPath } from '../../base/paths.ts';
import type { NextStep } from '../../report/closing-lines.ts';
import { namesOneTest } from '../../runner/config/names.ts';
import type { Stub, Submission } from '../../runner/submission/submission.ts';
import type { PlannedRun } from '../../runner/verdict/run-result.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import { type LabTest, partOf } from '../../testkit/lab-test/lab-test.ts';
import type { TestOptions } from './options.ts';
import { styleOf } from './plan-reports.ts';
import { sameCodeOptions } from './replay-context.ts';
import type { Workspace } from './workspace.ts';

/** The place to start, in words, for a lab whose code is still the stub; undefined for any other. */
export function whereToStart(entry: LabEntry, submission: Submission): string | undefined {
  const stub = submission.stubOf?.(entry);
  return stub && startText(stub);
}

/** The sentence about a lab that is not begun. Courses call a lab by the number of its part, if that has one. */
export function notBegunNote({ id }: LabTest, lab: LabEntry, start: string): string {
  return `Lab ${/^\d/.test(id) ? `${partOf(id)} (${lab.name})` : lab.name} is not begun: ${start}.`;
}

function startText(stub: Stub): string {
  const file = shownPath(stub.path);
  if (stub.unused !== undefined) return `start with ${stub.unused}, which ${file} does not use yet`;
  if (stub.reexported !== undefined)
    return `start with the stubs that ${file} exports, in ${stub.reexported.join(', ')}`;
  return stub.function === undefined
    ? `start in ${file}, which is still the stub`
    : `start with ${stub.function.name}, which is still empty (${file}:${stub.function.line})`;
}

/** The planned runs that are not run, because their labs are stubs, and a paragraph about each of these labs. */
export interface NotBegun {
  plannedRuns: readonly PlannedRun[];
  notes: readonly string[];
  next: readonly NextStep[];
  /** True if a lab that is begun is tested only up to a part that is not. */
  hasStopped?: boolean;
}

export const ALL_BEGUN: NotBegun = { plannedRuns: [], notes: [], next: [] };

/**
 * Finds the planned runs of stubs, whose failures would only say that they are stubs. They run all the same for a user who has
 * named a test, has replaced a lab or wants to see printed lines, and for a program that reads a report. If nothing is
 * named, a lab also stops at its first part that is not begun.
 */
export function notBegun(
  plannedRuns: readonly PlannedRun[],
  names: readonly string[],
  options: TestOptions,
  { config, submission }: Workspace,
): NotBegun {
  const { run, test, verbose, inspect, html, report, reporter = 'text' } = options;
  const isNamed = names.some((name) => namesOneTest(config.course, name));
  if (
    isNamed ||
    styleOf(reporter) === undefined ||
    (run ?? test ?? verbose ?? inspect ?? html ?? report ?? options.with) !== undefined
  )
    return ALL_BEGUN;
  const stubs = [...new Set(plannedRuns.map((plannedRun) => plannedRun.test.entry))].flatMap((entry) => {
    const all = plannedRuns.filter((plannedRun) => plannedRun.test.entry === entry);
    const tests = [...new Set(all.map((plannedRun) => plannedRun.test))];
    const ofLab = submission.stubOf?.(entry);
    for (const [position, first] of tests.entries()) {
      const stub = ofLab ?? (names.length === 0 ? submission.partStubOf?.(first) : undefined);
      if (stub === undefined) continue;
      const begun = new Set(tests.slice(0, position).map(({ id }) => partOf(id)));
      const own = all.filter((plannedRun) => !begun.has(partOf(plannedRun.test.id)));
      const note = notBegunNote(first, entry, startText(stub));
      return [{ own, id: first.id, entry, note, isPart: ofLab === undefined }];
    }
    return [];
  });
  const sameCode = sameCodeOptions(options);
  // Options may lead to the code of another year than `labs help` finds here.
  const year = (options.course ?? options.config ?? options.submission) ? ['--course', config.course.id] : [];
  return {
    plannedRuns: stubs.flatMap(({ own }) => own),
    hasStopped: stubs.some(({ isPart }) => isPart),
    notes: stubs.map(({ note }) => note),
    next: stubs.slice(0, 1).flatMap(({ id, entry }) => [
      ...(submission.language !== 'Go' || entry.assignment === 'instructions'
        ? [
            {
              command: ['labs help', entry.name, ...(entry.assignment ? [] : year)].join(' '),
              purpose: 'shows the instructions',
            },
          ]
        : []),
      { command: ['labs test', id, ...sameCode].join(' '), purpose: 'runs the first test anyway' },
    ]),
  };
}
