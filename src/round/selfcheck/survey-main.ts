// The process that runs a lab's solutions, to learn what they show. Configs are loaded synchronously, and runs are not.

import { readFileSync } from 'node:fs';
import { json } from 'node:stream/consumers';
import { LabsError } from '../../base/errors.ts';
import { findSubmission } from '../../languages/find-submission.ts';
import type { Config } from '../../runner/config/schema.ts';
import { findIsolation } from '../../runner/execution/isolation.ts';
import { runPlan } from '../../runner/execution/run-plan.ts';
import type { FinishedRun } from '../../runner/verdict/run-result.ts';
import { labRecordsIn } from '../../scenarios/own-lab/record.ts';
import type { FieldKinds, ScenarioFile } from '../../testkit/lab-test/user-scenario.ts';
import { allowedKinds } from './allowed-kinds.ts';
import { DeclaredKinds } from './declared-kinds.ts';

export interface SurveyRequest {
  /** `lab.ts`, and then `hidden.ts`. */
  files: readonly ScenarioFile[];
  /** The files with the lab's types. */
  sources: readonly string[];
  solutions: readonly string[];
  limits: Config['limits'];
  isSandboxed: boolean;
}

export interface Survey {
  /** For each file. */
  kinds: FieldKinds[];
  /** True if some solution could be run, and each has passed each test. */
  isComplete: boolean;
}

/** The text is the reason why the machine could not make a run. */
export type SurveyAnswer = Survey | string;

async function runsOf(solution: string, { files, limits, isSandboxed }: SurveyRequest): Promise<FinishedRun[]> {
  const [{ entries = [], tests = [] } = {}] = labRecordsIn(files);
  const plannedRuns = tests
    .flatMap(({ all }) => all)
    .map((test) => ({ test, seed: 1, variation: { surveys: true as const } }));
  const isolation = isSandboxed ? findIsolation({ limits, isStrict: false }).isolation : undefined;
  try {
    const submission = await findSubmission(solution, { labs: entries }).load(entries, { sandbox: isolation?.sandbox });
    return await runPlan({ submission, plannedRuns, jobs: 1, limits, isolation, consoleFd: undefined });
  } catch (error) {
    // A solution that does not build shows nothing. Grading and handing out stop at it, and say why.
    if (error instanceof LabsError) return [];
    throw error;
  }
}

async function survey(request: SurveyRequest): Promise<SurveyAnswer> {
  const bySolution: FinishedRun[][] = [];
  for (const solution of request.solutions) bySolution.push(await runsOf(solution, request));
  const runs = bySolution.flat();
  const broken = runs.find(({ run }) => run.status === 'harness-error');
  if (broken) return broken.run.failure?.message ?? broken.run.status;
  const declared = new DeclaredKinds(request.sources.map((path) => readFileSync(path, 'utf8')));
  const kinds = request.files.map((_, at) => {
    // Students get the kinds of `lab.ts`, so no hidden test has a part in these.
    const names = request.files.slice(0, at + 1).flatMap(({ scenarios }) => scenarios.map(({ name }) => name));
    const surveys = runs.flatMap(({ plannedRun, run }) =>
      names.includes(plannedRun.test.name) ? [run.survey?.fieldKinds ?? {}] : [],
    );
    return allowedKinds(surveys, declared);
  });
  const passes = (own: readonly FinishedRun[]) => own.length > 0 && own.every(({ run }) => run.status === 'passed');
  const isComplete = bySolution.length > 0 && bySolution.every(passes);
  return { kinds, isComplete };
}

process.stdout.write(JSON.stringify(await survey((await json(process.stdin)) as SurveyRequest)));
