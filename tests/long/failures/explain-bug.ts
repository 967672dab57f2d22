import { cpSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { known } from '../../../src/base/assert.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { explainRun } from '../../../src/failures/explain/explain-run.ts';
import { type Failed, recordFor } from '../../../src/failures/explain/record-for.ts';
import { findRun } from '../../../src/round/find-run.ts';
import { loadCode } from '../../../src/round/load-code.ts';
import { openWorkspace, type Workspace } from '../../../src/round/plan/workspace.ts';
import { TestRunner } from '../../../src/runner/execution/test-runner.ts';
import type { LoadedSubmission } from '../../../src/runner/submission/loaded-submission.ts';
import { type SourcePatch, writePatched } from '../../../src/runner/submission/source-patch.ts';
import type { PlannedRun } from '../../../src/runner/verdict/run-result.ts';
import { shownFailure } from '../../../src/testkit/lab-test/test-run.ts';
import { folderWith } from '../../cli/labs.ts';
import { changedReference } from '../../go/changed-reference.ts';
import { inStyle } from '../../go/in-style.ts';
import { sharedWorkers } from '../../shared-workers.ts';

export type Solution = 'typescript' | 'go' | 'go-since-2025' | 'heartbeats' | 'event-loop';

export interface BuggySolution {
  solution: Solution;
  test: string;
  patches: readonly SourcePatch[];
  /** By default, a year that has the test. */
  course?: string;
}

export interface Build {
  workspace: Workspace;
  submission: LoadedSubmission;
  runner: TestRunner;
  plannedRuns: PlannedRun[];
}

/** A test that a bug fails only now and then gets so many seeds. */
const SEEDS = 3;

/** A copy of a solution with its bug, and the places that the bug has changed. A removed line counts as its neighbours. */
export function planted(
  { solution, patches }: BuggySolution,
  folder = folderWith({}),
): { folder: string; faults: string[] } {
  cpSync(originalOf(solution), folder, { recursive: true });
  writePatched(folder, patches);
  const faults = patches.flatMap(({ file, find, replace }) => {
    const [text, original] = [folder, undefined].map((at) =>
      readFileSync(join(at ?? originalOf(solution), file), 'utf8'),
    );
    const [lines, kept] = [text.split('\n'), new Set(original.split('\n'))];
    const first = (
      replace === '' ? original.slice(0, original.indexOf(find)) : text.slice(0, text.indexOf(replace))
    ).split('\n').length;
    const own = Array.from({ length: replace.split('\n').length }, (_, place) => first + place);
    const changed = own.filter((line) => !kept.has(lines[line - 1] ?? ''));
    return (changed.length > 0 ? changed : [first - 1, ...own]).map((line) => `${file}:${line}`);
  });
  return { folder, faults: [...new Set(faults)] };
}

const originals = new Map<Solution, string>();

function originalOf(solution: Solution): string {
  if (!originals.has(solution)) {
    if (solution === 'typescript') originals.set(solution, packagePath('reference', 'labs'));
    else if (solution === 'heartbeats' || solution === 'event-loop') originals.set(solution, inStyle(solution));
    else originals.set(solution, dirname(changedReference({}, solution === 'go' ? 'until 2024' : 'since 2025')));
  }
  return known(originals.get(solution), 'solution');
}

export function courseOf({ solution, test, course }: Omit<BuggySolution, 'patches'>): string {
  if (course !== undefined) return course;
  const isOld = solution === 'go' || (solution === 'typescript' && !/^(kvraft1|shardkv1|rsm|kvsrv)\//.test(test));
  return test.startsWith('kvappend') ? '2024' : isOld ? '2022' : '2026';
}

/** Builds the code in a folder, and lends it to `use` with the runs of its bug's test. */
export async function withBuild<Result>(
  folder: string,
  bug: Omit<BuggySolution, 'patches'>,
  use: (build: Build) => Promise<Result>,
): Promise<Result> {
  const options = { submission: folder, course: courseOf(bug) };
  const workspace = openWorkspace(options);
  const tokens = Array.from({ length: SEEDS }, (_, seed) => `${bug.test}@${seed + 1}`);
  const plannedRuns = tokens.map((token) => findRun(workspace.config.course, token));
  const submission = await loadCode(plannedRuns, { ...options, looks: true }, workspace);
  const runner = new TestRunner({
    submission,
    limits: workspace.config.limits,
    consoleFd: undefined,
    workers: sharedWorkers,
  });
  try {
    return await use({ workspace, submission, runner, plannedRuns });
  } finally {
    runner.close();
  }
}

/** Records a failed run as `labs test` does. The explanation is undefined if the record has no statements. */
export async function explainFailed(failed: Failed, { workspace, submission, runner }: Build) {
  const { plannedRun, run, failure } = failed;
  const sources = { submission, map: submission.sourceMap(plannedRun.test.entry.name) };
  const recorded = await recordFor(failed, runner, { depth: 'steps' });
  const record = recorded?.observations.record;
  const full = record?.code && explainRun(record, failure, sources);
  return { recorded, full: full && { ...full, failure, folder: submission.folder, plannedRun, run, workspace } };
}

/** The explanation of the first seed with which a test fails; undefined if there is none, or its run has no statements. */
export function explanationIn(folder: string, bug: BuggySolution) {
  return withBuild(folder, bug, async (build) => {
    for (const plannedRun of build.plannedRuns) {
      const { run } = await build.runner.judge(plannedRun);
      const failure = shownFailure(run);
      if (failure !== null) return (await explainFailed({ plannedRun, run, failure }, build)).full;
    }
    return undefined;
  });
}
