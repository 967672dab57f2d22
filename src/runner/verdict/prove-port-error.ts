import { isLabsError, LabsError } from '../../base/errors.ts';

export const DOES_NOT_COMPILE = 'the submission does not compile';

/** Codes of the errors that may come from our tester, which replaces the handout's. */
const OF_COMPILER = ['build-error', 'missing-function'];

/**
 * The error with which the build of our tests is judged. If the lab's own tests compile, the handout may be newer than `labs`, so
 * ours have no verdict. The student may also have changed those tests, so they earn no points, and a person has to look.
 *
 * @param hint what the reader can do then.
 */
export async function provePortError<Thrown>(
  error: Thrown,
  ownTestsCompile: () => Promise<boolean>,
  hint: string,
): Promise<Thrown | LabsError> {
  if (!(isLabsError(error, ...OF_COMPILER) && (await ownTestsCompile()))) return error;
  const details = error.message.replace(new RegExp(`^${DOES_NOT_COMPILE}:?\\s*`), '');
  const text = `the code compiles with its own tests, but not with ours\n${details}`;
  return new LabsError('unproved-build-error', text, { hint, places: error.places });
}
