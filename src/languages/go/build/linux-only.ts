import { readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { isOutside } from '../../../base/paths.ts';
import { readSource } from '../../../runner/submission/glomers/find-programs.ts';
import type { ListedPackage } from './go-test/go-list.ts';

/** Lines that report no error of their own. */
const CONTEXT = /^(?:# |go: downloading |package \S+$|\s+imports \S+$|$)|: too many errors$/;
const EXCLUDED = /\bbuild constraints exclude all Go files in (.+)$/;
const UNDEFINED = /^(.+\.go):\d+(?::\d+)?(?:\[.*\])?: undefined: (?:(\w+)\.)?(\w+)$/;
const NAMED_IMPORT = /(\w+|\.)[ \t]+"([^"\n]+)"/g;

/**
 * The names and packages about which a failed build for WebAssembly complains, if each of its errors is about one that Linux has.
 * This compiles nothing. To compile the code for Linux, Go would first have to compile its library, which can take minutes.
 *
 * @param root the folder of the student's own packages, whose files for Linux are compiled anyway.
 * @param onLinux the packages that the code imports on Linux, directly or not.
 */
export function linuxOnly(output: string, root: string, onLinux: readonly ListedPackage[]): string[] | undefined {
  const foreign = onLinux.filter(({ Dir = root, GoFiles }) => GoFiles && (isOutside(root, Dir) || isVendored(Dir)));
  const lackOf = (error: string): string | undefined => {
    const [, folder] = EXCLUDED.exec(error) ?? [];
    if (folder !== undefined) return foreign.find(({ Dir }) => Dir === resolve(root, folder))?.ImportPath;
    const [, file, qualifier, name] = UNDEFINED.exec(error) ?? [];
    if (file === undefined || name === undefined) return undefined;
    const source = readSource(resolve(root, file));
    const renamed = [...source.matchAll(NAMED_IMPORT)].flatMap(([, as, path]) =>
      as === (qualifier ?? '.') ? path : [],
    );
    const isMeant = ({ Name, Dir, ImportPath }: ListedPackage) =>
      renamed.includes(ImportPath) ||
      (qualifier === undefined ? Dir === dirname(resolve(root, file)) : Name === qualifier);
    const owner = foreign.find((each) => isMeant(each) && declares(each, name));
    return owner && `${owner.ImportPath}.${name}`;
  };
  const errors = output.split('\n').filter((line) => !CONTEXT.test(line));
  const lacks = errors.flatMap((error) => lackOf(error) ?? []);
  return lacks.length > 0 && lacks.length === errors.length ? [...new Set(lacks)] : undefined;
}

function isVendored(folder: string): boolean {
  return /[\\/]vendor[\\/]/.test(folder);
}

/** Finds a declaration at the top level, or a constant or variable in a group. */
function declares({ Dir = '', GoFiles = [] }: ListedPackage, name: string): boolean {
  const declaration = new RegExp(`^(?:(?:func|type|var|const) ${name}\\b|\\t${name} +=)`, 'm');
  return GoFiles.some((file) => declaration.test(readFileSync(join(Dir, file), 'latin1')));
}
