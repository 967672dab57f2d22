import type { Toolchain } from '../../build/toolchain.ts';
import { isTested, unsupportedGo } from '../versions.ts';
import { GoLibrary, PatchMismatch } from './go-library.ts';
import { PATCHES, type Patch } from './patches.ts';

const made = new Map<string, Record<string, string>>();

/**
 * Absolute path → text of the files of Go's standard library that a build reads instead of the installed ones. They are
 * made from the installed files; nothing of them is kept here.
 *
 * An untested Go gets only the patches that the program needs. A tested one also gets the others that match, so that all
 * labs share one compiled library.
 *
 * @throws LabsError when a patch that the program needs does not match.
 */
export function patchedLibrary(toolchain: Toolchain, usesFiles: boolean): Record<string, string> {
  const key = JSON.stringify([toolchain.root, usesFiles]);
  const patches = PATCHES.filter((patch) => isTested(toolchain.version) || isNeeded(patch, usesFiles));
  const edited = made.get(key) ?? withPatches(toolchain, {}, patches, usesFiles);
  made.set(key, edited);
  return edited;
}

/** The edited files with further patches. @throws LabsError when one that is needed does not match. */
export function withPatches(
  toolchain: Toolchain,
  before: Record<string, string>,
  patches: readonly Patch[],
  usesFiles = false,
): Record<string, string> {
  return patches.reduce((edited, patch) => {
    const library = new GoLibrary(toolchain, edited);
    try {
      patch.apply(library);
      return library.edited;
    } catch (error) {
      if (!(error instanceof PatchMismatch)) throw error;
      if (!isNeeded(patch, usesFiles)) return edited;
      throw unsupportedGo(toolchain, `${error.message}, which the patch '${patch.name}' needs`);
    }
  }, before);
}

function isNeeded({ neededBy }: Patch, usesFiles: boolean): boolean {
  return neededBy === 'all' || (neededBy === 'files' && usesFiles);
}
