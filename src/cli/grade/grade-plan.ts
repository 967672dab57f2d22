import { join } from 'node:path';
import { noEffect } from '../../base/print-notes.ts';
import type { Executor } from '../../class/executors/executor.ts';
import { LocalExecutor } from '../../class/executors/local-executor.ts';
import type { GradedClass } from '../../class/grades/mark-changes.ts';
import type { CollectOptions } from '../../class/intake/collect-class.ts';
import type { StaffFiles } from '../../class/intake/staff-files.ts';
import type { Adjustments } from '../../class/people/adjustments.ts';
import { Connection } from '../../class/queue/connect.ts';
import { QueueExecutor } from '../../class/queue/queue-executor.ts';
import type { ClassResults } from '../../class/record/class-results.ts';
import type { CourseSecret } from '../../class/record/course-secret.ts';
import type { GradeSpec } from '../../class/record/grade-spec.ts';
import type { ClassEntry, SolutionRecord, UnitRecord } from '../../class/record/journal-record.ts';
import type { PrepareOptions, RunFolder } from '../../class/run/run-folder.ts';
import type { Timings } from '../../class/run/timings.ts';
import type { LoadedConfig } from '../../config/load-config.ts';
import { requireIsolation } from '../../execution/isolation.ts';
import type { ProcessIsolation } from '../../execution/messages.ts';
import { parseJobs } from '../../plan/parse-count.ts';
import type { Submission } from '../../submission/submission.ts';
import type { Term } from './conclude-run.ts';
import type { Solution } from './find-solutions.ts';
import type { ClassOptions } from './grade-options.ts';

/** Where the tests of a class run. */
export interface Workers {
  /** The address of a queue; undefined for processes of this machine. */
  redis: string | undefined;
  /** The number of processes on this machine. */
  jobs: number;
  allowsWeakerSandbox: boolean;
}

/** With a queue, this machine only reads the submissions, in the best sandbox that it has. */
export function planWorkers({ redis, jobs, allowWeakerSandbox }: ClassOptions): { workers: Workers; notes: string[] } {
  if (redis === undefined)
    return { workers: { redis, jobs: parseJobs(jobs), allowsWeakerSandbox: allowWeakerSandbox ?? false }, notes: [] };
  const reason = 'with --redis: give it to `labs worker`';
  return {
    workers: { redis, jobs: parseJobs(undefined), allowsWeakerSandbox: true },
    notes: [...noEffect(jobs, '--jobs', reason), ...noEffect(allowWeakerSandbox, '--allow-weaker-sandbox', reason)],
  };
}

/**
 * The isolation in which this machine reads, builds and runs submissions.
 *
 * @throws LabsError when the sandbox lacks something, unless that is allowed.
 */
export function isolationFor({ limits, host }: GradeSpec, { allowsWeakerSandbox }: Workers): ProcessIsolation {
  return requireIsolation({ limits, isStrict: host === 'process-per-node', allowWeaker: allowsWeakerSandbox });
}

/** The executor of a class run: processes of this machine, or the workers of a queue. */
export async function executorFor(
  folder: Pick<RunFolder, 'spec' | 'codeFolder' | 'path'> & { isTrial?: boolean },
  workers: Workers,
  goVersion: string | undefined,
): Promise<Executor> {
  const { spec, path: runPath, isTrial = false } = folder;
  const folderOf = (digest: string) => join(folder.codeFolder, digest);
  if (workers.redis === undefined)
    return new LocalExecutor({ spec, folderOf, jobs: workers.jobs, isolation: isolationFor(spec, workers) });
  const connection = await Connection.open(workers.redis);
  const onTrouble = (sentence: string) => console.error(sentence);
  return new QueueExecutor({ connection, spec, folderOf, runPath, isTrial, goVersion, onTrouble });
}

/** What `labs grade` or `labs regrade` is going to do. The stages after the plan see no options. */
export interface GradePlan extends Remarks {
  /** In a new run, the submissions may still decide the course. See `Submissions.rulesFor`. */
  spec: GradeSpec;
  config: LoadedConfig;
  source: Submissions | OldRun;
  out: { path: string } & PrepareOptions;
  term: Term | undefined;
  /** The marks before the command; undefined for a new run. */
  before: GradedClass | undefined;
  /** A run of another edition, whose marks stand. No test runs then. */
  sealed: RunFolder | undefined;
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

/** Submissions and tables that are added to a run. */
export interface Submissions {
  kind: 'submissions';
  intake: Pick<CollectOptions, 'paths' | 'rosters' | 'extensions' | 'before' | 'keepingTime' | 'sandbox'>;
  adjustments: Adjustments[];
  /** False if the command only corrects or resumes the run. */
  hasCode: boolean;
  /** The journal of the run that goes on. */
  stored: ClassResults | undefined;
  /** The run's spec if the students' code has the handouts of this course. */
  rulesFor(course: string | undefined): { spec: GradeSpec } & Remarks;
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
