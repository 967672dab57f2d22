import { printNotes } from '../../base/print-notes.ts';
import { windowColumns } from '../../base/window-columns.ts';
import { wrapText } from '../../base/wrap-text.ts';
import { makePlan } from '../../round/plan/make-plan.ts';
import type { ConfigOptions } from '../../round/plan/options.ts';
import type { PlannedTest } from '../../round/plan/plan.ts';
import { searchesFor } from '../../runner/execution/search/search-runs.ts';
import { isSearch, partOf } from '../../testkit/lab-test/lab-test.ts';
import { writeText } from '../lay-out-console.ts';

export interface ListOptions extends ConfigOptions {
  json?: boolean;
}

type ListedTest = Pick<PlannedTest, 'test' | 'points'>;

/** Lists the tests of parts, by default of all parts, as text or JSON. */
export function runList(parts: readonly string[], options: ListOptions): void {
  const plan = makePlan('list', parts, options);
  const { course, suite } = plan.workspace.config;
  printNotes('note', plan.notes);
  // A test of the handout shares the entry of its port.
  const listed = plan.tests.filter(({ test }) => !plan.tests.some((other) => test.ports?.includes(other.test)));
  if (options.json) {
    process.stdout.write(`${JSON.stringify({ version: 1, tests: listed.map(asJson) }, null, 2)}\n`);
    return;
  }
  const isGo = plan.workspace.submission.language === 'Go';
  // `labs test` counts a part's search among the stricter tests.
  const planned = plan.tests.map(({ test }) => test);
  const all = [...listed, ...searchesFor(planned, course, suite).map((test) => ({ test, points: 0 }))];
  const lines = course.parts.flatMap(({ id, name, title }) => {
    const own = all.filter(({ test }) => partOf(test.id) === id);
    if (own.length === 0) return [];
    const points = own.reduce((sum, each) => sum + each.points, 0);
    return [`${id}  ${title} (${name}, ${points} points)`, ...own.flatMap((each) => testLines(each, isGo)), ''];
  });
  writeText(lines.join('\n'));
}

function asJson({ test, points }: ListedTest): object {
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
    scenario: test.scenario && `${test.scenario.at.file}:${test.scenario.at.line}`,
    goName: test.courseName,
  };
}

/** Narrowest window in which the texts stand beside the id of their test, instead of below it. */
const BESIDE_COLUMNS_MIN = 110;

/** A lab's test that names no rule may have no assertion, and rely on these. */
function furtherChecks({ scenario }: ListedTest['test']): string[] {
  const { model, rules = {} } = (scenario?.options.rule === undefined && scenario?.lab) || {};
  return [
    ...(model?.steps || model?.level ? ['the results fit the lab’s model'] : []),
    ...(Object.values(rules).some(({ invariant }) => invariant) ? ['the invariants hold'] : []),
  ];
}

function testLines({ test, points }: ListedTest, isGo: boolean): string[] {
  const { id, title, isExtra, courseName, scenario, property, faults } = test;
  const columns = windowColumns();
  const origin = scenario ? `${scenario.at.file}:${scenario.at.line}` : 'stricter';
  const kind = isExtra ? `  [${origin}${isSearch(test) ? ', not graded' : ''}]` : '';
  const text = [
    `${title}${kind}${isGo && courseName !== undefined ? `  [${courseName}]` : ''}`,
    `checks: ${[property.statement, ...furtherChecks(test)].join('; ')}`,
    ...(faults.length > 0 ? [`faults: ${faults.join('; ')}`] : []),
  ].join('\n');
  if (columns !== undefined && columns < BESIDE_COLUMNS_MIN) {
    return [`  ${id} (${points} ${points === 1 ? 'point' : 'points'})`, wrapText('      ', text, columns)];
  }
  return [wrapText(`  ${id.padEnd(36)} ${String(points).padStart(4)}  `, text, columns)];
}
