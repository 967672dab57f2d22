import { keepTests } from '../../report/combine-documents.ts';
import { roundPoints, sumPoints } from '../../runner/verdict/points.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import { covers } from '../record/adjustment-targets.ts';
import { openTests } from './adjusted-points.ts';
import { type AppliedAdjustment, type ClassDocument, runsIn, type SubmissionGrade } from './class-document.ts';

export function hasWithheldTests({ tests }: Pick<SubmissionGrade, 'tests'>): boolean {
  return tests.some(({ isWithheld }) => isWithheld);
}

/** The ids of the tests that the students' pages leave out. */
export function withheldTests({ submissions }: Pick<ClassDocument, 'submissions'>): Set<string> {
  return new Set(submissions[0]?.tests.flatMap(({ id, isWithheld }) => (isWithheld ? id : [])));
}

/** A grade without the withheld tests, and without all that would give them away: the score, and the sums and adjustments that cover them. */
export function studentView(grade: SubmissionGrade): SubmissionGrade {
  if (!hasWithheldTests(grade)) return grade;
  const { adjustments: all = [], outdatedAdjustments = [], publicQuestion, measures, ...others } = grade;
  const { question: _, untouched: __, bonus: ___, ...rest } = others;
  const tests = grade.tests.filter(({ isWithheld }) => !isWithheld);
  const isShown = (id: string): boolean => tests.some((test) => test.id === id);
  const sumsOf = (some: readonly { points: number; earned: number; isOptional?: true }[]) => ({
    points: sumPoints(some.map(({ points, isOptional }) => (isOptional ? 0 : points))),
    earned: sumPoints(some.map(({ earned }) => earned)),
  });
  const isPublic = (id: string): boolean => !grade.tests.some((test) => test.isWithheld && covers(id, test.id));
  const adjustments = [
    ...all.filter(({ target }) => target !== undefined && isPublic(target.id)),
    ...addedPoints(grade),
  ];
  // An adjustment of a public test is outdated only by that test, or by other code.
  const outdated = outdatedAdjustments.filter(({ target }) => target !== undefined && isPublic(target.id));
  const report = keepTests(grade.report, isShown);
  const parts = grade.parts
    .filter(({ id }) => tests.some((test) => partOf(test.id) === id))
    .map((part) =>
      isPublic(part.id) ? part : { id: part.id, ...sumsOf(tests.filter(({ id }) => partOf(id) === part.id)) },
    );
  const unbuilt = runsIn({ report }).find(({ failure }) => failure?.kind === 'build')?.failure;
  const buildError = unbuilt && [...new Set([unbuilt.message, unbuilt.actual])].join('\n');
  return {
    ...rest,
    ...(grade.digest !== '' && {
      status:
        publicQuestion !== undefined || openTests({ tests, adjustments: all }).length > 0 ? 'incomplete' : 'graded',
      problem: [publicQuestion, buildError].filter(Boolean).join('\n\n') || null,
    }),
    ...(adjustments.length > 0 && { adjustments }),
    ...(outdated.length > 0 && { outdatedAdjustments: outdated }),
    ...sumsOf(parts),
    tests,
    parts,
    score: null,
    ...(measures && { measures: measures.filter(({ test }) => isShown(test)) }),
    report,
  };
}

/**
 * The bonuses and deductions as the staff have written them. Withheld results decide whether one is outdated, or is cut short
 * at a score of 0, so neither shows. An adjustment of 0 points answers a suspicion, which such results may have raised.
 */
function addedPoints({ adjustments = [], outdatedAdjustments = [] }: SubmissionGrade): AppliedAdjustment[] {
  return [
    ...adjustments.flatMap(({ target, change, asked = change, reason }) => (target ? [] : { change: asked, reason })),
    ...outdatedAdjustments.flatMap(({ target, points, reason }) => (target ? [] : { change: points, reason })),
  ]
    .map(({ change, reason }) => ({ change: roundPoints(change), reason }))
    .filter(({ change }) => change !== 0)
    .sort((a, b) => b.change - a.change || (a.reason < b.reason ? -1 : 1));
}
