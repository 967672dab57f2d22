import type { Row } from '../record/row.ts';

/** The changes of the thing that a failure names. It is data, because the script of a run's page reads it, too. */
export interface History {
  /** `index 2`, `key "k"`, `mr-0-2`, `rf.nextIndex[1]`. It may hold a student's text. */
  subject: string;
  /** What it comes to, if that is known: `append("x") is executed twice`. */
  gist?: string | undefined;
  /** In the order of time. */
  rows: readonly Row[];
  /** Present if the subject is one of the student's variables: its name, as `--var` takes it. */
  variable?: string | undefined;
}
