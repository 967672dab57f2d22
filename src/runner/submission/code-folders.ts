import { basename, join, posix, relative, sep } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { folderTree } from './folder-tree.ts';
import { entryCalled } from './lab-entries.ts';
import type { Sign } from './submission.ts';

/** The search for the code among the files of a folder or an upload. `labs test` and `labs grade` share it. */

/** Raft's or MapReduce's main file, behind the folder of the packages. */
const OF_HANDOUT = /^(|.*\/)(?:raft1?\/raft|mr\/worker)\.go$/;
/** Go ignores these folders, too. */
const IGNORED = /(^|\/)(vendor|testdata|[._][^/]*|[^/]*@v\d[^/]*)\//;
/** The levels of folders that a command looks into, down to a lab's package. */
const DEPTH_MAX = 5;

/**
 * The copies of MIT's handout among some files, each without its `src`, and `.` for the top. A backup of one package is none.
 *
 * @param paths relative, with slashes.
 */
export function handoutsAmong(paths: Iterable<string>): string[] {
  const all = new Set(paths);
  const folders = [...all].flatMap((path) => {
    const root = IGNORED.test(path) ? undefined : OF_HANDOUT.exec(path)?.[1];
    if (root === undefined) return [];
    const top = root.replace(/(^|\/)src\/$/, '$1');
    const isWhole = [`${root}go.mod`, `${top}go.mod`, `${root}labrpc/labrpc.go`].some((sign) => all.has(sign));
    return isWhole ? top.slice(0, -1) || '.' : [];
  });
  return [...new Set(folders)].sort();
}

/**
 * The copies that matter when some labs are graded: the outermost, which is the one that counts, and those that hold one of the labs.
 *
 * @param labs absent: all.
 */
export function handoutsFor(paths: readonly string[], labs: readonly string[] | undefined): string[] {
  const handouts = handoutsAmong(paths);
  const packages = labs?.map(packagesOf);
  // A lab that is not one of ours may be in any folder.
  if (packages === undefined || packages.some(({ length }) => length === 0)) return handouts;
  const topOf = (handout: string) => (handout === '.' ? '' : handout);
  const outermost = Math.min(...handouts.map(topOf).map(depthOf));
  const folders = new Set(paths.map((path) => posix.dirname(path)));
  const holdsLab = (handout: string) =>
    packages.flat().some((name) => ['.', 'src'].some((root) => folders.has(posix.join(handout, root, name))));
  return handouts.filter((handout) => depthOf(topOf(handout)) === outermost || holdsLab(handout));
}

/** The folders that a lab has had in MIT's handouts. */
function packagesOf(lab: string): string[] {
  const { until2024, since2025 } = entryCalled(lab)?.go ?? {};
  return [until2024, since2025].flatMap((each) => each?.folder ?? []);
}

/** The copies of the handout below a folder on the disk. The paths are absolute. */
export function handoutsBelow(folder: string): string[] {
  const wayTo = (path: string) => relative(folder, path).replaceAll(sep, '/');
  const { files } = folderTree(
    folder,
    (path) => depthOf(wayTo(path)) <= DEPTH_MAX && !IGNORED.test(`${basename(path)}/`),
  );
  return handoutsAmong(files.filter((path) => /\.(go|mod)$/.test(path)).map(wayTo)).map((way) => join(folder, way));
}

/**
 * The folder among the files of a submission that has the modules of the labs: relative, `''` for the whole, undefined
 * when there is none. Of several, the one nearest to the top counts, and beside others the one that has all their labs.
 *
 * @throws LabsError when none of several folders has the labs of the others.
 */
export function codeFolderIn(paths: Iterable<string>, signs: readonly Sign[]): string | undefined {
  const labs = new Map<string, Set<string>>();
  for (const path of paths) {
    const place = `/${path.toLowerCase()}`;
    for (const [file, lab] of signs) {
      if (!place.endsWith(`/${file}`)) continue;
      const folder = path.slice(0, Math.max(0, path.length - file.length - 1));
      labs.set(folder, (labs.get(folder) ?? new Set()).add(lab));
    }
  }
  const depth = Math.min(...[...labs.keys()].map(depthOf));
  const nearest = [...labs].filter(([folder]) => depthOf(folder) === depth);
  const complete = nearest.filter(([, own]) => nearest.every(([, other]) => [...other].every((lab) => own.has(lab))));
  if (complete.length === 1 || nearest.length === 0) return complete[0]?.[0];
  const names = nearest.map(([folder]) => folder).sort();
  throw new LabsError(
    'several-folders',
    `several folders have code, and it is unclear which one to grade: ${names.join(', ')}`,
  );
}

function depthOf(folder: string): number {
  return folder === '' ? 0 : folder.split('/').length;
}
