import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import type { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** A shell script that waits for the end of its standard input. The input ends when the process at the other end is gone. */
const REMOVE_LATER = 'read -r _; rm -rf "$0"';

const folders: string[] = [];

function removeFolders(): void {
  for (const folder of folders) rmSync(folder, { recursive: true, force: true });
}

/**
 * Makes a folder that is removed when this process ends, even by SIGKILL: a shell in a session of its own waits for the end.
 */
export function temporaryFolder(prefix: string, parent: string = tmpdir()): string {
  const folder = mkdtempSync(join(parent, prefix));
  const remover = spawn('sh', ['-c', REMOVE_LATER, folder], { detached: true, stdio: ['pipe', 'ignore', 'ignore'] });
  // Without a shell, an ordinary end has to do.
  remover.on('error', () => {});
  remover.unref();
  (remover.stdin as Socket).unref();
  if (folders.length === 0) process.on('exit', removeFolders);
  folders.push(folder);
  return folder;
}
