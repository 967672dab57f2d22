import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { showNumber } from '../../base/show-number.ts';
import { endBackgroundProcesses } from '../../runner/execution/background/socket-path.ts';
import { openCache } from '../../runner/submission/cache.ts';
import { CACHE_BYTES_MAX, sizeBytes } from '../../runner/submission/prune-cache.ts';

/** `labs cache`. Returns the text to print. @throws LabsError when the folder cannot be written. */
export function runCache({ clear, stop }: { clear?: boolean; stop?: boolean }): string {
  if (stop && !clear) {
    return endBackgroundProcesses()
      ? 'The background process ends as soon as no command uses it.\n'
      : 'No background process is running.\n';
  }
  try {
    const folder = openCache();
    const size = megabytes(sizeBytes(folder));
    if (!clear)
      return `${folder}: ${size}\nBuilds, results, libraries and modules are kept up to ${megabytes(CACHE_BYTES_MAX)}. \`labs cache --clear\` removes everything.\n`;
    endBackgroundProcesses();
    for (const name of readdirSync(folder)) rmSync(join(folder, name), { recursive: true, force: true });
    return `removed ${size} from ${folder}\nGo has a cache of its own, which \`go clean -cache\` clears.\n`;
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).syscall === undefined) throw cause;
    throw new LabsError('unusable-cache', `cannot use the cache: ${(cause as Error).message}`, {
      hint: 'set XDG_CACHE_HOME to a folder that you can write',
      cause,
    });
  }
}

function megabytes(bytes: number): string {
  return `${showNumber(Math.ceil(bytes / 1e6))} MB`;
}
