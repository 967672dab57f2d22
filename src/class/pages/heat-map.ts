import { groupBy } from '../../base/group-by.ts';
import { shownLine } from '../../base/shown-text.ts';
import type { TestReport } from '../../report/document.ts';
import { HIDDEN } from '../../report/hide-tests.ts';
import { scoreText } from '../../report/mark.ts';
import type { CellCode, HeatMapData, HeatMapRow } from '../../report/pages/heat-map-data.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import { unadjustedTests } from '../grades/adjusted-points.ts';
import { bonusOf } from '../grades/bonus.ts';
import { type ClassDocument, isAbsent, type SubmissionGrade, type TestGrade } from '../grades/class-document.ts';
import { shownStudent } from '../grades/shown-student.ts';
import { shownTitle } from '../grades/shown-title.ts';
import { withheldTests } from '../grades/student-view.ts';
import { testAnchor } from './anchors.ts';
import { HIDDEN_TESTS_ANCHOR, revealingCommand } from './hidden-tests.ts';
import { runsOf } from './test-runs.ts';

/** Longest reason in the map, in UTF-16 units. The submission's page has the whole text. */
const NOTE_MAX = 120;

/** Any other failure is an F. */
const CODE_OF_FAILURE: Partial<Record<TestReport['status'], CellCode>> = {
  timeout: 'T',
  livelock: 'L',
  crashed: 'C',
  oom: 'M',
  'build-error': 'B',
};

/**
 * The data for the map of tests × submissions, with one character per cell. A map of 200 × 150 is 30 kB, without the
 * reasons.
 */
export function heatMap(document: ClassDocument, hrefs: ReadonlyMap<string, string>): HeatMapData {
  const { submissions, summary } = document;
  const titles = new Map(submissions.flatMap(({ tests }) => tests.map(({ id, title }) => [id, title] as const)));
  const hardness = new Map(summary.tests.map(({ id }, place) => [id, place]));
  const withheld = withheldTests(document);
  const tests = [...titles].map(([id, title]) => ({
    id,
    title: shownLine(shownTitle(id, title)),
    hardness: hardness.get(id) ?? hardness.size,
    anchor: withheld.has(id) ? HIDDEN_TESTS_ANCHOR : testAnchor(id),
    ...(withheld.has(id) && { isWithheld: true as const }),
  }));
  const parts = [...groupBy(tests, ({ id }) => partOf(id))].map(([id, own]) => ({ id, columns: own.length }));
  return { parts, tests, submissions: submissions.map(rowOf) };

  function rowOf(submission: SubmissionGrade): HeatMapRow {
    const { id, status, score } = submission;
    const bonus = bonusOf(submission);
    const grades = new Map(submission.tests.map((test) => [test.id, test]));
    const runs = runsOf(submission);
    const reasons: Record<number, string> = {};
    const unadjusted = unadjustedTests(submission);
    const cells = (isAbsent(submission) ? [] : tests).map((test, column) => {
      const grade = grades.get(test.id);
      if (grade === undefined) return '-';
      const own = runs.get(test.id) ?? [];
      const culprit = own.find((one) => one.run.status !== 'passed' && one.run.status !== 'skipped');
      const hasRun = own.some(({ run }) => run.status !== 'skipped');
      if (hasRun && grade.passed < grade.runs) {
        const why = shownLine(culprit?.run.failure?.message ?? '', NOTE_MAX);
        const more =
          culprit?.run.failure?.kind === HIDDEN ? `; to see why, run ${shownLine(revealingCommand(id))}` : '';
        reasons[column] =
          `${grade.passed} of ${grade.runs} runs passed${why === '' ? '' : `; ${culprit?.name}: ${why}`}${more}`;
      }
      if (!unadjusted.includes(grade)) return 'A';
      return hasRun ? codeOf(grade, culprit?.run) : '-';
    });
    return {
      id: shownLine(id),
      href: hrefs.get(id) ?? '',
      status,
      score,
      ...shownStudent(submission),
      ...(score !== null && bonus > 0 && { scoreText: scoreText(score, bonus) }),
      ...(isAbsent(submission) && { isAbsent: true }),
      cells: cells.join(''),
      reasons,
    };
  }
}

function codeOf({ status, points, isOptional }: TestGrade, culprit: TestReport | undefined): CellCode {
  if (culprit && status !== 'incomplete' && (status === 'passed' || points === 0 || isOptional)) return 'o';
  const failure = CODE_OF_FAILURE[culprit?.status ?? 'failed'] ?? 'F';
  return ({ passed: '·', partly: '~', incomplete: '?', failed: failure } as const)[status];
}
