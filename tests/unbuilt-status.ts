import { unbuiltRun } from '../src/runner/execution/unbuilt-run.ts';
import { judgeUnbuilt } from '../src/runner/verdict/build-errors.ts';

/** The status that the judge gives the tests of code with this error. */
export function unbuiltStatus(error) {
  return judgeUnbuilt(unbuiltRun(error.message), error).status;
}
