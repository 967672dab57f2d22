import { createHash } from 'node:crypto';
import { lstatSync, mkdirSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildId } from '../../base/build-id.ts';
import { packagePath } from '../../base/package-path.ts';

/** On macOS the path of a socket has at most so many bytes. */
const PATH_BYTES_MAX = 103;

/** The socket of the background process of this user and this build; undefined where others could reach one. */
export function socketPath(): string | undefined {
  const folder = privateFolder();
  if (folder === undefined) return undefined;
  const name = createHash('sha256').update(`${buildId()} ${process.execPath} ${packagePath()}`).digest('hex');
  const path = join(folder, `${name.slice(0, 16)}.sock`);
  return Buffer.byteLength(path) <= PATH_BYTES_MAX ? path : undefined;
}

/** Removes the sockets of all builds. A background process ends when its socket is gone. */
export function endBackgroundProcesses(): void {
  const folder = privateFolder();
  if (folder === undefined) return;
  for (const name of readdirSync(folder)) if (name.endsWith('.sock')) rmSync(join(folder, name), { force: true });
}

/** Not in the cache, because the machines of a department share their home folders. */
function privateFolder(): string | undefined {
  // Windows has no user ids, and Node cannot restrict who opens a named pipe.
  const uid = process.getuid?.();
  if (uid === undefined) return undefined;
  const folder = join(tmpdir(), `labs-${uid}`);
  try {
    mkdirSync(folder, { mode: 0o700, recursive: true });
    // Somebody else may have made it first.
    const stats = lstatSync(folder);
    return stats.isDirectory() && stats.uid === uid && (stats.mode & 0o077) === 0 ? folder : undefined;
  } catch {
    return undefined;
  }
}
