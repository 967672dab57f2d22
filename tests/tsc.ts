import { spawnSync } from 'node:child_process';
import { packagePath } from '../src/base/package-path.ts';

/** Runs the TypeScript compiler in a folder, and returns the errors that it prints. */
export function tsc(args: string[], cwd: string): string {
  const words = [packagePath('node_modules', 'typescript', 'bin', 'tsc'), '--pretty', 'false', ...args];
  const { stdout, stderr } = spawnSync(process.execPath, words, { cwd, encoding: 'utf8' });
  return stdout + stderr;
}
