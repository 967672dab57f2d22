import { known } from '../../base/assert.ts';
import type { Course } from '../../labs/courses/course.ts';
import type { LabTest } from '../../testkit/lab-test/lab-test.ts';
import type { SelfcheckDocument } from './document.ts';
import type { LabBug } from './planted-bug.ts';
import type { BugEntry, CatchesOfTest } from './selfcheck.ts';

/** The page of `labs selfcheck --page`, which shows for every planted bug the tests that catch it. @param bugs those of the document. */
export function selfcheckPage(
  document: SelfcheckDocument,
  bugs: readonly LabBug[],
  { course, command, machine, seconds }: { course: Course; command: string; machine: string; seconds: number },
): string {
  const { summary, references } = document;
  return [
    `# Which planted bugs the tests of ${course.id} catch`,
    '',
    '`labs selfcheck` puts one bug at a time into the reference solution, and runs the tests. Each bug has a test that was',
    'written for it. A bug counts as caught if this test fails with every seed, and some test of its part with at least',
    '95 % of the seeds. The failures must report a property that the bug breaks, because a mere crash proves nothing.',
    'Runs are judged as in grading, so a warning does not count.',
    'A _control_ is a change that breaks no rule, so all tests must pass with it.',
    '',
    `This page was made by \`${command}\` in ${Math.ceil(seconds / 60)} min, on ${machine}.`,
    '',
    `- Caught: ${summary.asExpected} of ${summary.total} bugs. If any reported property counts: ${summary.caught}.`,
    `- Only a warning: ${summary.onlyWarned}.`,
    `- False alarms: ${summary.falseAlarms}.`,
    ...references.map(({ id, runs, failures }) => `- Reference \`${id}\`: ${runs} runs, ${failures} failures.`),
    '',
    '| bug | mistake | its test | caught with | events until the failure | reported properties | only a warning in |',
    '| --- | --- | --- | --- | --- | --- | --- |',
    ...bugs.map((bug, at) => row(known(document.plantedBugs[at], `result of ${bug.id}`), bug)),
    '',
    ...matrix(document.plantedBugs, course.tests),
    ...idle(document.idleTests),
  ].join('\n');
}

/** The rows of the matrix, one per test that caught any bug. */
function matrix(entries: readonly BugEntry[], tests: readonly LabTest[]): string[] {
  const rows = tests.flatMap(({ id }) => {
    const cells = entries.flatMap(({ id: bug, catches }) => {
      const caught = catches.find(({ test }) => test === id);
      return caught === undefined ? [] : [cell(bug, caught)];
    });
    return cells.length === 0 ? [] : [`| ${id} | ${cells.join(', ')} |`];
  });
  return [
    '## Which test catches which bug',
    '',
    'A test caught a bug with every seed, unless a percentage shows with how many. A bug is in brackets if the test only',
    'reported properties that the bug does not break.',
    '',
    '| test | bugs |',
    '| --- | --- |',
    ...rows,
    '',
  ];
}

function cell(bug: string, { runs, seeds, seedsAsExpected }: CatchesOfTest): string {
  const share = seeds === runs ? '' : ` ${Math.round((100 * seeds) / runs)} %`;
  return seedsAsExpected === 0 ? `(${bug}${share})` : `${bug}${share}`;
}

function idle(tests: readonly string[]): string[] {
  if (tests.length === 0) return [];
  return [
    '## Tests that caught no bug',
    '',
    'These tests may be useful all the same: they may find bugs that are not in the list.',
    '',
    ...tests.map((id) => `- ${id}`),
    '',
  ];
}

function row(entry: BugEntry, bug: LabBug): string {
  const caught = entry.isControl ? 'control' : `${entry.partCaughtAsExpected} of ${entry.seeds} seeds`;
  const mark = entry.asExpected || entry.onlyWarned ? '' : ' **wrong**';
  const reported = entry.properties.join(', ') || (entry.isControl ? `passes: ${bug.control}` : '');
  const cells = [
    `${entry.id} ${entry.name}`,
    bug.bug,
    entry.scenario,
    caught + mark,
    entry.events ?? '',
    reported,
    entry.warnedBy.join(', '),
  ];
  return `| ${cells.map((cell) => String(cell).replaceAll('|', '\\|')).join(' | ')} |`;
}
