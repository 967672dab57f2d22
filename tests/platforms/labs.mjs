// Runs the command line for the scripts in this folder. These need no test runner, so they also work under Wine.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdtempSync, openSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const PATIENCE_MS = 600_000;
export const project = join(import.meta.dirname, '..', '..');
export const home = mkdtempSync(join(tmpdir(), 'my labs '));
let commands = 0;

/** Output goes to files, because it cannot be a pipe under Wine. */
export function start(cwd, line) {
  console.log(`labs ${line}`);
  commands++;
  const paths = ['stdout', 'stderr'].map((name) => join(home, `${name}-${commands}`));
  const fds = paths.map((path) => openSync(path, 'w'));
  const args = [join(project, 'bin', 'labs.js'), ...line.split(' ')];
  const child = spawn(process.execPath, args, { cwd, stdio: ['ignore', ...fds], timeout: PATIENCE_MS });
  for (const fd of fds) closeSync(fd);
  const [stdout, stderr] = paths.map((path) => () => readFileSync(path, 'utf8'));
  return { child, stdout, output: () => stdout() + stderr() };
}

export async function labs(cwd, line, expectedCode = 0) {
  const { child, stdout, output } = start(cwd, line);
  const [code] = await once(child, 'exit');
  assert.equal(code, expectedCode, output());
  return stdout();
}
