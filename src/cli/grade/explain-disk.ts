import { LabsError } from '../../base/errors.ts';

const CAUSES: Readonly<Record<string, string>> = {
  ENOSPC: 'the disk is full',
  EDQUOT: 'your quota on the disk is used up',
  EROFS: 'the disk is read-only',
  EACCES: 'permission denied',
};

/** Throws an error again; one of the disk becomes the user's, since it is no fault of labs. */
export function explainDisk(error: unknown): never {
  const { code = '', path = 'the run folder' } = error as NodeJS.ErrnoException;
  if (CAUSES[code] === undefined) throw error;
  throw new LabsError('bad-output', `cannot use ${path}: ${CAUSES[code]}`, {
    hint: 'fix the problem with the disk or folder, and repeat the command: the results so far are kept',
    cause: error,
  });
}
