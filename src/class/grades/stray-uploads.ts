import { listNames } from '../../base/first-names.ts';
import { shellWord } from '../../base/shell-word.ts';
import { shownPerson } from '../people/keys.ts';
import { resembling } from '../people/owners-in-name.ts';
import { isAbsent, type SubmissionGrade } from './class-document.ts';

export const FITS_NOBODY = 'this upload fits nobody in the roster';

/** An upload of nobody in the roster, whose review is still open. */
export function isOpenStray({ isStray, status }: SubmissionGrade): boolean {
  return isStray === true && status === 'incomplete';
}

/** Says whose upload it may be, and how to settle that. */
export function strayReview(stray: SubmissionGrade, all: readonly SubmissionGrade[]): { why: string; remedy: string } {
  const students = all.filter(({ isStray }) => !isStray);
  const absent = students.filter(isAbsent);
  const [alike = []] = [absent, students].map((some) => resembling(stray, some)).filter(({ length }) => length > 0);
  const names = (some: readonly SubmissionGrade[]): string => listNames(some.map(shownPerson));
  const guess =
    alike.length > 0
      ? `; its name resembles ${names(alike)}`
      : absent.length > 0
        ? `; nothing was found for ${names(absent)}`
        : '';
  return {
    why: FITS_NOBODY + guess,
    remedy: `pass a roster with its student’s id, and the upload in the column “path”; if it is nobody’s, run \`labs grade --out RUN --forget ${shellWord(stray.id)}\``,
  };
}
