import type { Explainer } from '../../failures/root-cause/explainer.ts';
import type { Cause } from '../../report/causes.ts';
import type { ReportDocument, RunContext } from '../../report/document.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import type { ResultCache } from '../../runner/execution/result-cache.ts';
import type { ScheduleRules } from '../../runner/execution/schedule/rules.ts';
import type { LoadedSubmission } from '../../runner/submission/loaded-submission.ts';
import type { ProbedFile } from '../../runner/submission/probed-file.ts';
import type { PlannedRun } from '../../runner/verdict/run-result.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import type { LabTest } from '../../testkit/lab-test/lab-test.ts';
import type { NotBegun } from '../plan/not-begun.ts';
import type { LabBuild } from './lab-build.ts';

/** The code and the tests that a student's page is about, as the command line and the config choose them. */
export interface Project {
  config: LoadedConfig;
  /** The real path of the folder with all of the code. */
  folder: string;
  language: string;
  /** All runs that the page lists. */
  plannedRuns: readonly PlannedRun[];
  rules: ScheduleRules;
  /** The results that the page shares with `labs test`. */
  cacheFor(submission: LoadedSubmission): ResultCache | undefined;
  /** The parts that the student has named; undefined: all parts run, each as soon as it has a chance to pass. */
  parts: readonly string[] | undefined;
  jobs: number;
  /** The scheme of the addresses that open a file in the editor: `vscode`. */
  editor: string;
  /** That of the terminal's report. */
  context: RunContext;
  /** Sentences about what this machine turns off. */
  notes?: readonly string[];
  /** The runs of a lab that `labs test` would leave out now, because their code is still the stub. */
  notBegun(lab: LabEntry): NotBegun;
  /** Hears what the page shows, once that is a failure or the end of all runs. */
  onReport?(document: ReportDocument, causes: readonly Cause[]): void;
  /** Makes an explainer that shares its work with the other commands. */
  explainerOf(build: LabBuild, signal: AbortSignal): Explainer;
  /** Builds the lab of a test. @throws LabsError when it does not build. */
  load(test: LabTest, probed?: readonly ProbedFile[], signal?: AbortSignal): Promise<LoadedSubmission>;
}
