import { type Dirent, existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { digestOf, ensureCached, findCached, keepLatest, pinCached, readCachedJson, writeCached } from './cache.ts';
import { stampOfAll } from './folder-tree.ts';
import { privateFolderOf } from './private-folder.ts';

/** What a build has read and found. Paths are absolute. */
export interface BuildPaths {
  /** The files that went into it. */
  inputs: string[];
  /** The other paths that have had a say: folders in which names were looked up, and files that may be absent. */
  tried: string[];
  /** Of a test binary: the names of its tests. */
  tests?: string[];
  /** True if the build has shown that the usual analyzers of `go vet` find nothing. */
  isVetted?: boolean;
}

/** The output of a compiler. */
export interface Built extends BuildPaths {
  code: string | Uint8Array;
  /** The source map of the code, if it has one. */
  map?: string;
}

export interface BuildKey {
  /** The beginning of the names of all builds of one program. */
  family: string;
  extension: '.js' | '.wasm' | '.elf';
  /** Everything that the build depends on, beside files. */
  settings: unknown;
  /** Files that are known beforehand to count. Each state of them has a build of its own, so undoing an edit needs none. */
  sources?: () => readonly string[];
  /** The names that count in a folder; absent: all. */
  names?: RegExp;
  /** The number of builds that the family keeps; absent: as many as the cache holds. */
  kept?: number;
}

/** A build on disk, where worker processes read it. */
export interface CachedBuild {
  codePath: string;
  map: string;
  tests: string[];
  isVetted: boolean;
  /** Every file that went into it, absolute. */
  inputs: readonly string[];
}

interface Manifest extends Omit<CachedBuild, 'codePath' | 'map'> {
  /** Names of entries. */
  code: string;
  map: string | undefined;
  /** Path → its state at the time of the build. */
  states: Record<string, string>;
}

/** A larger file is known by its size and time. */
const READ_BYTES_MAX = 100_000_000;

/**
 * A build from the cache, while every path that the compiler has read or tried is as it was; or else a new one.
 *
 * @param isAnew true to take no earlier build.
 * @throws what `build` throws. A failure is never stored.
 */
export async function cachedBuild(key: BuildKey, isAnew: boolean, build: () => Promise<Built>): Promise<CachedBuild> {
  const { family, extension, settings, names, kept } = key;
  const statesOf = (paths: readonly string[]) => Object.fromEntries(paths.map((path) => [path, stateOf(path, names)]));
  const nameOf = (paths: readonly string[]) =>
    `manifest-${family}-${digestOf(JSON.stringify([settings, statesOf(paths)]))}`;
  const sources = key.sources?.() ?? [];
  const stamp = stampOfAll(sources);
  const name = nameOf(sources);
  const found = isAnew ? undefined : findBuild(name, names);
  if (found !== undefined) return found;

  const startedAtMs = Date.now();
  const { code, map, tried, tests = [], isVetted = false, ...built } = await build();
  const inputs = [...new Set([...sources, ...built.inputs])].filter(existsSync);
  const paths = [...new Set([...built.inputs, ...tried])];
  const manifest: Manifest = {
    code: `${family}-${digestOf(code)}${extension}`,
    map: map && `${family}-${digestOf(map)}${extension}.map`,
    tests,
    isVetted,
    inputs,
    states: statesOf(paths.filter((path) => !sources.includes(path))),
  };
  const own = inputs.map(privateFolderOf).find(Boolean);
  const codePath = ensureCached(join(own ?? '', manifest.code), code);
  const result = { codePath, map: map ?? '', tests, isVetted, inputs };
  if (own !== undefined) return result;
  pinCached(codePath);
  if (manifest.map && map) writeCached(manifest.map, map);
  // The state of a path that has changed during the build may not be the one that the compiler saw.
  const isSteady =
    stampOfAll(key.sources?.() ?? []) === stamp && !paths.some((path) => changedAtMs(path) > startedAtMs + 1);
  if (isSteady) writeCached(name, JSON.stringify(manifest));
  if (kept !== undefined) for (const prefix of [`${family}-`, `manifest-${family}-`]) keepLatest(prefix, kept);
  return result;
}

/** The digest of a build's code, which is the same for every folder and text that compiles to that code. */
export function codeDigest(codePath: string): string {
  return codePath.slice(codePath.lastIndexOf('-') + 1);
}

function findBuild(name: string, names: RegExp | undefined): CachedBuild | undefined {
  const manifest = readCachedJson(name) as Manifest | undefined;
  if (manifest === undefined) return undefined;
  if (Object.entries(manifest.states).some(([path, state]) => stateOf(path, names) !== state)) return undefined;
  const [code, map] = [findCached(manifest.code), manifest.map === undefined ? '' : findCached(manifest.map)?.content];
  if (code === undefined || map === undefined) return undefined;
  pinCached(code.path);
  const { tests, isVetted, inputs } = manifest;
  return { codePath: code.path, map: String(map), tests, isVetted, inputs };
}

/** A digest of where a path leads, and of the content of that file or the names in that folder. Empty if there is nothing. */
export function stateOf(path: string, names?: RegExp): string {
  try {
    const stats = statSync(path, { throwIfNoEntry: false });
    if (stats === undefined) return '';
    const target = realpathSync.native(path);
    if (stats.isDirectory()) {
      const entries = readdirSync(path, { withFileTypes: true }).filter(({ name }) => names?.test(name) ?? true);
      return digestOf(target, ...entries.map((entry) => `${entry.name}/${kindOf(path, entry)}`).sort());
    }
    // Reading a pipe would never end, nor would reading some files of the system, which claim to be empty.
    if (stats.isFile() && stats.size <= READ_BYTES_MAX) return digestOf(target, stats.size ? readFileSync(path) : '');
    return digestOf(target, String(stats.size), String(stats.ctimeMs));
  } catch {
    return '';
  }
}

function kindOf(folder: string, entry: Dirent): string {
  const path = join(folder, entry.name);
  if (entry.isSymbolicLink()) return existsSync(path) ? realpathSync.native(path) : 'nothing';
  return entry.isDirectory() ? 'folder' : 'file';
}

function changedAtMs(path: string): number {
  return existsSync(path) ? (statSync(path, { throwIfNoEntry: false })?.ctimeMs ?? Date.now()) : 0;
}
