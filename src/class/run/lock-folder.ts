import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { orElse } from '../../base/or-else.ts';

/** The file with the id of the process that grades into a folder. */
export const LOCK_NAME = 'lock';

/**
 * Does work while no other process can grade into a folder, if there is one.
 *
 * @throws LabsError when another process holds the lock.
 */
export async function whileLocked<T>(folder: string | undefined, work: () => Promise<T>): Promise<T> {
  if (folder === undefined) return work();
  const path = join(folder, LOCK_NAME);
  const owner = ownerOf(path);
  if (owner !== undefined && isAlive(owner)) {
    throw new LabsError('locked', `process ${owner} is grading into ${folder}`, {
      hint: `wait until it ends, or name another folder with --out; if process ${owner} is not labs, delete ${path}`,
    });
  }
  if (owner !== process.pid) {
    if (owner !== undefined) rmSync(path, { force: true });
    writeFileSync(path, String(process.pid), { flag: 'wx' });
  }
  try {
    return await work();
  } finally {
    if (ownerOf(path) === process.pid) rmSync(path, { force: true });
  }
}

function ownerOf(path: string): number | undefined {
  return orElse(() => Number(readFileSync(path, 'utf8')), undefined);
}

function isAlive(pid: number): boolean {
  if (!Number.isInteger(pid) || pid <= 0 || pid === process.pid) return false;
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}
