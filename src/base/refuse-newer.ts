import { LabsError } from './errors.ts';
import { labsVersion } from './labs-version.ts';

/** @throws LabsError if the contents of a file have a later version than `latest`. Such a file is not damaged. */
export function refuseNewer(path: string, contents: unknown, latest: number): void {
  const version = (contents as { version?: unknown } | null)?.version;
  if (typeof version !== 'number' || version <= latest) return;
  throw new LabsError(
    'newer-format',
    `${path} is in version ${version} of its file format, but labs ${labsVersion()} reads only up to version ${latest}`,
    {
      hint: 'a later version of labs wrote it: update labs',
    },
  );
}
