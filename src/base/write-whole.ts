import { renameSync, rmSync, writeFileSync } from 'node:fs';

/**
 * Writes a file whole or not at all. A reader finds the old text or the new one at any moment.
 *
 * @param mode the file's permissions before the umask is applied.
 * @throws any error of the file system.
 */
export function writeWhole(path: string, text: string | Buffer, mode = 0o666): void {
  const temporary = `${path}.${process.pid}.tmp`;
  try {
    writeFileSync(temporary, text, { mode });
    renameSync(temporary, path);
  } catch (error) {
    rmSync(temporary, { force: true });
    // The error of a write names no file.
    throw Object.assign(error as Error, { path });
  }
}
