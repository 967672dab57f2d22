import type { LabsError } from '../../base/errors.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import type { Submission } from '../../runner/submission/submission.ts';
import type { GradedClass } from '../grades/mark-changes.ts';
import type { CollectOptions } from '../intake/collect-class.ts';
import type { DroppedUpload } from '../intake/dropped-uploads.ts';
import type { StaffFiles } from '../intake/staff-files.ts';
import type { Adjustments } from '../people/adjustments.ts';
import type { ClassResults } from '../record/class-results.ts';
import type { CourseSecret } from '../record/course-secret.ts';
import type { GradeSpec } from '../record/grade-spec.ts';
import type { ClassEntry, SolutionRecord, UnitRecord } from '../record/journal-record.ts';
import type { PrepareOptions, RunFolder } from '../run/run-folder.ts';
import type { Timings } from '../run/timings.ts';
import type { Term } from '../term/conclude-run.ts';
import type { Solution } from '../trials/find-solutions.ts';
import type { Workers } from './workers.ts';

/** What `labs grade` or `labs regrade` is going to do. The stages after the plan see no options. */
export interface GradePlan extends Remarks {
  /** In a new run, the submissions may still decide the course. See `Submissions.rules`. */
  spec: GradeSpec;
  config: LoadedConfig;
  source: Submissions | Corrections | OldRun;
  out: { path: string } & PrepareOptions;
  term: Term | undefined;
  /** The marks before the command; undefined for a new run. */
  before: GradedClass | undefined;
  /** A run of another edition, whose marks stand. No test runs then. */
  sealed?: RunFolder | undefined;
  workers: Workers;
  timings: Timings;
  /** True if the handout's tests are first built with its own code. */
  triesHandout: boolean;
  /** The staff's solutions, which have to pass first, unless they have the digest that has passed before. */
  trial: { solutions: readonly Solution[]; passedDigest?: string | undefined };
  secret: CourseSecret | undefined;
  isAnonymous: boolean;
  /** Notes that apply only if no submission is in Go. */
  notesWithoutGo: string[];
  reporter: string;
}

export interface Remarks {
  notes: string[];
  warnings: string[];
}

export type Intake = Pick<
  CollectOptions,
  'paths' | 'rosters' | 'extensions' | 'before' | 'keepingTime' | 'dropped' | 'sandbox'
>;

/** Submissions and tables that are added to a run. */
export interface Submissions {
  kind: 'submissions';
  intake: Intake;
  adjustments: Adjustments[];
  /** False if the command only corrects or resumes the run. */
  hasCode: boolean;
  /** The journal of the run that goes on. */
  stored: ClassResults | undefined;
  /**
   * The rules for each course whose handouts the students' code may have, and under `undefined` for code that tells none.
   * An error counts only if the class turns out to have that course.
   */
  rules: ReadonlyMap<string | undefined, Rules | LabsError>;
}

export interface Rules extends Remarks {
  spec: GradeSpec;
}

/** Tables that are applied to a sealed run. */
export interface Corrections {
  kind: 'corrections';
  intake: Intake;
  adjustments: Adjustments[];
  /** They are printed once the tables have been applied. */
  notes: string[];
}

/** A class that is copied from another run. */
export interface OldRun extends ClassToGrade {
  kind: 'old run';
  folder: RunFolder;
  /** False if everybody is graded again. */
  keepsResults: boolean;
}

/** A class whose code has been read. */
export interface ClassToGrade {
  spec: GradeSpec;
  /** With their real names. */
  entries: readonly ClassEntry[];
  /** Absent for a class that is copied from another run. */
  dropped?: readonly DroppedUpload[];
  /** Those of their code. */
  languages: readonly Submission['language'][];
  /** The staff's files, with which the solution is tried. */
  handout: StaffFiles | undefined;
  /** The release of Go that the workers of a queue need; undefined for a run that has none yet. */
  goVersion: string | undefined;
  /** The results of another run that still hold, and its trial of the solution. */
  carried?: readonly UnitRecord[];
  carriedSolution?: SolutionRecord | undefined;
  /** They follow the grades, because nobody reads what scrolled away hours ago. */
  lastWarnings: string[];
}
