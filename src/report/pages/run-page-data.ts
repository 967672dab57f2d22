import type { Diagnosis } from '../../failures/explain/explained-events.ts';
import type { OwnCode } from '../../failures/own-code/code-of-run.ts';
import type { Guess } from '../../failures/slice/suspect.ts';
import type { History } from '../../failures/trail/history.ts';
import type { RunRecord } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { LastMoment, StallFact } from '../../testkit/lab-test/root-cause.ts';
import type { RunFailure } from '../../testkit/lab-test/test-run.ts';

/** The data for the script of a run's page. This file imports only types, because the page's maker and its script use it. */
export interface RunPageData {
  answer?: LectureAnswer | undefined;
  /** The token for `labs replay`. */
  token: string;
  /** The title of the test. */
  title: string;
  quoted: QuotedOnPage;
  /** Null for a run that passed. */
  failure: Omit<RunFailure, 'stack'> | null;
  /** True if even a small window has to show the rule, because the failure's own words may say nothing about it. */
  tellsRule?: boolean;
  /** Null for a run that passed. */
  diagnosis: Diagnosis | null;
  /** The time at which the overview begins, where the start of the servers is of no interest. */
  beginMs?: number | undefined;
  /** The address that opens the submission's folder in an editor; absent: lines are no links. */
  editorFolder?: string | undefined;
  /** The calls on the key that has failed, by their events, in the longest order that explains what clients saw. */
  order: readonly number[];
  /** Without sites and paths: `code` has the statements in the student's terms. */
  record: RunRecord;
  /** Absent: the run has no statements and variables. */
  code?: OwnCode | undefined;
  /** The waits of a run that hangs, with the lines at which its code is; empty for any other run. */
  waits: readonly StallFact[];
  lastMoments: readonly LastMoment[];
  /** Absent if the run proves none. */
  place?: Frame | undefined;
  /** As far as the course shows hints. `labs ui` has it outside of the run's page. */
  hint?: string | undefined;
  history?: History | undefined;
  /** The key that the failure of a store is about. */
  key?: string | undefined;
  /** Calls in the student's code that led to the error that ended the run; empty for any other failure. */
  errorFrames: readonly Frame[];
}

/** What a run says to a lecture's question. */
export interface LectureAnswer {
  seen: string;
  /** Says whether the run has the rule, and then the rule, or what the system does instead. */
  premise: readonly [name: string, text: string];
  /** The lines that belong on the blackboard. */
  figure: readonly string[];
  /** The steps that the question's picture has, and the one that it marks. */
  events: readonly number[];
  decidingEvent: number | undefined;
}

/** The excerpts of a failure as every report draws them, and further guesses. */
export interface QuotedOnPage {
  text: string;
  /** Only the most important rows, which leave room for the diagram. */
  shortText: string;
  guesses: readonly Guess[];
  /** The lines that these are about, in the same order. A step opens at the first of them that it has run. */
  subjects: readonly Subject[];
}

export interface Subject {
  file: string;
  /** The main one comes first. */
  lines: readonly number[];
  /** Absent if no execution of the line is known. */
  event: number | undefined;
  isGuess: boolean;
}

/** A call in the student's code. */
export interface Frame {
  file: string;
  line: number;
  /** The text of the line. */
  text: string;
}
