import { LabsError, orError } from '../../../base/errors.ts';
import { findSubmission } from '../../../languages/find-submission.ts';

/** False if this computer lacks the toolchain for the code in a folder. */
export function isRunnable(folder: string): boolean {
  return !(orError(() => findSubmission(folder).goVersion) instanceof LabsError);
}
