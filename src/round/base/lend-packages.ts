import { accessSync, constants, cpSync, existsSync, lstatSync, readlinkSync, rmSync, symlinkSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { foldersAbove } from '../../base/folders-above.ts';
import { isInPackage, isOutside, realPath } from '../../base/paths.ts';
import { asSettings, readSettings } from '../../runner/config/read-settings.ts';
import { folderTree } from '../../runner/submission/folder-tree.ts';
import { orNothing } from '../../runner/submission/or-nothing.ts';
import type { Base } from './read-base.ts';
import { contentOf } from './tester-files.ts';

const LOCK_FILES = ['package-lock.json', 'npm-shrinkwrap.json', 'yarn.lock', 'pnpm-lock.yaml', 'bun.lock'];
/** The keys of a package.json that decide what is installed. */
const PACKAGE_KEYS = /dependencies$|^(overrides|resolutions|pnpm)$/i;

/** Tells whether the base asks for other packages than those that it is lent. */
export function hasOtherPackages({ repository, tree }: Base, folder: string): boolean {
  const wantedIn = (place: string) => [
    Object.fromEntries(
      Object.entries(readSettings(join(place, 'package.json')) ?? {}).filter(([key]) => PACKAGE_KEYS.test(key)),
    ),
    ...LOCK_FILES.map((name) => contentOf(join(place, name))),
  ];
  const below = packagesIn(tree.pathOf(folder)).map((each) => join(folder, relative(tree.pathOf(folder), each)));
  return [...below, folder, ...foldersAbove(folder)]
    .filter((place) => !isOutside(repository, place))
    .some((place) => {
      const [before, after] = [wantedIn(tree.pathOf(place)), wantedIn(place)];
      // An installation writes a lock file where the repository has none.
      return before.some((each, at) => each !== undefined && !isDeepStrictEqual(each, after[at]));
    });
}

/**
 * Gives the base the npm packages that are installed for a folder of the checkout and for the packages in it, since git has
 * none of them. A package that is part of the repository stays the base's own version.
 */
export function lendPackages(base: Base, folder: string): void {
  const { repository, tree } = base;
  const ofBase = packagesIn(tree.pathOf(repository));
  const own = byName(ofBase);
  const ofChange = byName(packagesIn(repository));
  const below = ofBase.filter((each) => !isOutside(tree.pathOf(folder), each));
  for (const place of new Set([...below, ...[folder, ...foldersAbove(folder)].map(tree.pathOf)])) {
    const same = tree.checkoutPathOf(place);
    // The change may have moved a package.
    const home = existsSync(join(same, 'package.json')) ? same : (ofChange.get(nameOf(place)) ?? same);
    const [packages, target] = [join(home, 'node_modules'), join(place, 'node_modules')];
    if (!existsSync(packages) || !existsSync(place) || existsSync(target)) continue;
    if (isOutside(repository, same)) symlinkSync(packages, target, 'junction');
    else copyPackages(realPath(packages), target, { base, own });
  }
  for (const place of ofBase) replaceCopies(place, { base, own });
}

interface Borrower {
  base: Base;
  /** Name → the folder of a package in the base's tree. */
  own: ReadonlyMap<string, string>;
}

/** No link of the copy leads into the checkout, where it would find the change's code. */
function copyPackages(from: string, to: string, { base: { repository, tree }, own }: Borrower): void {
  const leadOf = (link: string): string => {
    const target = realPath(resolve(dirname(link), readlinkSync(link)));
    if (!isOutside(from, target)) return join(to, relative(from, target));
    if (isOutside(repository, target)) return target;
    const name = link.split(`node_modules${sep}`).at(-1)?.replaceAll(sep, '/') ?? '';
    return (isInPackage(relative(repository, target)) ? undefined : own.get(name)) ?? tree.pathOf(target);
  };
  const filter = (source: string, target: string): boolean => {
    if (basename(source) === 'labs-6824') return false;
    if (!lstatSync(source).isSymbolicLink()) return isReadable(source);
    symlinkSync(leadOf(source), target, 'junction');
    return false;
  };
  cpSync(from, to, { recursive: true, filter });
}

/** pnpm and Yarn may install a folder of the repository as a copy, which has the change's code. */
function replaceCopies(place: string, { base: { repository, tree }, own }: Borrower): void {
  const isInside = (path: string): boolean => !isOutside(tree.pathOf(repository), path);
  const dependencies = Object.entries(readSettings(join(place, 'package.json')) ?? {}).flatMap(([key, value]) =>
    /dependencies$/i.test(key) ? Object.entries(asSettings(value)) : [],
  );
  for (const [name, range] of dependencies) {
    const way = /^(?:file:|(?=\.\.?\/))(.*)/.exec(`${range}`)?.[1];
    const source = `${range}`.startsWith('workspace:') ? own.get(name) : way && resolve(place, way);
    const installed = [place, ...foldersAbove(place)].map((each) => join(each, 'node_modules', name)).find(existsSync);
    if (!source || !isInside(source) || !existsSync(join(source, 'package.json')) || !installed) continue;
    const copy = realPath(installed);
    if (!isInside(copy) || !isInPackage(relative(tree.pathOf(repository), copy)) || !isOutside(source, copy)) continue;
    const { folders, files } = folderTree(copy);
    for (const path of [...files, ...folders.slice(1)]) rmSync(path, { recursive: true, force: true });
    cpSync(source, copy, { recursive: true, filter: (path) => basename(path) !== 'node_modules' });
  }
}

/** A build that needs an unreadable file names it. */
function isReadable(path: string): boolean {
  return orNothing(() => accessSync(path, constants.R_OK) ?? true) === true;
}

/** The folders with a package.json, apart from installed ones. */
function packagesIn(top: string): string[] {
  return folderTree(top).files.flatMap((path) => (basename(path) === 'package.json' ? dirname(path) : []));
}

function byName(packages: readonly string[]): Map<string, string> {
  return new Map(packages.flatMap((folder) => (nameOf(folder) === '' ? [] : [[nameOf(folder), folder]])));
}

function nameOf(folder: string): string {
  return `${readSettings(join(folder, 'package.json'))?.name ?? ''}`;
}
