import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { realPath } from '../../../base/paths.ts';

/** Does some work in a temporary folder, which is removed afterwards. The work gets its real path. */
export async function inWorkFolder<Result>(work: (folder: string) => Promise<Result>): Promise<Result> {
  const folder = realPath(mkdtempSync(join(tmpdir(), 'labs-go-')));
  return work(folder).finally(() => rmSync(folder, { recursive: true, force: true }));
}

export function inWorkFolderSync<Result>(work: (folder: string) => Result, parent: string = tmpdir()): Result {
  const folder = realPath(mkdtempSync(join(parent, 'labs-go-')));
  try {
    return work(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
