import type { ClassDocument, SubmissionGrade } from '../grades/class-document.ts';

/** The part of a class document from which gradebooks are made. */
export type Gradebook = Pick<ClassDocument, 'run' | 'submissions'>;

/** A score in whose place an export has the gradebook's maximum. */
export interface CappedScore {
  student: string;
  score: number;
  maximum: number;
}

/** The reason for which a student gets no mark in a platform's gradebook; undefined if there is a mark. */
export function whyNoMark({ student, status, score, question }: SubmissionGrade): string | undefined {
  if (student.excused === 'yes') return 'excused';
  if (status === 'missing') return 'no submission';
  return score === null || question !== undefined ? 'incomplete' : undefined;
}
