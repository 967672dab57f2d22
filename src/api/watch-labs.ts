import { statSync } from 'node:fs';
import { basename, dirname, extname, resolve } from 'node:path';
import { changedPaths } from './changed-paths.ts';

/** What the plugin needs of Vitest. */
interface Vitest {
  config: {
    root: string;
    watch: boolean;
    changed?: string | boolean;
    related?: string[];
    forceRerunTriggers: string[];
    outputFile?: unknown;
    reporters: unknown[];
    experimental?: { vcsProvider?: unknown };
  };
  vite: {
    watcher: {
      add(paths: string[]): unknown;
      unwatch(paths: string[]): unknown;
      emit(event: string, path: string): unknown;
      prependListener(event: 'unlink', listener: (path: string) => void): unknown;
    };
  };
}

/** What a test tells the plugin. */
export interface TestMeta {
  /** The places outside the test file's folder from which the labs are built. Vitest watches only its root. */
  labsInputs?: string[];
}

/** `**` alone skips hidden folders, such as ~/.local. */
const ANYWHERE = `**/${'{,.*/**/}'.repeat(3)}{,.}`;
/** The files that can be part of a build, and those that decide which packages are. */
const EXTENSIONS = ['ts', 'mts', 'cts', 'tsx', 'js', 'mjs', 'cjs', 'jsx', 'json', 'txt', 'go'];
const NAMES = ['go.mod', 'go.sum', 'go.work', 'yarn.lock', 'pnpm-lock.yaml', 'labs.tgz'];
const TRIGGERS = [`!(*.test).{${EXTENSIONS.join()}}`, `{${NAMES.join()}}`].map((name) => ANYWHERE + name);

/**
 * A plugin with which `vitest --changed` and watch mode see the labs' code, although no test file imports it. Vitest reads
 * `forceRerunTriggers` only from its root config, which is another file in a monorepo.
 */
export function watchLabs(): { name: string } {
  const configureVitest = ({ vitest: { config, vite } }: { vitest: Vitest }): void => {
    if (TRIGGERS.every((each) => config.forceRerunTriggers.includes(each))) return;
    config.forceRerunTriggers.push(...TRIGGERS);
    chooseByChanges(config);
    // Vitest runs nothing after a deletion.
    vite.watcher.prependListener('unlink', (path) => vite.watcher.emit('change', path));
    vite.watcher.unwatch(reportsOf(config).map((path) => resolve(config.root, path)));
    const onTestCaseResult = (test: { meta(): TestMeta }) => void vite.watcher.add(test.meta().labsInputs ?? []);
    if (config.watch) config.reporters.push({ onTestCaseResult });
  };
  return Object.assign({ name: 'labs' }, { configureVitest });
}

/** Settles what `--changed` means: all tests after a change of a source, or if Git cannot tell what has changed. */
function chooseByChanges(config: Vitest['config']): void {
  if (!config.changed || config.related) return;
  // Other sources of changes, such as `--since-last-run`, may know only the files that tests import.
  const usesGit = (config.experimental?.vcsProvider ?? 'git') === 'git';
  const paths = usesGit ? changedPaths(config.root, config.changed) : undefined;
  if (paths === undefined || paths.some(mayBeBuilt)) config.changed = false;
  else config.related = paths;
}

/** No glob decides this, because `**` stops at a line end. Git names a changed submodule by its folder. */
function mayBeBuilt(path: string): boolean {
  const extension = extname(path).slice(1);
  if (EXTENSIONS.includes(extension)) return !path.endsWith(`.test.${extension}`);
  return NAMES.includes(basename(path)) || statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}

/** The places of Vitest's own reports, which would start run after run. A page comes with a folder of scripts. */
function reportsOf({ outputFile, reporters }: Vitest['config']): string[] {
  const ofReporters = reporters.flatMap((each) =>
    Array.isArray(each) ? [each[1]?.outputFile ?? (each[0] === 'html' && 'html')] : [],
  );
  return [
    '.vitest',
    outputFile,
    ...Object.values(typeof outputFile === 'object' ? { ...outputFile } : {}),
    ...ofReporters,
  ]
    .filter((path) => typeof path === 'string')
    .map((path) => (path.endsWith('.html') && dirname(path) !== '.' ? dirname(path) : path));
}
