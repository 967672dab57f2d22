import { execSync } from 'node:child_process';
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vitest/config';

const ROOT = join(import.meta.dirname, '..');
const [SOURCE, BUILT] = [join(ROOT, 'src/'), join(ROOT, 'dist/')];

/**
 * Gives a test the built module when it imports one of `src`, and lets Node load it. Vitest would transform thousands of
 * modules, and turn every use of an import into a call of a getter.
 */
export const builtSource: Plugin = {
  name: 'built-source',
  enforce: 'pre',
  config: () => ({ test: { server: { deps: { external: [new RegExp(`^${BUILT.replaceAll(/\W/g, '\\$&')}`)] } } } }),
  resolveId(name, importer = '') {
    const path = join(importer, '..', name);
    return name.startsWith('.') && path.startsWith(SOURCE)
      ? join(BUILT, path.slice(SOURCE.length).replace(/\.ts$/, '.js'))
      : undefined;
  },
};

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
const LAST_OUTPUT = join(BUILT, 'NOTICES.txt');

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
