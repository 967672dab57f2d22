/** The third-party modules of a handout. The staff's `go.mod` is trusted, so they are downloaded outside the sandbox. */

import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { filesBelow } from '../../../base/files-below.ts';
import { realPath } from '../../../base/paths.ts';
import { digestOf, writableFolder } from '../../../runner/submission/cache.ts';
import { readSource } from '../../../runner/submission/glomers/find-programs.ts';
import { GROUPS, markUsed } from '../../../runner/submission/prune-cache.ts';
import type { CarriedModules } from '../../handouts.ts';
import { directivesIn, folderWith, localModules } from '../glomers/go-module.ts';
import { exhaustedMachine } from './build-error.ts';
import { callGo } from './call-go.ts';
import { commonModulesFolder } from './common-modules.ts';
import type { OriginalsTarget, StaffModules } from './go-target.ts';
import { readModuleFile, writeModuleFile } from './module-file.ts';
import { findToolchain, withoutAddresses } from './toolchain.ts';
import { inWorkFolder } from './work-folder.ts';

/** The folder in which a copy of a handout brings its modules to a machine without a network. It has the layout of a Go proxy. */
export const CARRIED_MODULES = '.labs/modules';

const DOWNLOAD_MS = 900_000;
const LINES_MAX = 8;
/** The words of `go mod verify` for files that differ from their hash. */
const DAMAGED = /has been modified/;

/** Folder of a module cache → Go's complaint about its download, if there is one. A process tries each only once. */
const downloads = new Map<string, Promise<string | undefined>>();

/**
 * Downloads the modules that a `go.mod` of the staff requires, and has Go check them against `go.sum`. A module that cannot be
 * had is no error yet, because the tests may not need it.
 *
 * @param top the top of the handout.
 * @param way the folder of the `go.mod`, relative to the top.
 * @returns undefined if there is no such file, or it requires nothing from outside the handout.
 * @throws LabsError if Go cannot read the file.
 */
export async function staffModules(
  top: string,
  way: string,
  onWait: (reason: string) => void = () => {},
): Promise<StaffModules | undefined> {
  const root = join(realPath(top), way);
  if (!existsSync(join(root, 'go.mod'))) return undefined;
  const local = localModules(root, realPath(top));
  const files = [root, ...Object.values(local)].map((folder) => join(folder, 'go.mod'));
  const required = files.flatMap((file) => directivesIn(file, 'require').map(([path = '']) => path));
  const paths = [...new Set(required)].filter((path) => !Object.hasOwn(local, path));
  if (paths.length === 0) return undefined;
  const cache = join(writableFolder(), GROUPS.modules, digestOf(...[...files, join(root, 'go.sum')].map(readSource)));
  if (!existsSync(cache)) {
    onWait('downloading the modules that the handout’s go.mod requires');
    downloads.delete(cache);
    mkdirSync(cache, { recursive: true });
  }
  markUsed(cache, dirname(cache));
  const work = downloads.get(cache) ?? download(targetOf(root, local), cache, join(top, CARRIED_MODULES));
  downloads.set(cache, work);
  work.catch(() => downloads.delete(cache));
  return { root, localModules: local, cache, paths, complaint: await work };
}

/**
 * The files that a copy of a handout needs in {@link CARRIED_MODULES}, by their paths in there.
 *
 * @param packages the folders of the tests that will run, relative to the top.
 */
export async function modulesToCarry(top: string, packages: readonly string[]): Promise<CarriedModules> {
  const roots = packages.flatMap((folder) => folderWith('go.mod', join(top, folder), top) ?? []);
  const [files, complaints] = [new Map<string, Buffer>(), [] as string[]];
  for (const root of new Set(roots)) {
    const staff = await staffModules(top, relative(top, root));
    if (staff?.complaint !== undefined) complaints.push(staff.complaint);
    const folder = staff && join(staff.cache, 'cache', 'download');
    if (folder === undefined || !existsSync(folder)) continue;
    for (const path of filesBelow(folder))
      if (/\.(info|mod|zip)$/.test(path)) files.set(path, readFileSync(join(folder, path)));
  }
  return { files, complaints };
}

/** The module as a build of its tests reads it. */
function targetOf(root: string, local: StaffModules['localModules']): OriginalsTarget {
  const tests = { binary: 'tests', machine: 'native', isRace: false, main: '.', studentFiles: undefined } as const;
  return { kind: 'originals', root, moduleFolder: root, localModules: local, ...tests };
}

async function download(target: OriginalsTarget, cache: string, carried: string): Promise<string | undefined> {
  const toolchain = findToolchain();
  return inWorkFolder(async (work) => {
    const file = writeModuleFile(work, target, readModuleFile(target, toolchain, work), []);
    const folders = [carried, commonModulesFolder()].map((folder) => pathToFileURL(folder).href);
    const sources = { GOPROXY: [...folders, ...toolchain.proxies].join(), GONOPROXY: 'none', GOMODCACHE: cache };
    const env = { ...process.env, ...toolchain.environment, ...sources };
    const complaintOf = async (verb: string) => {
      const args = ['mod', verb, '-modcacherw', `-modfile=${file}`];
      const { stderr, error } = await callGo(args, { cwd: target.root, env, timeout: DOWNLOAD_MS });
      if (error === null) return undefined;
      const said = stderr.replaceAll(/^go: downloading .*\n/gm, '').trim() || 'the proxy does not answer';
      const trouble = exhaustedMachine(said);
      if (trouble !== undefined) throw trouble;
      return withoutAddresses(said).split('\n').slice(0, LINES_MAX).join('\n');
    };
    const isNew = !existsSync(join(cache, 'cache'));
    const complaint = await complaintOf('download');
    const doubt = isNew ? undefined : await complaintOf('verify');
    // Where a module is missing, Go may fail before it checks a file. The other modules must then stay.
    if (doubt === undefined || (complaint !== undefined && !DAMAGED.test(doubt))) return complaint;
    // The files of an earlier command have been damaged.
    rmSync(cache, { recursive: true, force: true });
    mkdirSync(cache);
    return await complaintOf('download');
  });
}
