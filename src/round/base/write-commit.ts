import { createHash } from 'node:crypto';
import {
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { LabsError, orError } from '../../base/errors.ts';
import { git } from '../../base/git.ts';
import { isOutside, realPath, shownPath } from '../../base/paths.ts';
import { shellWord } from '../../base/shell-word.ts';
import { temporaryFolder } from '../../base/temporary-folder.ts';
import { orNothing } from '../../runner/submission/or-nothing.ts';
import type { Tree } from './tree.ts';

/** A part of a commit that this clone cannot restore. The tree has nothing at its place. */
export interface Gap {
  /** Its place in the checkout. */
  path: string;
  /** True if only its name tells what it is for, as with a file or a link to nothing. */
  isFile: boolean;
  /** True for such a part if the checkout has no more of it than the tree. */
  isLackedByChange?: boolean;
  /** Completes "it is …". */
  nature: string;
  /** What the user can do. */
  remedy: string;
}

/** The checkout, or one of its submodules. */
interface Module {
  /** Its place in the checkout, which need not exist there. */
  folder: string;
  commit: string;
  /** The git directory that has the commit. */
  store: string;
  /** The address from which it is fetched. */
  url: string;
}

interface Entry {
  mode: string;
  hash: string;
  name: string;
}

/** Runs git on a module's copy. */
type Run = (args: readonly string[], input?: string) => string;

const MODES = { submodule: '160000', link: '120000' } as const;
const ENTRY = /^(\d+) \w+ (\w+)\t(.*)$/s;
/** What git stores in place of a file in Git LFS. It names the content by its hash. */
const LFS_POINTER = /^version https:\/\/git-lfs\.github\.com\/spec\/v1\r?\n(?:.*\r?\n)*?oid sha256:([\da-f]{64})\r?\n/;
const LFS_POINTER_BYTES_MAX = 1_024;
const REFETCH = 'fetch --refetch --no-filter';
const REPAIR = 'remove the cause that git names, or make a new clone';

/** Copies a commit into a tree, with its submodules and its files in Git LFS, and returns the parts that the clone lacks. */
export function writeCommit(repository: string, commit: string, tree: Tree): Gap[] {
  return new CommitWriter(repository, tree).write(commit);
}

class CommitWriter {
  readonly #repository: string;
  readonly #tree: Tree;
  readonly #store: string;
  readonly #remote: string;
  readonly #gaps: Gap[] = [];
  readonly #links: string[] = [];

  constructor(repository: string, tree: Tree) {
    this.#repository = repository;
    this.#tree = tree;
    this.#store = resolve(repository, git(repository, ['rev-parse', '--git-common-dir']));
    this.#remote = usualRemote(repository);
  }

  write(commit: string): Gap[] {
    const folder = this.#repository;
    const url = answerOf(folder, ['config', `remote.${this.#remote}.url`]) ?? folder;
    // The address in a CI job may contain its token.
    this.#writeModule({ folder, commit, store: this.#store, url: url.replace(/^(https?:\/\/)[^/]*@/, '$1') });
    for (const link of this.#links) this.#followLink(link);
    for (const link of this.#links) this.#mendLink(link);
    return this.#gaps;
  }

  /** `git archive` would not do, because it leaves out the files with the attribute `export-ignore`, which are often tests. */
  #writeModule(module: Module): void {
    const folder = this.#tree.pathOf(module.folder);
    mkdirSync(folder, { recursive: true });
    const variables = {
      GIT_DIR: module.store,
      GIT_WORK_TREE: folder,
      GIT_INDEX_FILE: join(temporaryFolder('labs-index-'), 'index'),
      GIT_LFS_SKIP_SMUDGE: '1',
    };
    const run: Run = (args, input) => git(folder, args, { variables, input });
    const entries = orError(() => {
      run(['read-tree', '--no-sparse-checkout', '--no-recurse-submodules', module.commit]);
      return entriesIn(run(['ls-tree', '-r', '-z', module.commit]));
    });
    if (entries instanceof LabsError) {
      const nature = 'a folder whose list of files this clone lacks';
      this.#gaps.push({ path: module.folder, isFile: false, nature, remedy: this.#fetching(module, REFETCH) });
      return;
    }
    if (orError(() => run(['checkout-index', '--all'])) instanceof LabsError)
      this.#writeWhatIsThere(module, entries, run);
    for (const entry of entries) {
      const path = join(module.folder, entry.name);
      if (entry.mode === MODES.submodule) this.#writeSubmodule(module, entry);
      else if (entry.mode === MODES.link) this.#links.push(path);
      else this.#replacePointer(module, path);
    }
  }

  /** Git may give up at the first file that it lacks, and leave that file empty. */
  #writeWhatIsThere(module: Module, entries: readonly Entry[], run: Run): void {
    const listed = orNothing(() => run(['rev-list', '--objects', '--missing=print', `${module.commit}^{tree}`]));
    const missing = new Set(listed?.match(/(?<=^\?)\w+/gm));
    const write = (some: readonly Entry[]) =>
      orError(() => run(['checkout-index', '--force', '-z', '--stdin'], some.map(({ name }) => name).join('\0')));
    const drop = ({ mode, name }: Entry, why: Pick<Gap, 'nature' | 'remedy'>): void => {
      orNothing(() => rmSync(this.#tree.pathOf(join(module.folder, name)), { force: true }));
      this.#gaps.push({ path: join(module.folder, name), isFile: mode.startsWith('100'), ...why });
    };
    // Halving finds the files that fail for another reason, such as a damaged object or a filter.
    const writeOrDrop = (some: readonly Entry[]): void => {
      const [first] = some;
      const error = first && write(some);
      if (first === undefined || !(error instanceof LabsError)) return;
      const half = Math.floor(some.length / 2);
      if (half > 0) for (const part of [some.slice(0, half), some.slice(half)]) writeOrDrop(part);
      else drop(first, { nature: `a file that git cannot write (${error.message})`, remedy: REPAIR });
    };
    for (const entry of entries.filter(({ hash }) => missing.has(hash)))
      drop(entry, { nature: 'a file whose content this clone lacks', remedy: this.#fetching(module, REFETCH) });
    writeOrDrop(entries.filter(({ hash }) => !missing.has(hash)));
  }

  /** The change may have moved or removed the submodule. A hash names the same files in every store, so any store will do. */
  #writeSubmodule(parent: Module, { hash: commit, name }: Entry): void {
    const folder = join(parent.folder, name);
    const url = submoduleUrl(this.#tree.pathOf(parent.folder), name, parent.url);
    const ofCheckout = existsSync(join(folder, '.git')) && answerOf(folder, ['rev-parse', '--absolute-git-dir']);
    const stores = new Set([ofCheckout || [], storesIn(parent.store), storesIn(this.#store), this.#store].flat());
    // A store may still name the folder that the change has removed.
    const hasCommit = (store: string): boolean =>
      answerOf(this.#repository, ['--git-dir', store, '--work-tree', '.', 'cat-file', '-e', commit]) !== undefined;
    const store = [...stores].find(hasCommit);
    if (store !== undefined) {
      this.#writeModule({ folder, commit, store, url: url ?? 'origin' });
      return;
    }
    const isUnchanged = answerOf(parent.folder, ['rev-parse', '--verify', `:./${name}`]) === commit;
    const command =
      isUnchanged && !ofCheckout && url !== undefined
        ? 'submodule update --init --recursive'
        : `fetch ${url === undefined ? 'ADDRESS' : shellWord(url)} ${commit}`;
    const nature = `a submodule whose commit ${commit.slice(0, 12)} this clone lacks`;
    this.#gaps.push({ path: folder, isFile: false, nature, remedy: this.#remedy(command) });
  }

  /** Gives a file in Git LFS its content. This needs neither the network nor the program git-lfs. */
  #replacePointer(module: Module, path: string): void {
    const file = this.#tree.pathOf(path);
    const hash = pointedHash(file);
    if (hash === undefined) return;
    const stored = join(module.store, 'lfs', 'objects', hash.slice(0, 2), hash.slice(2, 4), hash);
    for (const source of [stored, path]) {
      const content = orNothing(() => (lstatSync(source).isFile() ? readFileSync(source) : undefined));
      if (content === undefined || createHash('sha256').update(content).digest('hex') !== hash) continue;
      writeFileSync(file, content);
      return;
    }
    rmSync(file);
    const nature = 'a file in Git LFS whose content this clone lacks';
    const isLackedByChange = pointedHash(path) === hash;
    this.#gaps.push({ path, isFile: true, isLackedByChange, nature, remedy: this.#fetching(module, 'lfs fetch') });
  }

  /** Makes a link lead where it would in a checkout of the commit. A gap behind the link gets a second path. */
  #followLink(path: string): void {
    const link = this.#tree.pathOf(path);
    const text = orNothing(() => readlinkSync(link));
    if (text === undefined) return;
    const written = resolve(dirname(path), text);
    const target = isOutside(this.#repository, written) ? realPath(written) : written;
    const leaves = isOutside(this.#repository, target);
    if (leaves || isAbsolute(text) || target !== written) {
      rmSync(link);
      symlinkSync(leaves ? target : this.#tree.pathOf(target), link);
    }
    for (const gap of leaves ? [] : [...this.#gaps]) {
      const way = isOutside(gap.path, target) ? relative(target, gap.path) : '';
      if (way.split(sep)[0] !== '..') this.#gaps.push({ ...gap, path: join(path, way) });
    }
  }

  /** A link that leads nowhere in the tree may mean files that git does not track, such as those that a workflow fetches. */
  #mendLink(path: string): void {
    const link = this.#tree.pathOf(path);
    const text = orNothing(() => readlinkSync(link));
    if (text === undefined || existsSync(link) || this.#gaps.some((gap) => gap.path === path)) return;
    const target = this.#tree.checkoutPathOf(resolve(dirname(link), text));
    if (!existsSync(target)) {
      if (!isOutside(this.#repository, target)) return;
      const [nature, remedy] = [`a link to ${target}, which does not exist`, `put its files at ${target}`];
      this.#gaps.push({ path, isFile: true, isLackedByChange: !existsSync(path), nature, remedy });
    } else if (answerOf(this.#repository, ['--literal-pathspecs', 'ls-files', '--', target]) === '') {
      rmSync(link);
      symlinkSync(target, link);
    }
  }

  #fetching({ folder, commit, store, url }: Module, verb: string): string {
    if (store === this.#store)
      return this.#remedy(`${verb} ${shellWord(folder === this.#repository ? this.#remote : url)} ${commit}`);
    return `fetch it: \`git --git-dir ${shellWord(shownPath(store))} --work-tree . ${verb} origin ${commit}\``;
  }

  #remedy(command: string): string {
    const top = relative('', this.#repository);
    return `fetch it: \`git ${top === '' ? '' : `-C ${shellWord(top)} `}${command}\``;
  }
}

export function usualRemote(repository: string): string {
  const remotes = git(repository, ['remote']).split('\n');
  return remotes.includes('origin') ? 'origin' : remotes[0] || 'origin';
}

/** Undefined if git fails. */
function answerOf(folder: string, args: readonly string[]): string | undefined {
  return orNothing(() => git(folder, args));
}

/** The hash of a file's content in Git LFS; undefined unless the file is a pointer. */
function pointedHash(file: string): string | undefined {
  const stats = orNothing(() => lstatSync(file));
  if (stats === undefined || stats.size > LFS_POINTER_BYTES_MAX) return undefined;
  return LFS_POINTER.exec(orNothing(() => readFileSync(file, 'latin1')) ?? '')?.[1];
}

function entriesIn(listing: string): Entry[] {
  return listing.split('\0').flatMap((line) => {
    const [, mode, hash, name] = ENTRY.exec(line) ?? [];
    return mode === undefined || hash === undefined || name === undefined ? [] : { mode, hash, name };
  });
}

/** The git directories of all submodules that a repository or one of its worktrees has ever had, at any depth. */
function storesIn(store: string): string[] {
  const foldersIn = (folder: string): string[] =>
    (orNothing(() => readdirSync(folder, { withFileTypes: true })) ?? []).flatMap((entry) =>
      entry.isDirectory() ? join(folder, entry.name) : [],
    );
  // The name of a submodule may have slashes.
  const search = (folder: string): string[] =>
    existsSync(join(folder, 'HEAD')) ? [folder, ...storesIn(folder)] : foldersIn(folder).flatMap(search);
  return [store, ...foldersIn(join(store, 'worktrees'))].flatMap((each) => search(join(each, 'modules')));
}

/** The address that a folder's .gitmodules has for a path. A relative one starts at `parentUrl`. */
function submoduleUrl(folder: string, path: string, parentUrl: string): string | undefined {
  const settings = answerOf(folder, ['config', '--file', '.gitmodules', '--list', '-z'])?.split('\0') ?? [];
  const key = settings.find((each) => each.endsWith(`.path\n${path}`))?.replace(/path\n.*/s, 'url\n');
  const url = key && settings.find((each) => each.startsWith(key))?.slice(key.length);
  if (!url || !/^\.\.?\//.test(url)) return url;
  const step = (from: string, name: string): string => {
    if (name === '..') return from.replace(/[^/\\:]+[/\\]*$/, '');
    return name === '.' ? from : `${from}${/[/\\:]$/.test(from) ? '' : '/'}${name}`;
  };
  return url.split('/').reduce(step, parentUrl);
}
