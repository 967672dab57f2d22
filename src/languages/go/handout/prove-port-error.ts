import { join, relative } from 'node:path';
import { isLabsError, LabsError } from '../../../base/errors.ts';
import { DOES_NOT_COMPILE } from '../build/build-error.ts';
import { folderOf, type LabTree } from '../build/go-target.ts';
import { Originals, type OriginalsRequest } from '../build/go-test/originals.ts';
import { doesNotCompile } from '../build/probe.ts';
import { goFiles } from '../build/source-files.ts';

interface PortBuild extends Pick<OriginalsRequest, 'sandbox' | 'onWait'> {
  labTree: LabTree;
  lab: string;
}

/** Codes of the errors that may come from our tester, which replaces the handout's. */
const OF_COMPILER = ['build-error', 'missing-function'];

/**
 * The error with which the build of our tests is graded. If the lab's own tests compile, the handout may be newer than `labs`.
 * The student may also have changed those tests, so they earn no points, and a person has to look.
 */
export async function provePortError(error: unknown, build: PortBuild): Promise<unknown> {
  if (!(mayComeFromTester(error) && (await ownTestsCompile(build)))) return error;
  return onlyWithOurTester(error, 'grade it with the tests in your handout (--handout DIR), or by hand');
}

export function mayComeFromTester(error: unknown): error is LabsError {
  return isLabsError(error, ...OF_COMPILER);
}

/** The error of code that compiles with its own tests. It gives our tests no verdict. */
export function onlyWithOurTester({ message, places }: LabsError, hint: string): LabsError {
  const details = message.replace(new RegExp(`^${DOES_NOT_COMPILE}:?\\s*`), '');
  const text = `the code compiles with its own tests, but not with ours\n${details}`;
  return new LabsError('unproved-build-error', text, { hint, places });
}

async function ownTestsCompile({ labTree, lab, ...tools }: PortBuild): Promise<boolean> {
  const path = join(labTree.root, folderOf(labTree, lab) ?? '');
  if (!goFiles(path).some((name) => name.endsWith('_test.go'))) return false;
  const top = labTree.moduleFolder;
  try {
    await Originals.build({ ...tools, top, folder: relative(top, path) });
    return true;
  } catch (error) {
    // Any other end, such as a call that only Linux has, proves nothing against the code.
    if (!(error instanceof LabsError)) throw error;
    return error.code !== 'vet-error' && !doesNotCompile(error);
  }
}
