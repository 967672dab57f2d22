import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join, posix, sep } from 'node:path';
import { matchesGlobs } from '../../base/globs.ts';
import { realPath } from '../../base/paths.ts';
import { HANDOUTS } from '../../languages/list.ts';
import type { Plan } from '../plan/plan.ts';
import { labTreeOf, type Workspace } from '../plan/workspace.ts';
import type { Tree } from './tree.ts';

/** Go ignores the first two kinds of names, and the others hold dependencies. */
const IGNORED = /^([._]|(vendor|node_modules)$)/;

/**
 * The files of a plan's tests and tester that another tree adds, edits or lacks, as paths of the checkout. Which files
 * these are is decided in `own` alone, with the patterns of grading.
 */
export function changedTesterFiles({ workspace, tests }: Plan, own: Tree, other: Tree): string[] {
  const { handout } = workspace.config;
  const folder = handout?.folder ?? labTreeOf(workspace.submission)?.moduleFolder;
  if (folder === undefined) return [];
  const globs =
    handout?.studentFiles ??
    HANDOUTS.files.studentGlobs(folder, undefined) ??
    HANDOUTS.files.studentGlobs(folder, ['**/*.go']) ??
    [];
  const isSource = (path: string) => /\.(go|s)$/.test(path);
  const isOfTester = (path: string) => !matchesGlobs(globs, path.replace(/\.s$/, '.go'));
  const isInput = (path: string) =>
    hasSeparateHandout(workspace) ||
    path.split('/').includes('testdata') ||
    (path.includes('/') && isOfTester(`${path}.go`));
  const top = own.checkoutPathOf(folder);
  const ownPaths = namesBelow(folder);
  // Each package is listed by itself, too, because the other tree may have replaced its folder with a link.
  const folders = new Set(['.', ...ownPaths.filter(isSource).map((path) => posix.dirname(path))]);
  const paths = new Set([
    ...ownPaths.filter((path) => isSource(path) || isInput(path)),
    // Other new files may be the output of tests.
    ...[...folders].flatMap((way) => namesBelow(other.pathOf(top), way)).filter(isSource),
  ]);
  const tested = tests.map(({ test }) => test.original?.package);
  return [...paths]
    .filter((path) => !isTestFile(path) || tested.includes(posix.dirname(path)))
    .filter((path) => isOfTester(path) && contentOf(join(folder, path)) !== contentOf(join(other.pathOf(top), path)))
    .map((path) => join(top, path))
    .sort();
}

/** @param way a path from the top of the tests. */
export function isIgnoredByTester(way: string): boolean {
  return way.split(sep).some((name) => IGNORED.test(name));
}

export function isTestFile(path: string): boolean {
  return path.endsWith('_test.go');
}

/** True if the tests come from a folder of their own, over which the code is laid. */
export function hasSeparateHandout({ config: { handout }, submission }: Workspace): boolean {
  return handout !== undefined && realPath(handout.folder) !== submission.folder;
}

/** Links are listed like files, because Go compiles a linked file. */
function namesBelow(top: string, way = ''): string[] {
  if (!statSync(join(top, way), { throwIfNoEntry: false })?.isDirectory()) return [];
  return readdirSync(join(top, way), { withFileTypes: true }).flatMap((entry) => {
    if (IGNORED.test(entry.name)) return [];
    const path = posix.join(way, entry.name);
    return entry.isDirectory() ? namesBelow(top, path) : path;
  });
}

/** Git may give two copies of a file different line ends. */
export function contentOf(path: string): string | undefined {
  return existsSync(path) && statSync(path).isFile()
    ? readFileSync(path, 'latin1').replaceAll('\r\n', '\n')
    : undefined;
}
