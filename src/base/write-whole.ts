import { closeSync, openSync, renameSync, rmSync, writeFileSync } from 'node:fs';

/**
 * Writes a file whole or not at all. A reader finds the old text or the new one at any moment.
 *
 * @param text all of it, or its pieces.
 * @param mode the file's permissions before the umask is applied.
 * @throws any error of the file system.
 */
export function writeWhole(path: string, text: string | Buffer | Generator<string>, mode = 0o666): void {
  const temporary = `${path}.${process.pid}.tmp`;
  try {
    const fd = openSync(temporary, 'w', mode);
    try {
      for (const piece of typeof text === 'string' || text instanceof Uint8Array ? [text] : text)
        writeFileSync(fd, piece);
    } finally {
      closeSync(fd);
    }
    renameSync(temporary, path);
  } catch (error) {
    rmSync(temporary, { force: true });
    // The error of a write names no file.
    throw Object.assign(error as Error, { path });
  }
}
