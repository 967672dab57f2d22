import { createHash } from 'node:crypto';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { writeWhole } from '../../base/write-whole.ts';
import type { Jail } from '../../jail/jail.ts';
import { OWN, writableFolder } from '../cache.ts';
import { markUsed, pruneCache } from '../prune-cache.ts';
import { type BuildRequest, buildSubmission } from './build.ts';
import { buildInJail } from './build-in-jail.ts';
import { type BuiltBundle, bundlerFingerprint } from './bundle.ts';

/** A bundle on disk, where worker processes read it. */
export interface CachedBundle {
  codePath: string;
  mapPath: string;
  /** Every file that went into it, absolute. */
  inputs: string[];
}

interface Manifest {
  /** Absolute path → SHA-256 of its content; empty: there is no such file. */
  inputs: Record<string, string>;
  /** SHA-256 of all of it: the bundle's file name. */
  content: string;
}

/**
 * The bundle of a submission's module: from the cache while none of its files has changed, else built anew.
 *
 * @param jail where it is built; undefined: in this process.
 * @throws LabsError as {@link buildSubmission} does.
 */
export async function cachedBundle(request: BuildRequest, jail: Jail | undefined): Promise<CachedBundle> {
  const folder = writableFolder();
  const key = sha256(JSON.stringify([bundlerFingerprint(request.entry), request, jail !== undefined]));
  const manifestPath = join(folder, `${key}.json`);
  const manifest = readManifest(folder, manifestPath);
  if (manifest !== undefined && isUnchanged(manifest)) {
    const bundle = describe(folder, manifest);
    markUsed(manifestPath, bundle.codePath, bundle.mapPath);
    return bundle;
  }

  const startedAtMs = Date.now();
  const built = jail === undefined ? await buildSubmission(request) : await buildInJail(request, jail);
  const fresh = store(folder, built);
  // A file that was saved during the build has a hash in the manifest that may not be that of the bundled text.
  const isSavedSince = (path: string) =>
    fresh.inputs[path] !== '' && (statSync(path, { throwIfNoEntry: false })?.ctimeMs ?? 0) > startedAtMs + 1;
  if (!built.inputs.some(isSavedSince)) writeWhole(manifestPath, JSON.stringify(fresh), OWN);
  pruneCache(folder, Date.now());
  return describe(folder, fresh);
}

function store(folder: string, built: BuiltBundle): Manifest {
  const content = sha256(built.code + built.map);
  writeWhole(join(folder, `${content}.js`), built.code, OWN);
  writeWhole(join(folder, `${content}.js.map`), built.map, OWN);
  return { inputs: Object.fromEntries(built.inputs.map((input) => [input, fileHash(input) ?? ''])), content };
}

function describe(folder: string, manifest: Manifest): CachedBundle {
  const codePath = join(folder, `${manifest.content}.js`);
  return {
    codePath,
    mapPath: `${codePath}.map`,
    inputs: Object.keys(manifest.inputs).filter((input) => manifest.inputs[input] !== ''),
  };
}

function readManifest(folder: string, path: string): Manifest | undefined {
  try {
    const manifest = JSON.parse(readFileSync(path, 'utf8')) as Manifest;
    const codePath = join(folder, `${manifest.content}.js`);
    return existsSync(codePath) && readable(`${codePath}.map`) ? manifest : undefined;
  } catch {
    return undefined;
  }
}

function isUnchanged(manifest: Manifest): boolean {
  return Object.entries(manifest.inputs).every(([path, hash]) => (fileHash(path) ?? '') === hash);
}

function fileHash(path: string): string | undefined {
  try {
    // What has become a pipe since would never end.
    return statSync(path).isFile() ? sha256(readFileSync(path)) : undefined;
  } catch {
    return undefined;
  }
}

function readable(path: string): boolean {
  try {
    readFileSync(path);
    return true;
  } catch {
    return false;
  }
}

function sha256(data: string | Buffer): string {
  return createHash('sha256').update(data).digest('hex');
}
