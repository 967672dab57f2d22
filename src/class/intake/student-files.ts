import { posix } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { matchesGlobs } from '../../base/globs.ts';
import { groupBy, groupsOf } from '../../base/group-by.ts';
import { isVendored } from '../../base/is-vendored.ts';
import { FILE_ROLES } from '../../languages/file-roles.ts';
import { digestOf } from '../../runner/submission/cache.ts';
import { archiveEnding } from './archive/extract-archive.ts';
import { inOrder, type SubmissionFiles, TOLD_MAX } from './submission-files.ts';

type Files = SubmissionFiles['files'];

/** The facts about the staff's folder by which a student's files are found in an upload. */
export interface HandoutLayout {
  studentFiles: readonly string[];
  /** The Go files outside `vendor`, each with the name of its package, and a digest that ignores line ends. */
  sources: readonly (readonly [path: string, packageName: string, digest: string])[];
}

const TEST_FILES_MAX = 40;
const DIGEST_CHARS = 12;
/** A comment, a literal, a word or a sign. */
const GO_TOKEN = /\/\/.*|\/\*[\s\S]*?(?:\*\/|$)|"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?|`[^`]*`?|\w+|\S/g;

/** A folder of the upload, and the folder of the handout that it stands for. Each is empty or ends in `/`. */
interface Shift {
  from: string;
  to: string;
}

/** A file of the upload that fits into a package of the handout. */
interface Fit extends Shift {
  source: string;
  target: string;
  /** The number of folders around the file that are called as in the handout. At 0, only its `package` line fits. */
  sharedFolders: number;
}

export function layoutOf(files: Files, studentFiles: readonly string[]): HandoutLayout {
  const sources = [...files].filter(([path]) => path.endsWith('.go') && !isVendored(path));
  return {
    studentFiles,
    sources: sources.map(([path, content]) => [path, packageOf(content), textDigest(path, content)]),
  };
}

/**
 * The files of an upload that are graded, under the paths that they have in the handout; undefined if there are none. The
 * upload may have the handout in any subfolder, only some of its folders, or loose files. Go files that no pattern takes come
 * along if the handout does not have them in this form: they show whether we have caused an error of the build.
 *
 * @throws LabsError if it is unclear which of several folders counts.
 */
export function findStudentFiles(files: Files, layout: HandoutLayout): SubmissionFiles | undefined {
  const sources = [...files].filter(([path]) => FILE_ROLES.isSource(path));
  const fits = sources.flatMap(([path, content]) => fitsOf(path, packageOf(content), layout));
  if (fits.length === 0) return undefined;
  const shift = chooseShift(fits, files);
  const loose = fits.filter(({ sharedFolders }) => sharedFolders === 0);
  const targets = shift === undefined ? byPackage(loose, files) : shifted(files, shift);
  const taken = new Map<string, Buffer>();
  const leftOut: string[] = [];
  const staffs = new Map(layout.sources.map(([path, , digest]) => [path, digest]));
  const ignored = new Map<string, Buffer>();
  for (const [path, content] of files) {
    const target = targets.get(path);
    if (target !== undefined && isWanted(target, layout)) taken.set(target, content);
    else if (fits.some(({ source }) => source === path)) leftOut.push(`${path} (not in the folder that is graded)`);
    else if (FILE_ROLES.isSource(path)) {
      if (!staffs.has(target ?? '')) leftOut.push(`${path} (not among the files to submit)`);
      const place = shift === undefined ? besideItsPackage(path, content, layout) : target;
      if (
        place &&
        FILE_ROLES.mayBeNeeded(place) &&
        !isWanted(place, layout) &&
        staffs.get(place) !== textDigest(place, content)
      )
        ignored.set(place, content);
    }
  }
  const edited = [...files].flatMap(([path, content]) => {
    const target = targets.get(path) ?? '';
    return staffs.has(target) && staffs.get(target) !== textDigest(target, content) ? [[target, content] as const] : [];
  });
  const isChanged = (target: string, content: Buffer | undefined) =>
    content !== undefined && staffs.get(target) !== textDigest(target, content);
  const begun = new Set([...taken].flatMap(([path, content]) => (isChanged(path, content) ? posix.dirname(path) : [])));
  const hidden = fits.filter(
    ({ source, target }) =>
      staffs.has(target) && !begun.has(posix.dirname(target)) && isChanged(target, files.get(source)),
  );
  const folders = [shift?.from ?? '', ...hidden.map(({ from }) => from)].map((from) => from.slice(0, -1) || '.');
  return {
    ...inOrder(new Map([...ignored, ...taken])),
    leftOut,
    testFiles: testFilesIn(new Map(edited)),
    // The graded copy of a package is untouched, and another one is not.
    ...(hidden.length > 0 && { handouts: [...new Set(folders)].slice(0, TOLD_MAX) }),
  };
}

/** The Go tests among some files: each one's name with that of its folder, and the start of its digest. */
export function testFilesIn(files: Files): [name: string, digest: string][] {
  const tests = [...files].filter(([path]) => path.endsWith('_test.go') && !isVendored(path));
  return tests
    .slice(0, TEST_FILES_MAX)
    .map(([path, content]) => [path.split('/').slice(-2).join('/'), textDigest(path, content).slice(0, DIGEST_CHARS)]);
}

/** Those of a submission's files that are graded. */
export function gradedFiles(files: Files, layout: HandoutLayout): Files {
  return new Map([...files].filter(([path]) => isWanted(path, layout)));
}

/** The handout's Go files that a submission has in another form, or lacks although it has their package. */
export function changedFiles(files: Files, layout: HandoutLayout): string[] {
  const folders = new Set([...gradedFiles(files, layout).keys()].map((path) => posix.dirname(path)));
  return layout.sources.flatMap(([path, , digest]) => {
    const content = files.get(path);
    const isChanged = content === undefined ? folders.has(posix.dirname(path)) : textDigest(path, content) !== digest;
    return isChanged && isWanted(path, layout) ? path : [];
  });
}

function isWanted(path: string, { studentFiles }: HandoutLayout): boolean {
  return (FILE_ROLES.isSource(path) || !path.endsWith('.go')) && matchesGlobs(studentFiles, path);
}

/** Line ends do not count, and in a test neither do comments and spaces. */
function textDigest(path: string, content: Buffer): string {
  const text = content.toString().replaceAll('\r', '').trim();
  if (!path.endsWith('_test.go')) return digestOf(text);
  const tokens = text.match(GO_TOKEN) ?? [];
  return digestOf(tokens.filter((token) => !/^\/(\*|\/(?!go:))/.test(token)).join(' '));
}

/** The path in the handout of a file that came without its folder. */
function besideItsPackage(path: string, content: Buffer, { sources }: HandoutLayout): string | undefined {
  const own = packageOf(content);
  const [neighbour] = sources.find(([, name]) => name === own) ?? [];
  return neighbour && posix.join(posix.dirname(neighbour), posix.basename(path));
}

function packageOf(content: Buffer): string {
  const code = content.toString().replaceAll(/\/\/.*|\/\*[\s\S]*?(\*\/|$)/g, '');
  return (/^\s*package\s+(\w+)/.exec(code)?.[1] ?? '').replace(/_test$/, '');
}

/** The best places for a file. One that lies in a package of the staff's has none, though another may have that name. */
function fitsOf(source: string, packageName: string, layout: HandoutLayout): Fit[] {
  const own = foldersOf(source);
  const packages = groupBy(layout.sources, ([path]) => prefixOf(foldersOf(path)));
  const fits = [...packages].flatMap(([prefix, sources]) => {
    const folders = foldersOf(prefix);
    let shared = 0;
    while (shared < folders.length && folders.at(-1 - shared) === own.at(-1 - shared)) shared++;
    if (shared === 0 && !sources.some(([, name]) => name === packageName)) return [];
    const above = (names: readonly string[]) => prefixOf(names.slice(0, names.length - shared));
    const target = prefix + posix.basename(source);
    return [{ source, target, from: above(own), to: above(folders), sharedFolders: shared }];
  });
  const wanted = least(fits, ({ sharedFolders }) => -sharedFolders).filter(({ target }) => isWanted(target, layout));
  return least(wanted, ({ target }) => (layout.sources.some(([path]) => path === target) ? 0 : 1));
}

/**
 * The shallowest copy of the handout, and beside others the one that has all their packages. Undefined if the upload has
 * several packages, and none of the handout's folders.
 */
function chooseShift(fits: readonly Fit[], files: Files): Shift | undefined {
  const named = fits.filter(({ sharedFolders }) => sharedFolders > 0);
  if (named.length === 0 && packagesOf(fits).size > 1) return undefined;
  const nearest = least(named.length > 0 ? named : fits, depthOf);
  const copies = groupsOf(nearest, ({ from, to }) => `${from}\0${to}`);
  const complete = copies.filter((copy) => packagesOf(copy).size === packagesOf(nearest).size);
  const targets = new Set(complete.flat().map(({ target }) => target));
  const [chosen] = complete.find((copy) => copy.length === targets.size) ?? [];
  if (chosen === undefined) throw unclear(nearest);
  // A loose file beside the folders may be a later version.
  const beside = fits.filter((fit) => fit.sharedFolders === 0 && depthOf(fit) <= depthOf(chosen));
  requireOneVersion([...complete.flat(), ...beside], files);
  return chosen;
}

/** Path in the upload → path in the handout. */
function shifted(files: Files, { from, to }: Shift): Map<string, string> {
  const inside = [...files.keys()].filter((path) => path.startsWith(from));
  return new Map(inside.map((path) => [path, to + path.slice(from.length)]));
}

/** The same by the `package` lines. Each package comes from the shallowest folder that has it. */
function byPackage(fits: readonly Fit[], files: Files): Map<string, string> {
  const chosen = groupsOf(fits, ({ to }) => to).flatMap((own) => least(own, depthOf));
  requireOneVersion(chosen, files);
  for (const [source, own] of groupBy(chosen, (fit) => fit.source)) {
    if (own.length === 1) continue;
    const targets = own.map(({ target }) => target).join(' or ');
    throw new LabsError('several-folders', `it is unclear whether ${source} stands for ${targets}`);
  }
  return new Map(chosen.map(({ source, target }) => [source, target]));
}

function requireOneVersion(fits: readonly Fit[], files: Files): void {
  for (const versions of groupBy(fits, ({ target }) => target).values()) {
    if (new Set(versions.map(({ source }) => String(files.get(source)))).size > 1) throw unclear(versions);
  }
}

function unclear(fits: readonly Fit[]): LabsError {
  const names = [...new Set(fits.map(({ source }) => posix.dirname(source)))].sort();
  return new LabsError(
    'several-folders',
    `several folders have code, and it is unclear which one to grade: ${names.join(', ')}`,
  );
}

function packagesOf(fits: readonly Fit[]): Set<string> {
  return new Set(fits.map(({ target }) => posix.dirname(target)));
}

function depthOf({ from }: Shift): number {
  return foldersOf(from).length;
}

function foldersOf(path: string): string[] {
  return path.split('/').slice(0, -1);
}

function prefixOf(folders: readonly string[]): string {
  return folders.map((name) => `${name}/`).join('');
}

/** All items that have the smallest measure. */
function least<T>(items: readonly T[], measure: (item: T) => number): T[] {
  const smallest = items.reduce((min, item) => Math.min(min, measure(item)), Number.POSITIVE_INFINITY);
  return items.filter((item) => measure(item) === smallest);
}

/** Tells whether a file of an upload is read, by its path with slashes. */
export type IsWanted = (path: string) => boolean;

/** Whatever Go or the bundler may open. */
const SOURCE = /\.(go|[cm]?[jt]sx?|json|[sSch]|syso)$|(^|\/)(go\.(mod|sum|work)|modules\.txt)$/;
/** The output of MIT's tests of MapReduce, which may be JSON, and of Maelstrom. */
const OUTPUT = /(^|\/)(mr-tmp[^/]*\/|mr-[^/]*\.json$|store\/[^/]+\/\d{8}T[^/]*\/)/;

/**
 * The ways to read an upload that is too large as a whole, in the order in which they are tried. A clone may be so only by its
 * logs, programs and old output. Archives are left out last, because the code may be in one.
 */
export function withoutLitter(layout: HandoutLayout | undefined): IsWanted[] {
  const isRead = layout === undefined ? (path: string) => SOURCE.test(path) && !OUTPUT.test(path) : takenBy(layout);
  return [(path) => isRead(path) || archiveEnding(path) !== undefined, isRead];
}

/** The upload may have the handout in any subfolder, so only the end of a path counts. */
function takenBy({ studentFiles }: HandoutLayout): IsWanted {
  const wanted = studentFiles.filter((glob) => !glob.startsWith('!')).map((glob) => glob.replace(/^\.\//, ''));
  const anywhere = wanted.flatMap((glob) => [
    `**/${glob}`,
    ...(/\.\w+\}?$/.test(glob) ? [`**/${posix.basename(glob)}`] : []),
  ]);
  const takesVendor = wanted.some((glob) => glob.includes('vendor'));
  return (path) => {
    if (OUTPUT.test(path) || (!takesVendor && isVendored(path))) return false;
    return path.endsWith('.go') || matchesGlobs(anywhere, path);
  };
}

/** Tells whether a build of these files may read others, whose names do not show it. */
export function embedsFiles(files: ReadonlyMap<string, Buffer>): boolean {
  return [...files].some(([path, content]) => path.endsWith('.go') && content.includes('//go:embed'));
}

/** Classroom 50 puts these into each clone. The results change with every download, and differ between equal solutions. */
const OF_PLATFORM = ['result.json', 'results.json', '.classroom50.yaml'];

/** A file that the code mentions is the student's own. */
export function withoutPlatformFiles(files: ReadonlyMap<string, Buffer>): Map<string, Buffer> {
  const code = [...files].filter(([path]) => /\.(go|[cm]?[jt]sx?)$/.test(path));
  const isMentioned = (name: string): boolean => code.some(([, content]) => content.includes(name));
  return new Map([...files].filter(([path]) => !OF_PLATFORM.includes(path) || isMentioned(path)));
}
