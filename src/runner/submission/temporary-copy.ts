import { cpSync } from 'node:fs';
import { realPath } from '../../base/paths.ts';
import { temporaryFolder } from '../../base/temporary-folder.ts';

/** The real path of a copy of a trusted folder. It has no links, and lasts as long as this process. */
export function temporaryCopy(folder: string): string {
  const copy = realPath(temporaryFolder('labs-check-'));
  cpSync(folder, copy, { recursive: true, dereference: true });
  return copy;
}
