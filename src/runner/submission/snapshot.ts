import {
  copyFileSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, parse, relative, sep } from 'node:path';
import { realPath } from '../../base/paths.ts';
import { temporaryFolder } from '../../base/temporary-folder.ts';
import { type FolderTree, folderTree, stampOf, stampOfAll } from './folder-tree.ts';
import { orNothing } from './or-nothing.ts';

/** A larger file is a log or the like, and is never read. */
const FILE_BYTES_MAX = 10_000_000;
/** A folder with more entries is no part of a project. */
const NEIGHBOURS_MAX = 200;

/** The files that a language's builds read. */
export interface SourceRules {
  /** Matches their names, without the folder. */
  names: RegExp;
  /** A text in a source file that lets the build read any other file of its folder, or below. */
  embedMark?: string;
  /** True if tests read further files as data, and see no links. */
  hasData?: boolean;
}

/** Translates paths between a folder and its copy. */
export interface Copy {
  there(this: void, path: string): string;
  home(this: void, path: string): string;
}

/**
 * The sources in a folder at one moment. Compilers still read the folder itself, because their caches know files by their paths.
 * Only if something is saved do they get a copy of this version.
 */
export class Snapshot {
  readonly #top: string;
  readonly #rules: SourceRules;
  readonly #tree: FolderTree;
  /** Of all files, also of those that tests may read as data. */
  readonly #stamps: ReadonlyMap<string, string>;
  readonly #contents = new Map<string, Buffer>();
  /** The packages whose other files may be compiled, too. */
  readonly #embedding: string[] = [];
  #texts: Map<string, string> | undefined;
  #copy: Copy | undefined;

  /** @param top a real path. */
  constructor(top: string, rules: SourceRules) {
    this.#top = top;
    this.#rules = rules;
    this.#tree = folderTree(top);
    this.#stamps = new Map(this.#tree.files.map((path) => [path, stampOf(path)]));
    this.#readSources();
    for (const [path, content] of this.#contents)
      if (rules.embedMark && content.includes(rules.embedMark)) this.#embedding.push(dirname(path) + sep);
    if (this.#embedding.length > 0) this.#readSources();
  }

  /** Path → text. */
  get texts(): ReadonlyMap<string, string> {
    this.#texts ??= new Map([...this.#contents].map(([path, content]) => [path, String(content)]));
    return this.#texts;
  }

  /** The sources that differ from this version now: edited, added and deleted ones. */
  changes(): string[] {
    return this.#changesAmong(this.#sourcesIn(folderTree(this.#top)));
  }

  /** Tells whether no file at all has been touched. */
  isUntouched(): boolean {
    const { files } = folderTree(this.#top);
    return files.length === this.#stamps.size && files.every((path) => stampOf(path) === this.#stamps.get(path));
  }

  /** Does some work on this version: in the folder if that stays the same meanwhile, and otherwise in a copy. */
  async use<Result>(inFolder: () => Promise<Result>, inCopy: (copy: Copy) => Promise<Result>): Promise<Result> {
    const sources = this.#sourcesIn(folderTree(this.#top));
    const before = stampOfAll(sources);
    if (this.#changesAmong(sources).length === 0) {
      const work = inFolder();
      await Promise.allSettled([work]);
      if (stampOfAll(sources) === before) return work;
    }
    this.#copy ??= this.#makeCopy();
    return inCopy(this.#copy);
  }

  #sourcesIn({ files }: FolderTree): string[] {
    const { names } = this.#rules;
    const isEmbedded = (path: string) => this.#embedding.some((folder) => path.startsWith(folder));
    // Caches and editors write into folders with a dot, and Go takes no notice of these.
    const isHidden = (path: string) => path.includes(`${sep}.`, this.#top.length);
    return files.filter((path) => !isHidden(path) && (names.test(basename(path)) || isEmbedded(path)) && isSmall(path));
  }

  #readSources(): void {
    for (const path of this.#sourcesIn(this.#tree)) {
      const content = this.#contents.get(path) ?? orNothing(() => readFileSync(path));
      if (content !== undefined) this.#contents.set(path, content);
    }
  }

  #changesAmong(sources: readonly string[]): string[] {
    return [...new Set([...this.#contents.keys(), ...sources])].filter((path) => {
      if (stampOf(path) === this.#stamps.get(path)) return false;
      const content = orNothing(() => readFileSync(path));
      return content === undefined || !this.#contents.get(path)?.equals(content);
    });
  }

  #makeCopy(): Copy {
    const { root } = parse(this.#top);
    const mirror = realPath(temporaryFolder('labs-version-'));
    const there = (path: string) => join(mirror, relative(root, path));
    const link = (path: string) =>
      orNothing(() => symlinkSync(orNothing(() => readlinkSync(path)) ?? path, there(path)));
    const { folders, files, others } = this.#tree;
    for (const folder of folders) mkdirSync(there(folder), { recursive: true });
    for (const path of files) {
      const content = this.#contents.get(path);
      if (content !== undefined) writeFileSync(there(path), content);
      else if (this.#rules.hasData && (isSmall(path) || path.split(sep).includes('testdata')))
        orNothing(() => copyFileSync(path, there(path)));
      else link(path);
    }
    for (const path of [...others, ...neighboursOf(this.#top)]) link(path);
    return { there, home: (path) => (path.startsWith(mirror + sep) ? join(root, relative(mirror, path)) : path) };
  }
}

function isSmall(path: string): boolean {
  return (orNothing(() => statSync(path).size) ?? 0) <= FILE_BYTES_MAX;
}

/** All that lies beside a folder, and beside those above it. A `replace` line or a tsconfig may lead there. */
function neighboursOf(folder: string): string[] {
  const above = dirname(folder);
  if (above === folder) return [];
  const paths = (orNothing(() => readdirSync(above)) ?? []).map((name) => join(above, name));
  return [...(paths.length > NEIGHBOURS_MAX ? [] : paths.filter((path) => path !== folder)), ...neighboursOf(above)];
}
