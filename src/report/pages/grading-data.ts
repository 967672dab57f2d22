/** The messages between the staff's page of `labs ui` and its server. This file has only types, because both use it. */

import type { ShownStudent } from './shown-student.ts';

export interface GradingState {
  /** Null until the folder has been read. */
  overview: ClassOverview | null;
  /** The reason why the folder cannot be read now. */
  error: string | null;
  /** Each student is a field, so that only the students who change are sent. */
  [student: `student ${string}`]: StudentView;
}

export interface ClassOverview {
  course: string;
  run: string;
  /** The keys of all students, in the order of their ids. */
  students: readonly string[];
  /** Number of submissions of which runs are still to come. */
  unfinished: number;
  /** True if nobody is grading into the folder. */
  hasStopped: boolean;
  /** True if the folder has only a share of the runs. */
  isShard: boolean;
  median: number | null;
  /** What the median includes and leaves out; may be empty. */
  basis: string;
  /** The students whom a person has to look at, the most urgent first. */
  concerns: readonly { key: string; reasons: readonly { what: string; why: string }[] }[];
}

export interface StudentView extends ShownStudent {
  /** Names the student in addresses. It is the file name of the student's page in the report. */
  key: string;
  /** `unfinished`: runs are still to come, but grading has stopped. */
  status: 'graded' | 'incomplete' | 'not handed in' | 'excused' | 'waiting' | 'unfinished';
  /** True if the student has handed in nothing, even if the staff have given a score. */
  isAbsent: boolean;
  score: number | null;
  points: number;
  /** The part of the score that is a bonus; absent if there is none. */
  bonus?: number;
  /** The reason why the code was not read or built, or needs review. */
  problem: string | null;
  /** For each test that has failed, its first run that did. An unconfirmed one waits for its repeat. */
  failures: readonly { test: string; seed: string; message: string; isConfirmed: boolean }[];
}

export interface GradedRun {
  /** Path of the run's page. */
  page: string;
  /** Did the run go exactly as it did when it was graded? */
  isAsGraded: boolean;
  /** Present if the page has no explanation, because that has met a limit. */
  note?: string | undefined;
}

/** The things that the page asks for, with their answers. */
export interface GradingActions {
  run(request: { key: string; test: string }): GradedRun;
}
