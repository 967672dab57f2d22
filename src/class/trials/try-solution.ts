import { resolve } from 'node:path';
import { EXIT_INTERRUPTED, LabsError } from '../../base/errors.ts';
import { filesBelow } from '../../base/files-below.ts';
import { matchesGlobs } from '../../base/globs.ts';
import { shownPath } from '../../base/paths.ts';
import type { Sandbox } from '../../base/sandbox/sandbox.ts';
import { entriesOf } from '../../labs/courses/course.ts';
import { packCoursePackages } from '../../languages/typescript/build/course-packages.ts';
import { allowsCache } from '../../round/plan/allows-cache.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import { PrivateFolder } from '../../runner/submission/private-folder.ts';
import type { Executor } from '../executors/executor.ts';
import { lookInFolder } from '../intake/class-code.ts';
import { submissionAt } from '../intake/find-submissions.ts';
import { keepHandout, type StaffFiles } from '../intake/staff-files.ts';
import { takeFiles } from '../intake/take-files.ts';
import { takePackages } from '../intake/take-packages.ts';
import { courseOfSpec, type GradeSpec } from '../record/grade-spec.ts';
import type { SolutionRecord } from '../record/journal-record.ts';
import type { Code } from '../record/units.ts';
import type { Solution } from './find-solutions.ts';
import { PassedTests } from './passed-tests.ts';
import { solutionError } from './solution-error.ts';
import { passesAll, runSolution, solutionUnits, testsWithPoints } from './solution-trial.ts';

/** Hears that a solution's runs begin, and returns the listener for their results. */
export type OnTrial = (path: string, units: number) => Promise<{ onResult(settled: number): void; finish(): void }>;

interface TrialSetting {
  spec: GradeSpec;
  config: LoadedConfig;
  handout: StaffFiles | undefined;
  /** The sandbox in which submissions are read. */
  sandbox: Sandbox;
  /** Makes the executor that will grade, for the code in a folder. */
  executorIn(codeFolder: string): Promise<Executor> | Executor;
  /** True to find out whether the handout's own code is another solution. */
  triesHandout?: boolean;
  /** The digest in the record of an earlier trial with these tests. */
  passedDigest?: string | undefined;
  onTrial: OnTrial;
}

export interface Trial {
  record: SolutionRecord;
  /** The time of the runs that each student has too, one after the other. */
  gradingMs: number;
  /** True if the handout has the same files as the solution, or passes too. */
  isHandoutSolved: boolean;
}

/** A solution as it has been read, with the tests that it has to pass. */
interface TakenSolution {
  path: string;
  code: Code;
  testIds: string[];
  /** True if it has just the files of the handout. */
  isHandout: boolean;
}

/**
 * Runs the staff's solutions under the conditions that will grade. No copy of them is kept.
 *
 * @returns undefined if none is meant for these tests, or if they have the digest that has passed before.
 * @throws LabsError unless each passes all of its tests that have points.
 */
export async function trySolutions(solutions: readonly Solution[], setting: TrialSetting): Promise<Trial | undefined> {
  const all = testsWithPoints(setting.spec);
  const needed = solutions
    .map(({ path, testIds = all }) => ({ path, testIds: all.filter((id) => testIds.includes(id)) }))
    .filter(({ testIds }) => testIds.length > 0);
  if (needed.length === 0) return undefined;
  const folder = new PrivateFolder('labs-solution-');
  try {
    const taken: TakenSolution[] = [];
    for (const { path, testIds } of needed)
      taken.push({ ...(await takeSolution(path, folder.path, setting)), path, testIds });
    const digest = taken.map(({ code }) => code.digest).join(' ');
    if (digest === setting.passedDigest) return undefined;
    const trials: Trial[] = [];
    for (const solution of taken) trials.push(await trySolution(solution, folder.path, setting));
    const budgetsMs = Object.fromEntries(trials.flatMap(({ record }) => Object.entries(record.budgetsMs)));
    return {
      record: { type: 'solution', digest, budgetsMs },
      gradingMs: sum(trials.map(({ gradingMs }) => gradingMs)),
      isHandoutSolved: trials.some(({ isHandoutSolved }) => isHandoutSolved),
    };
  } finally {
    folder.remove();
  }
}

async function takeSolution(
  path: string,
  codeFolder: string,
  { spec, handout, sandbox }: TrialSetting,
): Promise<Omit<TakenSolution, 'path' | 'testIds'>> {
  const taken = await takeFiles(
    submissionAt(path),
    { entries: spec.entries, labs: entriesOf(courseOfSpec(spec)), codeFolder, sandbox, layout: handout?.layout },
    codeFolder,
  );
  if (!('digest' in taken)) {
    throw new LabsError('bad-solution', `the solution ${shownPath(resolve(path))} cannot be read: ${taken.question}`, {
      hint: 'expected a folder or an archive, like a submission',
    });
  }
  const { digest } = taken;
  const folder = resolve(codeFolder, digest);
  const addsFiles = filesBelow(folder).some(
    (file) => !handout?.files.has(file) && matchesGlobs(handout?.layout.studentFiles ?? [], file),
  );
  return {
    code: { digest, slowness: lookInFolder(folder, {}, ({ slowness }) => slowness) ?? 1 },
    isHandout: taken.changedFiles?.length === 0 && !addsFiles,
  };
}

async function trySolution(solution: TakenSolution, codeFolder: string, setting: TrialSetting): Promise<Trial> {
  const { spec, config, handout } = setting;
  const { path, code, testIds, isHandout } = solution;
  const packages = config.packages === undefined ? undefined : packCoursePackages(config.packages);
  const passed = allowsCache({}) ? new PassedTests(spec, code, packages) : undefined;
  const earlierMs = testIds.map((id) => passed?.gradingMs(id));
  const due = testIds.filter((_, place) => earlierMs[place] === undefined);
  if (due.length === 0) {
    const record: SolutionRecord = { type: 'solution', digest: code.digest, budgetsMs: {} };
    return { record, gradingMs: sum(earlierMs), isHandoutSolved: isHandout };
  }
  if (handout !== undefined) keepHandout(handout, codeFolder);
  takePackages(config, codeFolder, { keepsResults: false });
  const units = Object.values(solutionUnits(spec, code, due)).flat().length;
  const executor = await setting.executorIn(codeFolder);
  const progress = await setting.onTrial(path, units);
  try {
    const onResult = (settled: number) => progress.onResult(settled);
    const { failures, record, gradingMs } = await untilInterrupted(
      runSolution(code, due, { spec, executor, onResult }),
    );
    if (failures.length > 0) throw solutionError(failures, setting);
    for (const [id, ms] of gradingMs) passed?.add(id, ms);
    const other = setting.triesHandout && !isHandout ? handout : undefined;
    return {
      record,
      gradingMs: sum([...earlierMs, ...gradingMs.values()]),
      isHandoutSolved: other ? await passesAll({ ...code, digest: other.digest }, { spec, executor }) : isHandout,
    };
  } finally {
    progress.finish();
    await executor.close();
  }
}

function sum(times: readonly (number | undefined)[]): number {
  return times.reduce<number>((total, ms) => total + (ms ?? 0), 0);
}

/** Turns Ctrl-C into an error, so that the executor can take the solution back from its queue. */
function untilInterrupted<T>(work: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const onInterrupt = () =>
      reject(
        new LabsError('interrupted', 'the trial of your solution was interrupted', {
          hint: 'the same command starts it again',
          exitCode: EXIT_INTERRUPTED,
        }),
      );
    process.once('SIGINT', onInterrupt);
    work.then(resolve, reject).finally(() => process.off('SIGINT', onInterrupt));
  });
}
