import { basename } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { firstNames } from '../../base/first-names.ts';
import { shellWord } from '../../base/shell-word.ts';
import { shownPath } from '../../base/shown-path.ts';
import type { PlannedRun } from '../../execution/plan.ts';
import { testedFolders } from '../../submission/go/go-test/go-package.ts';
import { packageWord } from '../../submission/go/go-test/package-word.ts';
import { findHandOut, type HandOut } from '../../submission/go/hand-out.ts';
import { unknownLayout, unknownPackages, unknownTests } from '../../submission/go/unknown-tests.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import type { Workspace } from '../code-options.ts';

/** A command names so many tests one by one. For more it names the package. */
const NAMED_MAX = 3;

/** The command that runs the tests of a folder. */
export function goTestLine(folder: string, flags: readonly string[] = []): string {
  const word = packageWord(folder);
  return ['labs go test', ...[...(word === '.' ? [] : [word]), ...flags].map(shellWord)].join(' ');
}

function lineFor(folder: string, names: readonly string[]): string {
  const pattern = names.length === 1 ? `^${names[0]}$` : `^(${names.join('|')})$`;
  return goTestLine(folder, names.length > NAMED_MAX ? [] : ['-run', pattern]);
}

function nameOf(folder: string): string {
  return shownPath(folder).replace(/^\.$/, 'this folder');
}

function listed(names: readonly string[]): string {
  return firstNames(names, NAMED_MAX).join(', ');
}

function handOutOf({ submission }: Workspace): HandOut | undefined {
  return submission.courseId === undefined ? undefined : findHandOut(submission.folder);
}

/**
 * Notes about the tests in a hand-out that `labs test` leaves out, as far as they belong to the parts that it runs.
 *
 * @param isAll the user has asked for everything, so that other packages count, too.
 */
export function unknownTestNotes(workspace: Workspace, plannedRuns: readonly PlannedRun[], isAll: boolean): string[] {
  const handOut = handOutOf(workspace);
  const tests = [...new Set(plannedRuns.map(({ test }) => test))];
  if (handOut === undefined) return [];
  const { course } = workspace.config;
  const otherParts = course.parts.filter(({ id }) => /\D$/.test(id) && !tests.some((test) => partOf(test.id) === id));
  // Whoever runs one test is not asking about the others.
  const ofLabs = (tests.length < 2 ? [] : unknownTests(handOut, course)).flatMap(({ lab, folder, names: all }) => {
    const names = all.filter((name) => !otherParts.some(({ id }) => name.endsWith(id)));
    if (names.length === 0 || !tests.some(({ entry }) => entry.name === lab)) return [];
    const [count, them] = names.length === 1 ? ['1 test', 'it'] : [`${names.length} tests`, 'them'];
    return `${nameOf(folder)} has ${count} that labs test lacks: ${listed(names)}. Run ${them} with \`${lineFor(folder, names)}\``;
  });
  const ofPackages = (isAll ? unknownPackages(handOut) : []).map(
    (folder) =>
      `labs test does not know the package ${shownPath(folder)}. Run its tests with \`${goTestLine(folder)}\``,
  );
  return [...ofLabs, ...ofPackages];
}

/**
 * A better error, if the user has asked for something that the folder has and `labs test` has not.
 *
 * @param words the names and the pattern by which tests were chosen.
 */
export function pointToGoTest(error: unknown, workspace: Workspace, words: readonly string[]): unknown {
  if (!(error instanceof LabsError && ['no-entry', 'unknown-test', 'unknown-part'].includes(error.code))) return error;
  const { submission, config } = workspace;
  const handOut = handOutOf(workspace);
  if (handOut === undefined && submission.courseId !== undefined) return error;
  const packages = handOut === undefined ? testedFolders(submission.folder) : unknownPackages(handOut);
  const [first, ...others] = packages;
  if (error.code === 'no-entry')
    return first === undefined ? error : unknownLayout(error.code, 'there is no package of a lab', [first, ...others]);
  const plain = words.map((word) => word.replaceAll(/^\^|\$$/g, '').toLowerCase());
  for (const { folder, names } of handOut === undefined ? [] : unknownTests(handOut, config.course)) {
    const meant = names.filter((name) => plain.some((word) => name.toLowerCase().includes(word)));
    if (meant.length === 0) continue;
    return new LabsError(
      error.code,
      `\`labs test\` cannot run ${listed(meant)} from the Go tests in ${nameOf(folder)}`,
      {
        hint: `run the handout’s own test: \`${lineFor(folder, meant)}\``,
      },
    );
  }
  const named = packages.find((folder) => words.some((word) => basename(word) === basename(folder)));
  return named === undefined ? error : unknownLayout(error.code, error.message, [named]);
}
