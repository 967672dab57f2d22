import { spawnSync } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { known } from '../../../base/assert.ts';
import { LabsError } from '../../../base/errors.ts';
import { troubleIn } from '../../../base/machine-trouble.ts';

/** A pipe whose both ends block: Node's own are asynchronous on the side of the parent. */
export interface Pipe {
  readFd: number;
  writeFd: number;
}

const BATCH = 16;

/**
 * Makes pipes out of named pipes, some at a time. The names are removed before the pipes are used, so that no files
 * stay behind, however this process ends.
 */
export class PipeMaker {
  readonly #ready: Pipe[] = [];

  /** @throws LabsError where there are no named pipes. */
  make(): Pipe {
    if (this.#ready.length === 0) this.#ready.push(...makePipes());
    return known(this.#ready.pop(), 'pipe left');
  }

  close(): void {
    for (const { readFd, writeFd } of this.#ready.splice(0)) {
      closeSync(readFd);
      closeSync(writeFd);
    }
  }
}

function makePipes(): Pipe[] {
  const folder = mkdtempSync(join(tmpdir(), 'labs-pipes-'));
  try {
    const names = Array.from({ length: BATCH }, (_, i) => join(folder, `${i}`));
    const { status, error, stderr } = spawnSync('mkfifo', ['-m', '600', ...names]);
    if (status !== 0) {
      throw new LabsError('no-pipes', `cannot make named pipes in ${folder}`, {
        hint: 'the process host needs the command mkfifo and a folder for temporary files (TMPDIR) that may be written',
        cause: error ?? troubleIn(String(stderr)),
      });
    }
    return names.map(openBothEnds);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function openBothEnds(name: string): Pipe {
  // Opening one end waits for the other, but opening both does not.
  const bothFd = openSync(name, 'r+');
  const readFd = openSync(name, 'r');
  const writeFd = openSync(name, 'w');
  closeSync(bothFd);
  return { readFd, writeFd };
}
