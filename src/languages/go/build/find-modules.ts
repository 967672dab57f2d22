import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { isCommonModule } from './common-modules.ts';
import type { Build } from './compile-request.ts';
import { type GoTarget, staffOf } from './go-target.ts';
import { isIn, requiredByLocalModules, writeModuleFile } from './module-file.ts';

/** True for a module that even a sandbox has. */
export function isAvailable(target: GoTarget, path: string): boolean {
  const isOfStaff = staffOf(target)?.paths.includes(path) === true;
  return isOfStaff || isCommonModule(path) || Object.hasOwn(target.localModules ?? {}, path);
}

/**
 * The flags and settings with which the `go` command finds other modules, without a network.
 *
 * @param outside the packages that the program imports from them.
 * @param local those of these packages that are in the submission's own modules.
 */
export function findModules(
  { target, module, toolchain, workFolder, commonModules, isSandboxed }: Build,
  outside: readonly string[],
  local: readonly string[],
): { flags: string[]; env: Record<string, string>; unoffered?: string | undefined } {
  const staff = staffOf(target);
  const trusted = staff?.hasStudentsGoMod === false ? staff : undefined;
  // `go mod vendor` copies the folders of replace lines, but not those of a workspace. It also leaves out the packages that
  // nothing imports yet, which a student may still use.
  const needed = ['modules.txt', ...(trusted ? outside : local)];
  const ignoresVendor = target.kind === 'go-test' && target.ignoresVendor;
  if (
    !ignoresVendor &&
    outside.length > 0 &&
    needed.every((path) => existsSync(join(target.moduleFolder, 'vendor', path)))
  )
    return { flags: ['-mod=vendor'], env: {} };
  // A sandbox has no other modules, and Go may want to read the go.mod even of those that nothing imports.
  const requires = module.requires.filter(({ path }) => !isSandboxed || isAvailable(target, path));
  const file = writeModuleFile(workFolder, target, { ...module, requires }, outside);
  const flags = ['-mod=mod', '-modcacherw', `-modfile=${file}`];
  if (trusted) return { flags, env: { GOMODCACHE: trusted.cache, GOPROXY: 'off' } };
  // For a module without a version, Go would take whichever another submission has needed.
  const versioned = [...requires.map(({ path }) => path), ...requiredByLocalModules(target)];
  const unversioned = outside.filter((name) => !versioned.some((path) => isIn(path, name)));
  const folders =
    unversioned.length === 0 ? [...(staff ? [join(staff.cache, 'cache', 'download')] : []), commonModules] : [];
  const proxies = [...folders.map((folder) => pathToFileURL(folder).href), toolchain.environment.GOPROXY];
  const unoffered = isSandboxed ? unversioned.find((name) => !local.includes(name)) : undefined;
  return { flags, env: { GOPROXY: proxies.join() }, unoffered };
}
