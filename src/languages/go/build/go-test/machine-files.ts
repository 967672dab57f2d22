import { readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { PLACEHOLDER } from '../../../../runner/submission/empty-folders.ts';

/** A module as the simulated machine shows it. */
export interface ShownModule {
  /** Its real folder. */
  root: string;
  /** The name of that folder at the machine's top. */
  name: string;
  /** Show only the files that {@link isData} accepts, and follow no link out of the module? */
  isOnlyData: boolean;
  /** True if other submissions use the same files, so that no test may run in this folder. */
  isShared?: boolean | undefined;
  /** The dot files that are data, relative to the root. */
  dotFiles?: readonly string[] | undefined;
  /** The student's files, which the native machine shows beside the data. Absolute. */
  sources?: readonly string[] | undefined;
}

/** Go's resolver finds `localhost` here. */
const SYSTEM_FILES = new Map<string, Uint8Array | string[]>([
  ['/etc', ['hosts']],
  ['/etc/hosts', new TextEncoder().encode('127.0.0.1 localhost\n')],
]);

/** Sources with their backups, compiled tests, and the settings of the grading. */
const NO_DATA = /\.go($|[.~#])|\.test(\.exe)?$|^grading\.config\.json$/i;

/** Tells whether graded code may see a file or folder, whose path is relative to the module. All of `testdata` is data. */
export function isData(path: string, { dotFiles = [] }: Pick<ShownModule, 'dotFiles'>): boolean {
  const names = path.split(sep);
  if (names.at(-1) === PLACEHOLDER) return false;
  const end = names.indexOf('testdata');
  const mayHaveDots = dotFiles.some((file) => `${file}${sep}`.startsWith(path + sep));
  return !(end < 0 ? names : names.slice(0, end)).some(
    (name) => NO_DATA.test(name) || (name.startsWith('.') && !mayHaveDots),
  );
}

/** The content of a file with which the machine begins, or the names in a folder. */
export function readMachineFile(module: ShownModule, path: string): Uint8Array | string[] | undefined {
  if (path === '/') return [module.name, 'etc'];
  const real = realPathOf(module, path);
  return (real === undefined ? undefined : read(module, real)) ?? SYSTEM_FILES.get(path);
}

/** Undefined for a path of the machine outside the module. */
export function realPathOf({ root, name }: ShownModule, path: string): string | undefined {
  const real = join(root, path.slice(name.length + 1));
  return `${path}/`.startsWith(`/${name}/`) && `${real}${sep}`.startsWith(root + sep) ? real : undefined;
}

function read(module: ShownModule, path: string): Uint8Array | string[] | undefined {
  const isShown = (each: string) => !module.isOnlyData || isData(relative(module.root, each), module);
  try {
    if (!isShown(path) || !isShown(realpathSync.native(path))) return undefined;
    const stats = statSync(path);
    if (stats.isDirectory()) return readdirSync(path).filter((name) => isShown(join(path, name)));
    return stats.isFile() ? new Uint8Array(readFileSync(path)) : undefined;
  } catch {
    return undefined;
  }
}
