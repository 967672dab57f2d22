import type { ReportDocument } from './document.ts';

/** A lab whose code is still the stub: the ids of its tests, and a sentence that says where to start. */
export interface StubbedLab {
  ids: readonly string[];
  note: string;
}

/**
 * Facts that a report needs besides the results. They are read once, at the edge of the program, so that the same
 * document and the same facts always give the same text.
 */
export interface ReportFacts {
  course: string;
  /** True for code in Go. */
  isGo?: boolean;
  stubs?: readonly StubbedLab[];
  labsVersion: string;
  /** Unix time, ms. */
  startedAtMs: number;
  finishedAtMs: number;
  /** The root of the repository and the working directory in it, both absolute; absent if the root is unknown. */
  repository?: { path: string; workingFolder: string };
  /** Environment variables, in which some graders name the submission. */
  environment: Readonly<Record<string, string | undefined>>;
  /** Gradescope's facts about the submission (`submission_metadata.json`); absent with other systems. */
  metadata?: SubmissionMetadata;
  /** Id of a test → the time at which Gradescope shows its result, for the tests that are not visible at once. */
  visibility?: ReadonlyMap<string, string>;
}

/** The times that decide whether a submission is late, Unix ms; null when unknown. */
export interface SubmissionMetadata {
  createdAtMs: number | null;
  dueAtMs: number | null;
  lateDueAtMs: number | null;
}

/** A report format: a pure function of the document and the facts. */
export interface ReportFormat {
  name: string;
  /** Limit of the system that reads the format, in bytes of UTF-8; absent without a limit. */
  maxBytes?: number;
  /** Environment variables that the format requires. */
  needs?: readonly string[];
  /** True when `render` receives the document unchanged. Otherwise the texts in it are {@link presentable}. */
  isExact?: boolean;
  /** True if its platform shows students the whole report at once. It then gets no withheld test. */
  showsAll?: boolean;
  render(document: ReportDocument, facts: ReportFacts): string;
}
