import { createReadStream } from 'node:fs';
import { mkdir, open } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { type ArchiveEntry, EntryRefused, OverLimit } from './archive-entry.ts';

/** Limits for the contents of an archive. */
export interface ArchiveLimits {
  files: number;
  /** Of one file. */
  fileBytes: number;
  /** Of all files, unpacked. */
  totalBytes: number;
  /** Of a file's relative path, UTF-16 units. */
  pathChars: number;
  /** Nesting of folders. */
  depth: number;
  /** Folders of these names are left out wherever they are, and whatever is in them. */
  ignoredFolders: ReadonlySet<string>;
  /** Chooses the files to unpack by their paths; absent: all. The others count towards no limit. */
  isWanted?: ((path: string) => boolean) | undefined;
  /** Gets each entry of the ignored folders, with its path. */
  onIgnored?: (path: string, entry: ArchiveEntry) => Promise<void>;
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: they are what is refused
const CONTROL = /[\u0000-\u001f\u007f-\u009f\u200e\u200f\u202a-\u202e\u2066-\u2069]/;
const WINDOWS_ONLY = /[\\:*?"<>|]/;
const FORBIDDEN = '\\ : * ? " < > |';
/** Names that lead to another place on Windows, and not only to none. */
const WINDOWS_PATH = /\\|^[A-Za-z]:/;

/** A folder that takes in the entries of an archive and lets none of them reach beyond it. */
export class SafeFolder {
  readonly #root: string;
  readonly #limits: ArchiveLimits;
  /** Path in one spelling → `file` or `folder`: some file systems tell neither case nor composed letters apart. */
  readonly #taken = new Map<string, 'file' | 'folder'>();
  /** Name in the archive → path of the file that has been written. */
  readonly #written = new Map<string, string>();
  /** Links, devices and names that not every system can store, with the reasons. */
  readonly leftOut: string[] = [];
  /** The paths of the links among them. */
  readonly links: string[] = [];
  #files = 0;
  #totalBytes = 0;

  constructor(root: string, limits: ArchiveLimits) {
    this.#root = root;
    this.#limits = limits;
  }

  /** @throws EntryRefused for an entry that would reach beyond the folder or its limits. */
  async take(entry: ArchiveEntry): Promise<void> {
    // macOS keeps a folder's picture in a file whose name ends with a line end.
    if (/(^|\/)(\._)?Icon\r$/.test(entry.name)) return;
    const segments = this.#segmentsOf(entry.name);
    if (segments.some((segment) => this.#limits.ignoredFolders.has(segment)))
      return this.#limits.onIgnored?.(segments.join('/'), entry);
    if (entry.kind === 'link' || entry.kind === 'device') {
      const first = entry.sameAs === undefined ? undefined : this.#written.get(entry.sameAs);
      if (first !== undefined) return this.take({ ...entry, kind: 'file', content: () => createReadStream(first) });
      if (entry.kind === 'link') this.links.push(segments.join('/'));
      this.leftOut.push(`${segments.join('/')} (${entry.kind === 'link' ? 'a link' : 'not a file'})`);
      return;
    }
    if (segments.length === 0 || this.#limits.isWanted?.(segments.join('/')) === false) return;
    if (WINDOWS_ONLY.test(entry.name)) {
      // As on every Mac: `Screenshot at 10:33.png`.
      if (entry.kind === 'file') this.leftOut.push(`${entry.name} (has one of ${FORBIDDEN} in its name)`);
      return;
    }
    for (let depth = 1; depth < segments.length; depth++) this.#claim(segments.slice(0, depth), 'folder');
    this.#claim(segments, entry.kind);
    if (entry.kind === 'file') await this.#write(join(this.#root, ...segments), entry);
  }

  #segmentsOf(name: string): string[] {
    const { pathChars, depth } = this.#limits;
    if (name.length > pathChars)
      throw new EntryRefused(`has a name of ${name.length} characters, more than ${pathChars}`);
    if (CONTROL.test(name)) throw new EntryRefused('has a control character in its name');
    if (WINDOWS_PATH.test(name)) throw new EntryRefused(`has one of ${FORBIDDEN} in its name`);
    if (name.startsWith('/')) throw new EntryRefused('has an absolute path');
    const segments = name.split('/').filter((segment) => segment !== '' && segment !== '.');
    if (segments.includes('..')) throw new EntryRefused('points outside the archive');
    if (segments.length > depth) throw new EntryRefused(`is nested more than ${depth} deep`);
    return segments;
  }

  #claim(segments: readonly string[], kind: 'file' | 'folder'): void {
    const key = segments.join('/').normalize('NFC').toLowerCase();
    const before = this.#taken.get(key);
    if (before === 'folder' && kind === 'folder') return;
    if (before !== undefined)
      throw new EntryRefused('has the same name as another entry, or one that differs only by case');
    this.#taken.set(key, kind);
  }

  async #write(path: string, entry: ArchiveEntry): Promise<void> {
    const { files, fileBytes, totalBytes } = this.#limits;
    if (++this.#files > files) throw new OverLimit(`exceeds the limit of ${files} files`);
    if (entry.sizeBytes > fileBytes) throw new OverLimit(`has ${entry.sizeBytes} bytes, more than ${fileBytes}`);
    await mkdir(dirname(path), { recursive: true });
    const file = await open(path, 'wx', 0o644);
    try {
      let bytes = 0;
      for await (const chunk of entry.content()) {
        bytes += chunk.length;
        this.#totalBytes += chunk.length;
        if (bytes > fileBytes) throw new OverLimit(`unpacks to more than ${fileBytes} bytes`);
        if (this.#totalBytes > totalBytes)
          throw new OverLimit(`exceeds the limit of ${totalBytes} bytes for all files together`);
        await file.write(chunk);
      }
    } finally {
      await file.close();
    }
    this.#written.set(entry.name, path);
  }
}
