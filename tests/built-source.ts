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

/** Builds if the source has changed, so that `npx vitest run FILE` tests what has been saved. */
export function setup(): void {
  const changedMs = (path: string) => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  const builtMs = changedMs(join(BUILT, 'program', 'cli', 'main.js'));
  const isStale = [SOURCE, join(ROOT, 'packages', 'porcupine-ts', 'src')].some((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).some((path) => changedMs(join(folder, path)) > builtMs),
  );
  if (isStale) execSync('npm run build --silent', { cwd: ROOT, stdio: 'inherit' });
}
