import type { Question } from './question.ts';

/** A lecture with its questions that run, in the order in which they are asked. */
export interface Lecture {
  number: number;
  /** The folder of the questions, and a name for the lecture on the command line. Four lectures share `raft`. */
  subject: string;
  title: string;
  questions: readonly Question[];
}

/** `13/commit-wait` */
export function nameOf({ number }: Lecture, { id }: Question): string {
  return `${number}/${id}`;
}
