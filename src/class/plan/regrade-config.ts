import { isDeepStrictEqual } from 'node:util';
import { LabsError, orError } from '../../base/errors.ts';
import { matchesGlobs } from '../../base/globs.ts';
import { shownPath } from '../../base/paths.ts';
import { printNotes } from '../../base/print-notes.ts';
import { type OpenRequest, openConfig } from '../../round/plan/open-config.ts';
import { submittedIn } from '../../round/plan/scenarios/origins.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import { withStaffConfig } from '../config/staff-config.ts';
import { withKeptScenarios, withStaffScenarios } from '../config/staff-scenarios.ts';
import { readHandout } from '../intake/staff-files.ts';
import { hasOnlyRealClock, machineOfSpec } from '../record/grade-spec.ts';
import type { RunFolder } from '../run/run-folder.ts';
import type { RegradeOptions } from './regrade-options.ts';
import { keepsPolicy } from './regrade-spec.ts';
import { keptMachine } from './require-machine.ts';

/** @throws LabsError if a student may have written the config, and the regrade or its term needs one. */
export function withTrustedConfig(old: RunFolder, options: RegradeOptions): RegradeOptions {
  const trusted = orError(() => withStaffConfig(options, [old.path]));
  if (!(trusted instanceof LabsError)) return trusted;
  if (!keepsPolicy(options) || options.latePolicy === 'config' || old.spec.assignment !== undefined) throw trusted;
  printNotes('note', [`${trusted.message}; those of the run are used`]);
  return { ...options, ignoresConfig: true };
}

/**
 * The config with which a run is graded again. Results of one handout do not hold for another, so a regrade that copies
 * results keeps the run's own, and its machine.
 *
 * @throws LabsError if the config needs files of the students that the run has not kept.
 */
export function regradeConfig(old: RunFolder, options: RegradeOptions): { config: LoadedConfig; warnings: string[] } {
  const isWhole = isWholeRegrade(options);
  if (options.only ?? options.students ?? options.where ?? (isWhole ? undefined : options.solution))
    old.requireOpen('some of its results cannot stay beside new ones');
  const request: OpenRequest = {
    path: options.ignoresConfig ? null : options.config,
    course: options.course ?? old.spec.courseId,
    handout: options.handout,
    choice: { ...options, assignment: options.assignment ?? old.spec.assignment },
    machine: isWhole ? options.machine : keptMachine(old.spec, options.machine),
    realClock: options.realClock ?? (!isWhole && hasOnlyRealClock(old.spec)),
    isSandboxed: true,
    origins: submittedIn([old.codeFolder]),
    savedMachine: machineOfSpec(old.spec),
    solution: options.solution,
    savedChoice: old.spec,
    savedHandout: old.handout,
  };
  const config = openConfig(request);
  const { scenarios: saved } = old.spec;
  if (config.handout === undefined) {
    const submissions = [old.codeFolder];
    return {
      config: isWhole ? withStaffScenarios(config, { saved, submissions }) : withKeptScenarios(config, saved),
      warnings: [],
    };
  }
  const kept = old.handout;
  if (kept === undefined) throw otherFiles('the run was graded without a handout');
  const { digest, layout } = readHandout(config.handout);
  const wanted = (globs: readonly string[]) => globs.filter((glob) => !glob.startsWith('!'));
  const [was, is] = [wanted(kept.studentFiles), wanted(layout.studentFiles)];
  if (!isDeepStrictEqual(was, is))
    throw otherFiles(`the run has the students’ ${was.join(', ')}, but the config asks for ${is.join(', ')}`);
  const [lacking] =
    layout.sources.find(
      ([path]) => matchesGlobs(layout.studentFiles, path) && !matchesGlobs(kept.studentFiles, path),
    ) ?? [];
  if (lacking !== undefined) throw otherFiles(`the run has not kept the students’ ${lacking}`);
  if (isWhole || digest === old.spec.handout?.digest) return { config, warnings: [] };
  const difference = `${shownPath(config.handout.folder)} differs from the handout with which the run was graded`;
  const remedy = 'to grade everybody with it, leave out --recount, --only, --students and --where';
  if (options.handout !== undefined) throw new LabsError('bad-option', difference, { hint: remedy });
  // The names in the config are right, but some may be of tests that were added later.
  const earlier = openConfig({ ...request, handout: kept.folder, names: 'lenient' });
  return { config: { ...earlier, warnings: config.warnings }, warnings: [`${difference}, and is not used; ${remedy}`] };
}

/** True if no result of the old run stays. */
export function isWholeRegrade({ recount, only, students, where }: RegradeOptions): boolean {
  return (recount ?? only ?? students ?? where) === undefined;
}

function otherFiles(reason: string): LabsError {
  return new LabsError('other-spec', `${reason}, so the submissions have to be read again`, {
    hint: 'grade them into a new folder with `labs grade`, or name the run’s own config with --config',
  });
}
