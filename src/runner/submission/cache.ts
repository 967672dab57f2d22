import { createHash } from 'node:crypto';
import {
  accessSync,
  appendFileSync,
  constants,
  copyFileSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
} from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { crc32 } from 'node:zlib';
import { cacheHome } from '../../base/cache-home.ts';
import { EXIT, LabsError } from '../../base/errors.ts';
import { filesBelow } from '../../base/files-below.ts';
import { temporaryFolder } from '../../base/temporary-folder.ts';
import { writeWhole } from '../../base/write-whole.ts';
import { orNothing } from './or-nothing.ts';
import { removePins, writePins } from './pins.ts';
import {
  IN_USE_MS,
  markUsed,
  pruneCache,
  releaseFiles,
  removeOlder,
  TOOLCHAIN_LABEL,
  usedAtMs,
} from './prune-cache.ts';

/** For nobody else: a bundle is somebody's homework. */
const OWN = 0o600;
const DIGEST_CHARS = 32;
/** The table in a cached folder that lists its files. */
const FOLDER_TABLE = 'digests';
/** A worker of a queue builds without end, and runs only its latest builds. One solution of all labs has a few dozen. */
const PINNED_MAX = 200;
const RENEWAL_MS = IN_USE_MS / 12;

let spare: string | undefined;
/** The builds that this process has added → the times of their files. */
const added = new Map<string, number>();
/** The builds that this process may still run, the latest last. */
const pinned = new Set<string>();
let renewal: NodeJS.Timeout | undefined;

export function digestOf(...parts: readonly (string | Uint8Array)[]): string {
  const hash = createHash('sha256');
  for (const part of parts) hash.update(`${Buffer.byteLength(part)} `).update(part);
  return hash.digest('hex').slice(0, DIGEST_CHARS);
}

/** The end of an entry, which shows damage. A command reads dozens of megabytes, and SHA-256 may take eight times as long. */
function checksumOf(name: string, content: string | Uint8Array): string {
  return digestOf(basename(name), `${Buffer.byteLength(content)} ${crc32(content)}`);
}

export function cacheFolder(): string {
  // A container's user may have no home.
  return orNothing(cacheHome) ?? spareFolder();
}

/** Creates the cache's folder if it does not exist, and returns it. @throws when the folder cannot be written. */
export function openCache(): string {
  mkdirSync(cacheFolder(), { recursive: true });
  accessSync(cacheFolder(), constants.W_OK);
  return cacheFolder();
}

/** The folder that replaces a cache that is full or read-only, for as long as this process runs. */
export function spareFolder(): string {
  spare ??= temporaryFolder('labs-cache-');
  return spare;
}

/** The cache, or the spare folder if the cache is read-only. */
export function writableFolder(): string {
  return orNothing(openCache) ?? spareFolder();
}

/**
 * An entry with its path; undefined if it is absent or damaged.
 *
 * @param name relative to the cache. A worker is given an absolute path, because its environment may name another cache.
 */
export function findCached(name: string): { path: string; content: Buffer } | undefined {
  const found = read(name);
  if (found !== undefined) markUsed(found.path);
  return found;
}

function read(name: string): ReturnType<typeof findCached> {
  for (const path of [...(spare === undefined ? [] : [join(spare, basename(name))]), resolve(cacheFolder(), name)]) {
    const bytes = bytesAt(path);
    const content = bytes.subarray(0, -DIGEST_CHARS);
    if (bytes.toString('latin1', content.length) === checksumOf(name, content)) return { path, content };
  }
  return undefined;
}

/** An entry that holds JSON; undefined if it is absent or damaged. */
export function readCachedJson(name: string): unknown {
  const found = findCached(name);
  return found && JSON.parse(String(found.content));
}

/** The content of an entry that this command has found or stored. @throws LabsError if it has been damaged since. */
export function readCached(path: string): Buffer {
  const content = read(path)?.content;
  if (content !== undefined) return content;
  throw new LabsError('damaged-cache', `${path} was changed or removed while this command used it`, {
    hint: 'repeat the command, which builds the file again',
    exitCode: EXIT.harness,
  });
}

/** Stores an entry that can be done without: if there is no room for it anywhere, it is dropped. */
export function writeCached(name: string, content: string | Uint8Array): void {
  orNothing(() => write(name, content));
}

/**
 * Makes sure of an entry that other processes will read, and returns its path.
 *
 * @throws an error of the file system if neither the cache nor the folder for temporary files has room.
 */
export function ensureCached(name: string, content: string | Uint8Array): string {
  const found = findCached(name);
  const path = found?.path ?? write(name, content);
  if (found === undefined) added.set(path, usedAtMs(path));
  pruneCache(cacheFolder(), Date.now());
  return path;
}

/** Keeps the cache's limit and other commands from removing a build, for as long as this process runs or until {@link releaseCache}. */
export function pinCached(path: string): void {
  pinned.delete(path);
  pinned.add(path);
  for (const oldest of [...pinned].slice(0, -PINNED_MAX)) pinned.delete(oldest);
  writePins(cacheFolder(), pinned);
  renewal ??= setInterval(renewPinned, RENEWAL_MS).unref();
}

function renewPinned(): void {
  for (const path of pinned) {
    const isUnshared = added.has(path) && added.get(path) === orNothing(() => usedAtMs(path));
    markUsed(path);
    if (isUnshared) added.set(path, usedAtMs(path));
  }
}

/**
 * Leaves the builds that this process has added to the cache's bound, when none of them runs any more. A build that has been
 * found since stays, because another command may be using it.
 */
export function releaseCache(): void {
  orNothing(() => {
    const unshared = [...added].flatMap(([path, addedAtMs]) => (usedAtMs(path) === addedAtMs ? path : []));
    releaseFiles(cacheFolder(), unshared, Date.now());
  });
  added.clear();
  pinned.clear();
  removePins();
  clearInterval(renewal);
  renewal = undefined;
}

/** Of the entries whose names begin alike, keeps at most `count`: those that were used last. */
export function keepLatest(prefix: string, count: number): void {
  for (const folder of [cacheFolder(), spare]) if (folder) orNothing(() => removeOlder(folder, prefix, count));
}

function write(name: string, content: string | Uint8Array): string {
  const bytes = Buffer.concat([Buffer.from(content), Buffer.from(checksumOf(name, content))]);
  const writeTo = (path: string) => {
    mkdirSync(dirname(path), { recursive: true });
    writeWhole(path, bytes, OWN);
    return path;
  };
  const path = resolve(cacheFolder(), name);
  if (orNothing(() => writeTo(path)) === undefined) {
    // The next command must not take the earlier content for the latest.
    orNothing(() => rmSync(path, { force: true }));
    return writeTo(join(spareFolder(), basename(name)));
  }
  // For a user without a home, the spare folder is the cache itself.
  if (spare !== undefined && spare !== dirname(path)) rmSync(join(spare, basename(name)), { force: true });
  return path;
}

/** An entry to which several commands add rows. Each line has a key, a digest and a value, and is checked on its own. */
export class CachedTable {
  chars: number;
  readonly #path: string;
  readonly #lines = new Map<string, string[]>();

  constructor(path: string) {
    this.#path = path;
    const text = String(bytesAt(path));
    this.chars = text.length;
    markUsed(path);
    for (const line of text.split('\n')) {
      const key = line.slice(0, DIGEST_CHARS);
      this.#lines.set(key, [line, ...(this.#lines.get(key) ?? [])]);
    }
  }

  /** @param key made by {@link digestOf}. */
  get(key: string): string | undefined {
    const valueIn = (line: string) => line.slice(2 * (DIGEST_CHARS + 1));
    const line = this.#lines.get(key)?.find((each) => each === this.#lineOf(key, valueIn(each)));
    return line && valueIn(line);
  }

  values(): string[] {
    return [...this.#lines.keys()].flatMap((key) => this.get(key) ?? []);
  }

  /** Adds a row for later commands, unless the disk is full. */
  set(key: string, value: string): void {
    orNothing(() => this.append([[key, value]]));
  }

  /** A value has no line break. @throws an error of the file system. */
  append(rows: readonly (readonly [key: string, value: string])[]): void {
    const text = rows.map(([key, value]) => `\n${this.#lineOf(key, value)}`).join('');
    this.chars += text.length;
    appendFileSync(this.#path, text, { mode: OWN });
  }

  #lineOf(key: string, value: string): string {
    return `${key} ${digestOf(basename(this.#path), key, value)} ${value}`;
  }
}

/**
 * Opens a folder of files that the go command reads, which therefore have their digests in a table. A file that does not
 * match is removed.
 *
 * @param toolchain the identity of the Go that compiles the files.
 * @returns `isWhole` if files have been added, and all of them are there.
 */
export function openCachedFolder(name: string, toolchain?: string): { path: string; isWhole: boolean } {
  const check = (top: string) => {
    const path = join(top, name);
    mkdirSync(path, { recursive: true });
    markUsed(path, dirname(path));
    if (toolchain !== undefined) orNothing(() => writeWhole(join(path, TOOLCHAIN_LABEL), toolchain));
    // Files come after their rows, so those of a concurrent command are safe if the table is read second.
    const files = new Set(filesIn(path));
    const table = new CachedTable(join(path, FOLDER_TABLE));
    for (const file of files) {
      if (table.get(digestOf(file, bytesAt(join(path, file)))) === file) continue;
      rmSync(join(path, file), { force: true });
      files.delete(file);
    }
    return { path, isWhole: files.size > 0 && table.values().every((file) => files.has(file)) };
  };
  const hasSpare = spare !== undefined && filesIn(join(spare, name)).length > 0;
  return (hasSpare ? undefined : orNothing(() => check(cacheFolder()))) ?? check(spareFolder());
}

/** Copies the ordinary files below a folder into a cached one, and returns the path of that. @throws as {@link ensureCached} does. */
export function addToCachedFolder(name: string, source: string): string {
  const files = filesBelow(source);
  const rows = files.map((file) => [digestOf(file, readFileSync(join(source, file))), file] as const);
  const addTo = (top: string) => {
    const path = join(top, name);
    mkdirSync(path, { recursive: true });
    new CachedTable(join(path, FOLDER_TABLE)).append(rows);
    for (const file of files) {
      mkdirSync(dirname(join(path, file)), { recursive: true });
      writeWhole(join(path, file), readFileSync(join(source, file)));
    }
    return path;
  };
  return orNothing(() => addTo(cacheFolder())) ?? addTo(spareFolder());
}

/** Copies the files of a cached folder that has been opened into another folder. */
export function copyCachedFolder(path: string, target: string): void {
  for (const file of filesIn(path)) {
    mkdirSync(dirname(join(target, file)), { recursive: true });
    copyFileSync(join(path, file), join(target, file));
  }
}

/** The files below a folder, relative to it, without its table, its label, and those that are still being written. */
function filesIn(top: string, way = ''): string[] {
  return (orNothing(() => readdirSync(join(top, way), { withFileTypes: true })) ?? []).flatMap((entry) => {
    const file = join(way, entry.name);
    if (entry.isDirectory()) return filesIn(top, file);
    return file === FOLDER_TABLE || file === TOOLCHAIN_LABEL || file.endsWith('.tmp') ? [] : file;
  });
}

/** Empty for anything but a readable file. */
function bytesAt(path: string): Buffer {
  return orNothing(() => (statSync(path).isFile() ? readFileSync(path) : undefined)) ?? Buffer.alloc(0);
}

/** The latest answer to a question, which holds while its inputs stay the same. It takes one entry, however often they change. */
export class LastAnswer {
  readonly #path: string;

  /** @param folder the command's cache. A worker's environment may name another one. */
  constructor(folder: string, kind: string, question: unknown) {
    this.#path = join(folder, `${kind}-${digestOf(JSON.stringify(question))}`);
  }

  /** @param inputs made by {@link digestOf}. */
  find(inputs: string): Buffer | undefined {
    const content = findCached(this.#path)?.content;
    return content?.toString('latin1', 0, inputs.length) === inputs ? content.subarray(inputs.length) : undefined;
  }

  keep(inputs: string, answer: string | Uint8Array): void {
    writeCached(this.#path, Buffer.concat([Buffer.from(inputs), Buffer.from(answer)]));
  }
}
