import { basename, join } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { shownPath } from '../../base/paths.ts';
import { shellWord } from '../../base/shell-word.ts';
import { HANDOUTS } from '../../languages/list.ts';
import { labTreeOf, type Workspace } from './workspace.ts';

/** Notes about the packages with tests in MIT's handout that belong to no lab, and run only when they are asked for. */
export function unknownPackageNotes({ config, submission }: Workspace): string[] {
  const labTree = labTreeOf(submission);
  if (labTree === undefined) return [];
  const listed = config.course.tests.flatMap(({ original }) =>
    original ? join(labTree.moduleFolder, original.package) : [],
  );
  return labTree
    .unknownPackages()
    .filter((folder) => !listed.includes(folder))
    .map(
      (folder) =>
        `the package ${shownPath(folder)} belongs to no lab that labs knows. Run its tests with \`labs test --course handout ${shellWord(basename(folder))}\``,
    );
}

/**
 * A better error, if the user has asked for something that the folder has and `labs test` has not.
 *
 * @param words the names and the pattern by which tests were chosen.
 */
export function pointToGoTest(error: unknown, workspace: Workspace, words: readonly string[]): unknown {
  if (!(error instanceof LabsError && ['no-entry', 'unknown-test', 'unknown-part'].includes(error.code))) return error;
  const { submission } = workspace;
  const labTree = labTreeOf(submission);
  if (labTree === undefined && submission.courseId !== undefined) return error;
  const packages = labTree === undefined ? HANDOUTS.testedFolders(submission.folder) : labTree.unknownPackages();
  const [first, ...others] = packages;
  if (error.code === 'no-entry')
    return first === undefined
      ? error
      : HANDOUTS.unknownLayout(error.code, 'there is no package of a lab', [first, ...others]);
  const named = packages.find((folder) => words.some((word) => basename(word) === basename(folder)));
  return named === undefined ? error : HANDOUTS.unknownLayout(error.code, error.message, [named]);
}
