import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { posix } from 'node:path';
import { createSync, WriteEntry } from 'tar';
import { matchesGlobs } from '../../base/globs.ts';
import { packagePath } from '../../base/package-path.ts';

/** The date that npm gives to all files of a package, so that equal files make equal archives. */
const PACKED_AT = new Date('1985-10-26T08:15:00Z');

/** A course may set an example lab as it is, or one of the lectures' systems, such as Paxos. */
const SOLVES_OWN_LABS = [
  /^templates\/lab\/[^/]+\/(go\/)?(solution\/|hidden\.ts$|bugs\.json$)/,
  /^reference\/(planted-bugs\/)?systems\//,
];

/**
 * Packs this very `labs` into an archive that npm installs, with the files that `npm pack` takes. npm itself is not called,
 * because it would build, and a class's archive leaves some files out.
 *
 * @param isForClass true to leave out what may solve a lecturer's lab.
 */
export function packTool({ isForClass = false } = {}): Buffer {
  const paths = filesOfPackage('.').filter((path) => !(isForClass && SOLVES_OWN_LABS.some((each) => each.test(path))));
  const manifest = withoutLifecycle(readFileSync(packagePath('package.json'), 'utf8'));
  const contents = paths.map((path) => (path === 'package.json' ? entryOf(path, manifest) : path));
  const options = { cwd: packagePath(), prefix: 'package', gzip: true, portable: true, mtime: PACKED_AT, strict: true };
  return Buffer.concat([...createSync(options, contents)]);
}

/** The text of a `package.json` without the scripts that npm runs by itself, and warns of. Only a clone needs them. */
export function withoutLifecycle(text: string): string {
  const manifest: { scripts: Record<string, string> } = JSON.parse(text);
  const { prepare: _, prepack: __, postpack: ___, ...scripts } = manifest.scripts;
  return `${JSON.stringify({ ...manifest, scripts }, null, 2)}\n`;
}

function entryOf(path: string, text: string): WriteEntry {
  return new WriteEntry({ path, mode: 0o644 }, text);
}

function filesOfPackage(folder: string): string[] {
  const { files, bundleDependencies = [] }: { files: string[]; bundleDependencies?: string[] } = JSON.parse(
    readFileSync(packagePath(folder, 'package.json'), 'utf8'),
  );
  const leftOut = files.flatMap((name) => (name.startsWith('!') ? posix.join(folder, name.slice(1)) : []));
  const own = ['package.json', 'README*', 'LICENSE*', ...files.filter((name) => !name.startsWith('!'))]
    .flatMap((name) => pathsMatching(posix.join(folder, name)))
    .flatMap(filesAt)
    .filter((path) => !matchesGlobs(leftOut, path));
  const bundled = bundleDependencies.flatMap((name) => filesOfPackage(posix.join(folder, 'node_modules', name)));
  return [...new Set([...own, ...bundled])].sort();
}

/** Of npm's patterns, `files` adds paths only with a single `*` in their last part. */
function pathsMatching(pattern: string): string[] {
  const [start = '', end] = posix.basename(pattern).split('*');
  if (end === undefined) return [pattern];
  const folder = posix.dirname(pattern);
  return readdirSync(packagePath(folder))
    .filter((name) => name.startsWith(start) && name.endsWith(end))
    .map((name) => posix.join(folder, name));
}

function filesAt(path: string): string[] {
  if (!existsSync(packagePath(path))) return [];
  if (!statSync(packagePath(path)).isDirectory()) return [path];
  return readdirSync(packagePath(path)).flatMap((name) => filesAt(posix.join(path, name)));
}
