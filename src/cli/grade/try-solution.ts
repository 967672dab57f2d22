import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { filesBelow } from '../../base/files-below.ts';
import { matchesGlobs } from '../../base/globs.ts';
import { shownPath } from '../../base/paths.ts';
import type { Executor } from '../../class/executors/executor.ts';
import { lookInFolder } from '../../class/intake/class-code.ts';
import { submissionAt } from '../../class/intake/find-submissions.ts';
import { keepHandout, type StaffFiles } from '../../class/intake/staff-files.ts';
import { takeFiles } from '../../class/intake/take-files.ts';
import { takePackages } from '../../class/intake/take-packages.ts';
import { courseOfSpec, type GradeSpec } from '../../class/record/grade-spec.ts';
import { solutionError } from '../../class/trials/solution-error.ts';
import { passesAll, runSolution, type SolutionTrial, solutionUnits } from '../../class/trials/solution-trial.ts';
import type { LoadedConfig } from '../../config/load-config.ts';
import { entriesOf } from '../../labs/courses/course.ts';
import type { Sandbox } from '../../sandbox/sandbox.ts';
import { PrivateFolder } from '../../submission/private-folder.ts';
import { terminalSpinner } from '../spinner.ts';
import { GradeProgress, INTERRUPTED } from './grade-progress.ts';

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
  /** The digest of a solution that has passed these tests before. */
  passedDigest?: string | undefined;
}

type Trial = SolutionTrial & { isHandoutSolved: boolean };

/** The path of the staff's solution; undefined if none is named. @throws LabsError if it does not exist. */
export function solutionPath(option: string | undefined, { solution, path = '' }: LoadedConfig): string | undefined {
  const named = option ?? (solution && resolve(dirname(path), solution));
  if (named === undefined || existsSync(named)) return named;
  throw new LabsError('no-solution', `the solution ${shownPath(resolve(named))} does not exist`, {
    hint: `${option === undefined ? '"solution" in the config' : '--solution'} expects a folder or an archive, like a submission`,
  });
}

/**
 * Runs the staff's solution under the conditions that will grade. No copy of it is kept.
 *
 * @returns undefined if it has passed before. `isHandoutSolved`: the handout has the same files, or passes too.
 * @throws LabsError unless it passes every test that has points.
 */
export async function trySolution(path: string, setting: TrialSetting): Promise<Trial | undefined> {
  const folder = new PrivateFolder('labs-solution-');
  try {
    return await tryIn(folder.path, path, setting);
  } finally {
    folder.remove();
  }
}

async function tryIn(codeFolder: string, path: string, setting: TrialSetting): Promise<Trial | undefined> {
  const { spec, handout, sandbox } = setting;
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
  if (digest === setting.passedDigest) return undefined;
  if (handout !== undefined) keepHandout(handout, codeFolder);
  takePackages(setting.config, codeFolder, { keepsResults: false });
  const folder = resolve(codeFolder, digest);
  const code = { digest, slowness: lookInFolder(folder, {}, ({ slowness }) => slowness) ?? 1 };
  const units = Object.values(solutionUnits(spec, code)).flat().length;
  const executor = await setting.executorIn(codeFolder);
  console.error(`trying your solution: ${units} ${units === 1 ? 'run' : 'runs'}`);
  const progress = new GradeProgress({ units, settled: 0 }, await terminalSpinner());
  try {
    const onResult = (settled: number) => progress.onResult(settled);
    const trial = await untilInterrupted(runSolution(code, { spec, executor, onResult }));
    if (trial.failures.length > 0) throw solutionError(trial.failures, setting);
    const addsFiles = filesBelow(folder).some(
      (file) => !handout?.files.has(file) && matchesGlobs(handout?.layout.studentFiles ?? [], file),
    );
    const isSame = taken.changedFiles?.length === 0 && !addsFiles;
    const other = setting.triesHandout && !isSame ? handout : undefined;
    return {
      ...trial,
      isHandoutSolved: other ? await passesAll({ ...code, digest: other.digest }, { spec, executor }) : isSame,
    };
  } finally {
    progress.finish();
    await executor.close();
  }
}

/** Turns Ctrl-C into an error, so that the executor can take the solution back from its queue. */
function untilInterrupted<T>(work: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const onInterrupt = () =>
      reject(
        new LabsError('interrupted', 'the trial of your solution was interrupted', {
          hint: 'the same command starts it again',
          exitCode: INTERRUPTED,
        }),
      );
    process.once('SIGINT', onInterrupt);
    work.then(resolve, reject).finally(() => process.off('SIGINT', onInterrupt));
  });
}
