import { printNotes } from '../../base/print-notes.ts';
import { wrapText } from '../../base/wrap-text.ts';
import type { PropertyKind } from '../../contract/contract.ts';
import { searchesFor } from '../../execution/search/search-runs.ts';
import type { Course } from '../../labs/courses/course.ts';
import { makePlan } from '../../plan/make-plan.ts';
import type { ConfigOptions } from '../../plan/options.ts';
import { type LabTest, partOf } from '../../testkit/lab-test/lab-test.ts';
import { windowColumns } from '../window-columns.ts';

export interface ListOptions extends ConfigOptions {
  json?: boolean;
}

interface ListedTest {
  id: string;
  part: string;
  title: string;
  points: number;
  /** The id of the rule that the test is about, and its kind. */
  rule: string;
  kind: PropertyKind;
  property: string;
  checks: string;
  faults: readonly string[];
  extra: boolean;
  /** The name in the course's Go suite. */
  goName?: string;
  /** Of a user's scenario: its file and line. */
  scenario?: string;
  isUngraded?: boolean;
}

/** Lists the tests of parts, by default of all parts, as text or JSON. */
export function runList(parts: readonly string[], options: ListOptions): string {
  const plan = makePlan('list', parts, options);
  const { course, suite } = plan.workspace.config;
  printNotes('note', plan.notes);
  // A test of the handout shares the entry of its port.
  const listed = plan.tests.filter(({ test }) => !plan.tests.some((other) => test.ports?.includes(other.test)));
  const tests = listed.map(({ test, points }) => listedTest(test, points));
  if (options.json) return `${JSON.stringify({ version: 1, tests }, null, 2)}\n`;
  const isGo = plan.workspace.submission.language === 'Go';
  const named = isGo ? tests : tests.map(({ goName: _, ...test }) => test);
  // `labs test` counts a part's search among the stricter tests.
  const searches = searchesFor(
    plan.tests.map(({ test }) => test),
    course,
    suite,
  );
  return listText(course, [...named, ...searches.map((test) => ({ ...listedTest(test, 0), isUngraded: true }))]);
}

function listedTest(test: LabTest, points: number): ListedTest {
  return {
    id: test.id,
    part: partOf(test.id),
    title: test.title,
    points,
    rule: test.property.id,
    kind: test.property.kind,
    property: test.property.name,
    checks: test.property.statement,
    faults: test.faults,
    extra: test.isExtra,
    ...(test.scenario && { scenario: `${test.scenario.at.file}:${test.scenario.at.line}` }),
    ...(test.courseName !== undefined && { goName: test.courseName }),
  };
}

function listText({ parts }: Course, tests: readonly ListedTest[]): string {
  const lines: string[] = [];
  for (const { id, name, title } of parts) {
    const own = tests.filter(({ part }) => part === id);
    if (own.length === 0) continue;
    const points = own.reduce((sum, test) => sum + test.points, 0);
    lines.push(`${id}  ${title} (${name}, ${points} points)`);
    lines.push(...own.flatMap((test) => testLines(test, windowColumns())));
    lines.push('');
  }
  return `${lines.join('\n')}`;
}

/** Narrowest window in which the texts stand beside the id of their test, instead of below it. */
const BESIDE_COLUMNS_MIN = 110;

function testLines(
  { id, points, title, extra, goName, scenario, isUngraded, checks, faults }: ListedTest,
  columns: number | undefined,
): string[] {
  const text = [
    `${title}${extra ? `  [${scenario ?? 'stricter'}${isUngraded ? ', not graded' : ''}]` : ''}${goName === undefined ? '' : `  [${goName}]`}`,
    `checks: ${checks}`,
    ...(faults.length > 0 ? [`faults: ${faults.join('; ')}`] : []),
  ].join('\n');
  if (columns !== undefined && columns < BESIDE_COLUMNS_MIN) {
    return [`  ${id} (${points} ${points === 1 ? 'point' : 'points'})`, wrapText('      ', text, columns)];
  }
  return [wrapText(`  ${id.padEnd(36)} ${String(points).padStart(4)}  `, text, columns)];
}
