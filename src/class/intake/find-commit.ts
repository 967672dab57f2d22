import { lstatSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, posix, sep } from 'node:path';
import { textOrBytes } from '../../base/decode-text.ts';
import { orElse } from '../../base/or-else.ts';
import { folderTree } from '../../runner/submission/folder-tree.ts';
import { type Commit, SAME_CODE_MAX } from '../record/journal-record.ts';
import type { ArchiveLabel } from './archive/archive-entry.ts';
import { CodePaths, essenceOf, type Grading, hasIdleParts } from './git/code-paths.ts';
import { ForeignRepository, GitStore, hashOf } from './git/git-store.ts';
import { foldedName } from './git/mentioned-names.ts';

const HASH = /^([\da-f]{40}|[\da-f]{64})$/;
const MODE = { tree: '40000', submodule: '160000' } as const;
/** Of the repositories in other folders of an upload, only so many are compared with the code. */
const OTHER_CLONES_MAX = 5;

type Files = ReadonlyMap<string, Buffer>;

/** A folder that was handed in, or an unpacked archive. */
export interface Opened {
  folder: string;
  /** `gitFolder` has the archive's `.git` folders, at the paths that they have in it. */
  archive?: { path: string; gitFolder: string; label: ArchiveLabel } | undefined;
  /** The student's clone, if the folder or the archive is only a part of it. */
  clone?: string | undefined;
  /** True for an archive that GitHub has made. A student can write any comment and any name. */
  isFromGitHub?: boolean | undefined;
  /** Hears of each repository that a clone refers to, and that is out of reach. */
  onAbsentRepository?: ((folder: string) => void) | undefined;
}

/** The code of a submission, and the folders of its repository that may have it. No other folder is read. */
interface Code {
  paths: CodePaths;
  mayBeIn(folder: string): boolean;
}

/**
 * The commit that a submission is a copy of: the one that its clone has checked out, or that GitHub made its archive of.
 * Undefined if nothing proves that it comes from Git.
 *
 * @param all the files of the upload.
 * @param graded those that are graded, which may have moved.
 */
export function findCommit(
  opened: Opened,
  { all, graded, grading }: { all: Files; graded: Files; grading?: Grading },
): Commit | undefined {
  const { folder, archive, clone, isFromGitHub, onAbsentRepository } = opened;
  const codeOf = (paths: CodePaths): Code => {
    const contents = new Set(paths.built.values());
    const places = [...all].flatMap(([path, content]) => (contents.has(content) ? path.split('/') : []));
    const names = new Set([...(archive?.path ?? folder).split(sep), ...places].map(foldedName));
    return {
      paths,
      mayBeIn: (name) => name !== 'node_modules' && (names.has(foldedName(name)) || paths.mayShadow(name)),
    };
  };
  if (clone !== undefined) {
    const whole = archive && new CodePaths(new Map([[basename(archive.path), readFileSync(archive.path)]]), undefined);
    return checkedOut(clone, codeOf(whole ?? new CodePaths(graded, grading)), onAbsentRepository);
  }
  const { comment = '', timeMs } = archive?.label ?? {};
  if (isFromGitHub && HASH.test(comment)) return { hash: comment, ...(timeMs !== undefined && { timeMs }) };
  const base = archive?.gitFolder ?? folder;
  // The paths in an archive are those of another computer.
  const commitAt = (top: string) =>
    checkedOut(top, codeOf(new CodePaths(graded, grading)), archive ? undefined : onAbsentRepository);
  const top = wrappersIn(folder)
    .map((place) => join(base, place))
    .find((each) => lstatSync(join(each, '.git'), { throwIfNoEntry: false }));
  if (top !== undefined) return commitAt(top);
  // A clone beside other folders may also be that of a library, so it counts only if it has the code.
  const { files, others } = folderTree(base);
  const tops = [...files, ...others].filter((path) => basename(path) === '.git').map(dirname);
  const commits = graded.size === 0 ? [] : tops.sort().slice(0, OTHER_CLONES_MAX).map(commitAt);
  return commits.find(({ hash, isChanged }) => hash !== '' && !isChanged);
}

/** The folder itself, and each folder below it that has no other beside it, as relative paths. */
function wrappersIn(folder: string, place = ''): string[] {
  const [only, another] = readdirSync(join(folder, place), { withFileTypes: true }).filter(
    (entry) => entry.isDirectory() && !/^(\.|__MACOSX$|node_modules$)/.test(entry.name),
  );
  // A name that is not UTF-8 cannot be opened again by its text.
  const isLast = only === undefined || another !== undefined || only.name.includes('\ufffd');
  return isLast ? [place] : [place, ...wrappersIn(folder, posix.join(place, only.name))];
}

/** A commit counts only if the files could be compared with it. A damaged `.git` must not keep them from being graded. */
function checkedOut(top: string, code: Code, onAbsent: Opened['onAbsentRepository']): Commit {
  try {
    const store = new GitStore(join(top, '.git'), onAbsent);
    const head = commitIn(store, store.head());
    const { hash, timeMs } = head;
    const { blobs, names } = contentsOf(store, { tree: head.tree, top }, code);
    const isCommitted = (content: Buffer): boolean => blobs.has(hashOf('blob', content, hash.length));
    // Paths do not count, because graded files may have moved.
    const isChanged = [...code.paths.built].some(
      ([path, content]) =>
        (names.has(posix.basename(path)) || !code.paths.isCompiled(path)) &&
        !isCommitted(content) &&
        !isCommitted(withUnixLineEnds(content)),
    );
    if (isChanged) return { hash, timeMs, isChanged };
    const sameCode = withSameCode(store, head, code);
    return { hash, timeMs, ...(sameCode.length > 0 && { sameCode }) };
  } catch (error) {
    return { hash: '', ...(error instanceof ForeignRepository && { isForeign: true }) };
  }
}

interface StoredCommit {
  hash: string;
  timeMs: number;
  tree: string;
  parents: string[];
}

function commitIn(store: GitStore, hash: string): StoredCommit {
  const [header = ''] = store.object(hash, 'commit').toString().split('\n\n', 1);
  const [, tree, seconds] = /^tree (\w+)\n.*?^committer [^\n]*> (\d{1,11}) /ms.exec(header) ?? [];
  if (tree === undefined) throw new Error(`the commit ${hash} is damaged`);
  return { hash, tree, timeMs: Number(seconds) * 1_000, parents: header.match(/(?<=^parent )\w+/gm) ?? [] };
}

/** The hashes and the names of a tree's files, with those of the submodules that are there. */
function contentsOf(
  store: GitStore,
  root: { tree: string; top: string },
  code: Code,
): { blobs: Set<string>; names: Set<string> } {
  const trees = new Map([[root.tree, root.top]]);
  const blobs = new Set<string>();
  const names = new Set<string>();
  for (const [tree, folder] of trees) {
    for (const [name, { mode, hash }] of entriesOf(store, tree)) {
      names.add(name);
      if (isFolder(mode) && !code.mayBeIn(name)) continue;
      const place = join(folder, name);
      if (mode === MODE.tree) trees.set(hash, place);
      else if (mode !== MODE.submodule) blobs.add(hash);
      else {
        try {
          store.include(join(place, '.git'));
          trees.set(commitIn(store, hash).tree, place);
        } catch {
          // Any code in its folder then counts as not committed.
        }
      }
    }
  }
  return { blobs, names };
}

/** The ancestors since which no code has changed, nearest first. */
function withSameCode(store: GitStore, head: StoredCommit, code: Code): NonNullable<Commit['sameCode']> {
  const same: StoredCommit[] = [];
  const waiting = new Set(head.parents);
  try {
    for (const hash of waiting) {
      const ancestor = commitIn(store, hash);
      if (differInCode(store, [head.tree, ancestor.tree], code)) continue;
      if (same.push(ancestor) === SAME_CODE_MAX) break;
      for (const parent of ancestor.parents) waiting.add(parent);
    }
  } catch {
    // The history of a shallow clone ends early.
  }
  return same.map(({ hash, timeMs }) => ({ hash, timeMs }));
}

function differInCode(store: GitStore, trees: readonly (string | undefined)[], code: Code, prefix = ''): boolean {
  const sides = trees.map((tree) => entriesOf(store, tree));
  return [...new Set(sides.flatMap((entries) => [...entries.keys()]))].some((name) => {
    const both = sides.map((entries) => entries.get(name));
    if (both[0]?.hash === both[1]?.hash) return false;
    const path = prefix + name;
    if (both.some((each) => each && !isFolder(each.mode)) && code.paths.has(path)) {
      const essences = () => both.map((each) => `${essenceOf(path, each && store.object(each.hash, 'blob'))}`);
      // A partial clone lacks the old content.
      if (!hasIdleParts(path) || orElse(() => new Set(essences()).size > 1, true)) return true;
    }
    if (!code.mayBeIn(name)) return false;
    if (both.some((each) => each?.mode === MODE.submodule)) return true;
    const below = both.map((each) => (each?.mode === MODE.tree ? each.hash : undefined));
    return differInCode(store, below, code, `${path}/`);
  });
}

function isFolder(mode: string): boolean {
  return mode === MODE.tree || mode === MODE.submodule;
}

/** By their names. An absent tree has none. */
function entriesOf(store: GitStore, hash: string | undefined): Map<string, { mode: string; hash: string }> {
  const entries = new Map<string, { mode: string; hash: string }>();
  if (hash === undefined) return entries;
  const tree = store.object(hash, 'tree');
  for (let at = 0; at < tree.length;) {
    const space = tree.indexOf(' ', at);
    const end = tree.indexOf(0, at);
    if (space < 0 || end < space) throw new Error('a tree is damaged');
    const mode = tree.toString('latin1', at, space);
    at = end + 1 + hash.length / 2;
    entries.set(textOrBytes(tree.subarray(space + 1, end)), { mode, hash: tree.toString('hex', end + 1, at) });
  }
  return entries;
}

/** Git may change the line ends when it checks a file out. */
function withUnixLineEnds(content: Buffer): Buffer {
  return Buffer.from(content.toString('latin1').replaceAll('\r\n', '\n'), 'latin1');
}
