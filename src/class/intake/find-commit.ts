import { createHash } from 'node:crypto';
import { lstatSync, readdirSync } from 'node:fs';
import { basename, join, posix } from 'node:path';
import type { Commit } from '../record/journal-record.ts';
import type { ArchiveEntry, ArchiveLabel } from './archive/archive-entry.ts';
import { GitStore } from './git-store.ts';

const HASH = /^([\da-f]{40}|[\da-f]{64})$/;
/** GitHub calls the folder in a repository's archive `OWNER-REPOSITORY-HASH`. Digits alone may be a student's number. */
const HASH_IN_NAME = /-(?!\d+$)([\da-f]{40}|[\da-f]{7})$/;
const LINKS_MAX = 5;
const REF_BYTES_MAX = 1_000_000;
const REFS_MAX = 1_000;
const MODE = { tree: '40000', submodule: '160000' } as const;

/** True for a file that says what a clone has checked out. */
export function isRef(path: string): boolean {
  return /(^|\/)\.git\/(HEAD$|packed-refs$|refs\/heads\/)/.test(path);
}

/** The evidence in an archive that unpacking leaves out. */
export class CommitTraces {
  label: ArchiveLabel | undefined;
  /** Path → text. */
  readonly refs = new Map<string, string>();

  async take(path: string, { kind, sizeBytes, content }: ArchiveEntry): Promise<void> {
    if (!isRef(path) || kind !== 'file' || sizeBytes > REF_BYTES_MAX || this.refs.size >= REFS_MAX) return;
    const chunks: Uint8Array[] = [];
    for await (const chunk of content()) chunks.push(chunk);
    this.refs.set(path, Buffer.concat(chunks).toString());
  }
}

/** A folder that was handed in, or an unpacked archive with its traces. */
export interface Opened {
  folder: string;
  traces?: CommitTraces | undefined;
  /** The student's clone, if the folder or the archive is only a part of it. */
  clone?: string | undefined;
}

/**
 * The commit that a submission is a copy of: the one that its clone has checked out, or that its archive was made of.
 * Undefined if nothing shows that it comes from Git.
 *
 * @param files the files that are graded.
 */
export function findCommit({ folder, traces, clone }: Opened, files: ReadonlyMap<string, Buffer>): Commit | undefined {
  if (clone !== undefined) return checkedOut(join(clone, '.git'), traces === undefined ? files : new Map());
  const { comment = '', timeMs } = traces?.label ?? {};
  if (HASH.test(comment)) return { hash: comment, ...(timeMs !== undefined && { timeMs }) };
  const places = wrappersIn(folder);
  for (const place of places) {
    const git = posix.join(place, '.git');
    if (traces?.refs.has(`${git}/HEAD`)) return { hash: headOf((name) => traces.refs.get(`${git}/${name}`)) };
    if (lstatSync(join(folder, git), { throwIfNoEntry: false })) return checkedOut(join(folder, git), files);
  }
  const hash = places.map((place) => HASH_IN_NAME.exec(basename(join(folder, place)))?.[1]).findLast(Boolean);
  return hash === undefined ? undefined : { hash };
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

/** Whatever cannot be read is left out: a damaged `.git` must not keep the files from being graded. */
function checkedOut(git: string, files: ReadonlyMap<string, Buffer>): Commit {
  const store = new GitStore(git);
  const commit: Commit = { hash: '' };
  try {
    commit.hash = headOf((name) => store.text(name));
    const text = store.object(commit.hash).toString();
    const [, tree = '', seconds] = /^tree (\w+)\n.*?^committer [^\n]*> (\d{1,11}) /ms.exec(text) ?? [];
    if (seconds !== undefined) commit.timeMs = Number(seconds) * 1_000;
    if (HASH.test(tree) && hasOtherCode(files, store, tree)) commit.isChanged = true;
    return commit;
  } catch {
    return commit;
  }
}

/** The hash to which `HEAD` leads; empty if there is none. */
function headOf(read: (name: string) => string | undefined): string {
  const packed = (ref: string): string | undefined =>
    read('packed-refs')
      ?.split(/\r?\n/)
      .map((line) => line.split(' '))
      .find(([, name]) => name === ref)?.[0];
  let text = read('HEAD')?.trim() ?? '';
  for (let links = 0; links < LINKS_MAX; links++) {
    const ref = /^ref: *(refs\/\S+)$/.exec(text)?.[1];
    if (ref === undefined || ref.includes('..')) break;
    text = (read(ref) ?? packed(ref) ?? '').trim();
  }
  return HASH.test(text) ? text : '';
}

/** True if a source file has a content that the tree lacks. Paths do not count, because graded files may have moved. */
function hasOtherCode(files: ReadonlyMap<string, Buffer>, store: GitStore, root: string): boolean {
  const trees = new Set([root]);
  const blobs = new Set<string>();
  const names = new Set<string>();
  for (const tree of trees) {
    for (const { mode, name, hash } of entriesOf(store.object(tree), root.length / 2)) {
      // Its files are in another repository.
      if (mode === MODE.submodule) return false;
      if (name !== 'node_modules') (mode === MODE.tree ? trees : blobs).add(hash);
      names.add(name);
    }
  }
  const isCommitted = (content: Buffer): boolean =>
    blobs.has(
      createHash(root.length === 40 ? 'sha1' : 'sha256')
        .update(`blob ${content.length}\0`)
        .update(content)
        .digest('hex'),
    );
  return [...files].some(([path, content]) => {
    // JavaScript that Git does not know may be a compiler's output.
    const isSource =
      /(?<!_test)\.go$|(?<!\.d)\.[cm]?ts$/.test(path) || (/\.[cm]?js$/.test(path) && names.has(posix.basename(path)));
    return isSource && !isCommitted(content) && !isCommitted(withUnixLineEnds(content));
  });
}

function* entriesOf(tree: Buffer, hashBytes: number): Iterable<{ mode: string; name: string; hash: string }> {
  for (let at = 0; at < tree.length; ) {
    const space = tree.indexOf(' ', at);
    const end = tree.indexOf(0, at);
    if (space < 0 || end < space) throw new Error('a tree is damaged');
    const mode = tree.toString('latin1', at, space);
    at = end + 1 + hashBytes;
    yield { mode, name: tree.toString('utf8', space + 1, end), hash: tree.toString('hex', end + 1, at) };
  }
}

/** Git may change the line ends when it checks a file out. */
function withUnixLineEnds(content: Buffer): Buffer {
  return Buffer.from(content.toString('latin1').replaceAll('\r\n', '\n'), 'latin1');
}
