/**
 * The npm packages that a course offers. They travel as one archive: into a run folder, through a queue, and in an autograder. So
 * only the staff's computer runs npm, and only for the staff's own list.
 */

import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { createSync, extractSync } from 'tar';
import { LabsError } from '../../../base/errors.ts';
import { filesBelow } from '../../../base/files-below.ts';
import { realPath, shownPath } from '../../../base/paths.ts';
import { printNotes } from '../../../base/print-notes.ts';
import { shellWord } from '../../../base/shell-word.ts';
import { temporaryFolder } from '../../../base/temporary-folder.ts';
import { asSettings, readSettings, type Settings } from '../../../runner/config/read-settings.ts';
import { OUR_PACKAGES, packageOf } from './npm-packages.ts';

/** The name of the archive in an autograder. */
export const PACKAGES_ARCHIVE = 'packages.tgz';

const LOCK = 'package-lock.json';
/** The files that a bundle can have, and the licences under which they are passed on. */
const PACKED = /(?<!\.d)\.([cm]?[jt]sx?|json|txt)$|(^|\/)(licen[sc]e|notice)[^/]*$/i;

/**
 * Packs the `dependencies` of a course's package.json, in the versions of its lock file. Those that are not installed beside it
 * are installed first, without their scripts.
 *
 * @param place the config's `packages`: that file or its folder, or an archive that this function has made.
 * @throws LabsError if a file is missing or outdated, or npm fails.
 */
export function packCoursePackages(place: string): Buffer {
  if (place.endsWith('.tgz') && existsSync(place)) return readFileSync(place);
  const folder = place.replace(/[\\/]package\.json$/, '');
  const locked = lockedPackages(folder);
  const isInstalled = ([path, { version, link }]: [string, Settings]) => {
    const manifest = readSettings(join(folder, path, 'package.json'));
    return manifest !== undefined && (link === true || manifest.version === version);
  };
  if (!locked.every((each) => each[1].optional || each[1].devOptional || isInstalled(each))) install(folder);
  const files = locked
    .filter(isInstalled)
    .flatMap(([path]) => filesBelow(folder, path).filter((file) => PACKED.test(file)));
  if (files.length === 0) throw refusal(`${shownPath(join(folder, 'package.json'))} has no "dependencies"`, folder);
  return packPackages(folder, files);
}

/** An archive of some paths in a folder. The same files give the same bytes. */
export function packPackages(folder: string, paths: string[] = ['node_modules']): Buffer {
  return Buffer.concat([...createSync({ cwd: folder, gzip: true, portable: true, noMtime: true }, paths)]);
}

/**
 * Replaces the node_modules of a folder by that of an archive, and returns the folder.
 *
 * @param folder absent: one that lasts as long as this process.
 */
export function unpackPackages(archive: Buffer, folder: string = temporaryFolder('labs-packages-')): string {
  const draft = mkdtempSync(join(folder, 'packages.tmp-'));
  try {
    extractSync({ input: archive, cwd: draft, strict: true, preserveOwner: false });
    rmSync(join(folder, 'node_modules'), { recursive: true, force: true });
    renameSync(join(draft, 'node_modules'), join(folder, 'node_modules'));
    return realPath(folder);
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
}

/** The packages in a folder that an archive changes or lacks. One that the staff have written may change without a new version. */
export function changedPackages(folder: string, archive: Buffer): string[] {
  const before = join(folder, 'node_modules');
  if (!existsSync(before)) return [];
  const files = readdirSync(before, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => relative(before, join(parentPath, name)).replaceAll(sep, '/'));
  const draft = mkdtempSync(join(folder, 'packages.tmp-'));
  try {
    const after = join(unpackPackages(archive, draft), 'node_modules');
    const differs = (file: string) =>
      !existsSync(join(after, file)) || !readFileSync(join(after, file)).equals(readFileSync(join(before, file)));
    return [...new Set(files.filter(differs).map(packageOf))].sort();
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
}

function refusal(message: string, folder: string): LabsError {
  return new LabsError('bad-packages', message, {
    hint: `list the course’s packages with \`npm install --ignore-scripts --prefix ${shellWord(shownPath(folder))} NAME…\`, which writes package.json and ${LOCK}`,
  });
}

/** The entries of the lock file by their paths, without development packages and our own. */
function lockedPackages(folder: string): [string, Settings][] {
  const shown = shownPath(folder);
  const [manifest, lock] = ['package.json', LOCK].map((name) => readSettings(join(folder, name)));
  if (manifest === undefined || lock === undefined)
    throw refusal(
      `"packages" in the config names ${shown}, which has no readable ${manifest ? LOCK : 'package.json'}`,
      folder,
    );
  const entries = asSettings(lock.packages);
  if (!isDeepStrictEqual(asSettings(asSettings(entries['']).dependencies), asSettings(manifest.dependencies)))
    throw refusal(`${join(shown, LOCK)} does not have the dependencies of its package.json`, folder);
  return Object.entries(entries)
    .map(([path, entry]): [string, Settings] => [path, asSettings(entry)])
    .filter(([, { dev, link, resolved }]) => !(link ? asSettings(entries[`${resolved}`]).dev : dev))
    .filter(
      ([path, { name }]) =>
        path.startsWith('node_modules/') &&
        ![name, ...path.split('/')].some((each) => OUR_PACKAGES.includes(`${each}`)),
    );
}

/** `npm ci` would first remove node_modules, which may have the running `labs` in it. This follows the lock file, too. */
function install(folder: string): void {
  printNotes('note', [`installing the packages of ${shownPath(join(folder, LOCK))}, without their scripts`]);
  const command = 'npm install --ignore-scripts --no-save --no-audit --no-fund --loglevel=error';
  const { status, stderr } = spawnSync(command, { cwd: folder, shell: true, encoding: 'utf8' });
  if (status === 0) return;
  throw new LabsError('bad-packages', `npm cannot install the course’s packages:\n${stderr?.trim()}`, {
    hint: `run \`npm ci --ignore-scripts\` in ${shownPath(folder)}, and then repeat this command`,
  });
}
