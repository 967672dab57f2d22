import { dirname, join, resolve } from 'node:path';
import { EXIT, LabsError } from '../../base/errors.ts';
import { shownPath } from '../../base/paths.ts';
import { shellWord } from '../../base/shell-word.ts';
import { ERROR_MAX, shownLine } from '../../base/shown-text.ts';
import type { ClassDocument } from '../grades/class-document.ts';
import { classWarnings } from '../grades/class-warnings.ts';
import { findGrades, readClassDocument } from '../grades/read-class-document.ts';
import { isOpenStray, strayReview } from '../grades/stray-uploads.ts';
import { withNames } from '../run/private-names.ts';
import { RunFolder } from '../run/run-folder.ts';
import type { TermDocument } from './term-document.ts';
import { TermFolder } from './term-folder.ts';

/** The grades of a run. `title` is that of its assignment, if it counts in a term. */
export type TitledGradebook = ClassDocument & { title: string | undefined };

/** @throws LabsError if the grades cannot be read, or the late days of their term have to be counted again. */
export function readGradebook(run: string): { gradebook: TitledGradebook; folder: string; warnings: string[] } {
  const gradebook = readClassDocument(run);
  const { assignment } = gradebook.run;
  const folder = dirname(findGrades(run));
  const term = assignment === undefined ? undefined : TermFolder.find(join(folder, '..'));
  const counts = term !== undefined && join(term.path, assignment ?? '') === resolve(folder);
  const title = counts ? term.readDocument().assignments.find(({ id }) => id === assignment)?.title : undefined;
  const outside =
    assignment !== undefined && !counts ? [`${folder} is not the run that counts as ${assignment} in a term`] : [];
  const warnings = [...classWarnings(gradebook, RunFolder.specIn(folder)), ...outside];
  return { gradebook: { ...gradebook, title }, folder, warnings };
}

/** @throws LabsError while an upload has no student, who would get no score for it. */
export function refuseStrays(document: ClassDocument, folder: string): void {
  const strays = document.submissions.filter(isOpenStray);
  const reviews = strays.map((grade) => ({ id: grade.id, ...strayReview(grade, document.submissions) }));
  const [first] = reviews;
  if (first === undefined) return;
  const lines = reviews.map(({ id, why }) => `\n  ${shownLine(id)}: ${shownLine(why, ERROR_MAX)}`);
  throw new LabsError('stray-upload', `nothing is exported, because a student may lack a score:${lines.join('')}`, {
    hint: shownLine(first.remedy, ERROR_MAX).replace('--out RUN', () => `--out ${shellWord(shownPath(folder))}`),
    exitCode: EXIT.inconclusive,
  });
}

/** The folders of a term's graded assignments; undefined without a term. */
export function gradedRuns(path: string, term: TermDocument | undefined): string[] | undefined {
  return term?.assignments.filter(({ points }) => points !== null).map(({ id }) => join(path, id));
}

/** A run itself, or all graded assignments of a term. @throws LabsError for a term without any. */
export function runsToExport(path: string): string[] {
  const runs = gradedRuns(path, TermFolder.find(path)?.readDocument()) ?? [path];
  if (runs.length === 0) {
    throw new LabsError('no-grades', `no assignment of ${path} has been graded`, {
      hint: `grade one first: labs grade DIR --assignment ID --out ${path}`,
    });
  }
  return runs;
}

/** The grades under the students' own names: a platform knows no others. */
export function withRealNames(gradebook: TitledGradebook, run: string): TitledGradebook {
  const { submissions } = gradebook;
  return { ...gradebook, submissions: withNames(submissions, dirname(findGrades(run))) ?? submissions };
}
