import { keepTests } from '../../report/combine-documents.ts';
import { sumPoints } from '../../report/points.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import { openTests } from './adjusted-points.ts';
import type { SubmissionGrade } from './class-document.ts';

export function hasWithheldTests({ tests }: Pick<SubmissionGrade, 'tests'>): boolean {
  return tests.some(({ isWithheld }) => isWithheld);
}

/** A grade without the withheld tests, and without all that would give them away: the score, the sums and their adjustments. */
export function studentView(grade: SubmissionGrade): SubmissionGrade {
  if (!hasWithheldTests(grade)) return grade;
  const { adjustments: all = [], publicQuestion, question: _, untouched: __, ...rest } = grade;
  const tests = grade.tests.filter(({ isWithheld }) => !isWithheld);
  const isShown = (id: string | undefined): boolean => tests.some((test) => test.id === id);
  const sumsOf = (some: typeof tests) => ({
    points: sumPoints(some.map(({ points }) => points)),
    earned: sumPoints(some.map(({ earned }) => earned)),
  });
  const adjustments = all.filter(({ target }) => isShown(target?.id));
  const report = keepTests(grade.report, isShown);
  const unbuilt = report.parts.flatMap((part) => part.tests).find(({ failure }) => failure?.kind === 'build')?.failure;
  const buildError = unbuilt && [...new Set([unbuilt.message, unbuilt.actual])].join('\n');
  return {
    ...rest,
    ...(grade.digest !== '' && {
      status:
        publicQuestion !== undefined || openTests({ tests, adjustments: all }).length > 0 ? 'incomplete' : 'graded',
      problem: [publicQuestion, buildError].filter(Boolean).join('\n\n') || null,
    }),
    ...(adjustments.length > 0 && { adjustments }),
    ...sumsOf(tests),
    tests,
    parts: report.parts.map(({ id }) => ({ id, ...sumsOf(tests.filter((test) => partOf(test.id) === id)) })),
    score: null,
    report,
  };
}
