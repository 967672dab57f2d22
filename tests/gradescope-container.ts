import { execFile, execFileSync } from 'node:child_process';
import { chmodSync, cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect } from 'vitest';
import { folderWith, folderWithLabs, labs } from './cli/labs.ts';

/** Only root can run tests as another user. */
export const IS_ROOT = process.getuid?.() === 0;

/** The environment of a container in which `labs` is installed, and namespaces are forbidden. */
export function withoutBubblewrap(): { PATH: string } {
  const bin = folderWith({ bwrap: '#!/bin/sh\necho "bwrap: No permissions to create new namespace" >&2\nexit 1\n' });
  chmodSync(join(bin, 'bwrap'), 0o755);
  return { PATH: `${bin}:${folderWithLabs()}:${process.env.PATH}` };
}

/** Exports the course in a folder for the native machine without bubblewrap, and returns the path of the zip. */
export async function exportNative(cwd: string): Promise<string> {
  const zip = join(folderWith({}), 'autograder.zip');
  const args = ['export', 'gradescope', '--machine', 'native', '--allow-weaker-sandbox', '--out', zip];
  const { exitCode, stderr } = await labs(args, { cwd });
  expect(exitCode, stderr).toBe(0);
  return zip;
}

/** Grades a submission as Gradescope does, in a folder that anybody may read. Returns `results.json` and the staff's log. */
export async function runAutograder(zip: string, submission: string, { root = folderWith({}), env = {} } = {}) {
  chmodSync(root, 0o755);
  execFileSync('python3', ['-m', 'zipfile', '--extract', zip, join(root, 'source')]);
  cpSync(submission, join(root, 'submission'), { recursive: true });
  const { stdout, stderr } = await promisify(execFile)('bash', [join(root, 'source', 'run_autograder')], {
    env: { ...process.env, ...withoutBubblewrap(), ...env, LABS_AUTOGRADER: root },
  });
  return { results: JSON.parse(readFileSync(join(root, 'results', 'results.json'), 'utf8')), log: stdout + stderr };
}
