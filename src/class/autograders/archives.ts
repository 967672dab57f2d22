import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { create } from 'tar';
import { ZipFile } from 'yazl';
import type { AutograderFile } from './autograder.ts';

/** The timestamp of every entry of an archive. A constant makes the same files give the same bytes. */
const NO_TIME = new Date(Date.UTC(2022, 0, 1));
/** A zip stores the local time, without its zone. */
const NO_ZIP_TIME = { mtime: new Date(2022, 0, 1), forceDosTimestamp: true };

/** A zip with the files at its root, in their order. */
export async function zip(files: readonly AutograderFile[]): Promise<Buffer> {
  const archive = new ZipFile();
  for (const { path, content, isExecutable } of files) {
    archive.addBuffer(content, path, { mode: isExecutable ? 0o100755 : 0o100644, ...NO_ZIP_TIME });
  }
  archive.end();
  return buffer(archive.outputStream);
}

/** An uncompressed tar archive of the files. */
export async function tarball(files: readonly AutograderFile[]): Promise<Buffer> {
  const folder = mkdtempSync(join(tmpdir(), 'labs-export-'));
  try {
    writeFiles(folder, files);
    const file = join(folder, 'archive.tar');
    await create(
      { cwd: folder, file, portable: true, mtime: NO_TIME },
      files.map(({ path }) => path),
    );
    return readFileSync(file);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Writes files below a folder, which is created if it does not exist. */
export function writeFiles(folder: string, files: readonly AutograderFile[]): void {
  for (const { path, content, isExecutable } of files) {
    const target = join(folder, path);
    mkdirSync(dirname(target), { recursive: true });
    writeFileSync(target, content);
    chmodSync(target, isExecutable ? 0o755 : 0o644);
  }
}
