import { dirname, join, resolve } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import type { Gradebook } from '../../class/gradebooks/gradebook.ts';
import { classWarnings } from '../../class/grades/class-warnings.ts';
import { findGrades, readClassDocument } from '../../class/grades/read-class-document.ts';
import { withNames } from '../../class/run/private-names.ts';
import { RunFolder } from '../../class/run/run-folder.ts';
import { TermFolder } from '../../class/term/term-folder.ts';
import { printNotes } from '../grade/print-notes.ts';

/** The grades of a run. `title` is that of its assignment, if it counts in a term. */
export type TitledGradebook = Gradebook & { title: string | undefined };

/** @throws LabsError if the grades cannot be read, or the late days of their term have to be counted again. */
export function readGradebook(run: string): TitledGradebook {
  const gradebook = readClassDocument(run);
  const { assignment } = gradebook.run;
  const folder = dirname(findGrades(run));
  const term = assignment === undefined ? undefined : TermFolder.find(join(folder, '..'));
  const counts = term !== undefined && join(term.path, assignment ?? '') === resolve(folder);
  const title = counts ? term.readDocument().assignments.find(({ id }) => id === assignment)?.title : undefined;
  const outside =
    assignment !== undefined && !counts ? [`${folder} is not the run that counts as ${assignment} in a term`] : [];
  printNotes('warning', [...classWarnings(gradebook, RunFolder.specIn(folder)), ...outside]);
  return { ...gradebook, title };
}

/** The grades of a run, or of all graded assignments of a term, under the students' own names: a platform knows no others. */
export function readGradebooks(path: string): TitledGradebook[] {
  const assignments = TermFolder.find(path)?.readDocument().assignments;
  const runs = assignments?.filter(({ points }) => points !== null).map(({ id }) => join(path, id)) ?? [path];
  if (runs.length === 0) {
    throw new LabsError('no-grades', `no assignment of ${path} has been graded`, {
      hint: `grade one first: labs grade DIR --assignment ID --out ${path}`,
    });
  }
  return runs.map((run) => {
    const gradebook = readGradebook(run);
    return {
      ...gradebook,
      submissions: withNames(gradebook.submissions, dirname(findGrades(run))) ?? gradebook.submissions,
    };
  });
}
