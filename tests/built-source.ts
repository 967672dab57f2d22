import { execSync } from 'node:child_process';
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

const ROOT = join(import.meta.dirname, '..');

/** The folders and files that `npm run build` reads. */
const INPUTS = [
  'src',
  'packages/porcupine-ts/src',
  'packages/porcupine-ts/tsconfig.json',
  'scripts',
  'package.json',
  'package-lock.json',
  'tsconfig.base.json',
  'tsconfig.build.json',
];

/** The last step of the build writes this file, so an older one means that the build has not ended. */
const LAST_OUTPUT = join(ROOT, 'dist', 'NOTICES.txt');

const changedMs = (path: string) => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;

/** The time of the last change at or below a path, or 0 if the path does not exist. */
function lastChangeMs(path: string): number {
  const isFolder = statSync(path, { throwIfNoEntry: false })?.isDirectory();
  const names = isFolder ? readdirSync(path, { recursive: true, encoding: 'utf8' }) : [];
  return Math.max(changedMs(path), ...names.map((name) => changedMs(join(path, name))));
}

/** Builds if an input has changed, so that every run of Vitest tests what has been saved. */
export function setup(): void {
  const builtMs = lastChangeMs(LAST_OUTPUT);
  if (INPUTS.some((path) => lastChangeMs(join(ROOT, path)) > builtMs))
    execSync('npm run build --silent', { cwd: ROOT, stdio: 'inherit' });
}
