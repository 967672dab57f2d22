import type { Toolchain } from '../../../build/toolchain.ts';
import { unsupportedGo } from '../../versions.ts';
import { GoLibrary, PatchMismatch } from '../go-library.ts';
import { locks } from '../patches.ts';
import { declareCallNumbers, hostPatches } from './host-patches.ts';
import { plainPatches } from './plain-patches.ts';
import { sharedPatches } from './shared-patches.ts';
import { simulationPatches } from './simulation-patches.ts';

const made = new Map<string, Record<string, string>>();

/**
 * Absolute path → text of the files of Go's library that a native build reads instead of the installed ones.
 *
 * @throws LabsError with the code `unknown-go` when a patch does not match.
 */
export function nativeLibrary(toolchain: Toolchain, isRace: boolean): Record<string, string> {
  const key = JSON.stringify([toolchain.root, toolchain.hasOnlyRealClock, isRace]);
  const edited = made.get(key) ?? applyPatches(toolchain, isRace);
  made.set(key, edited);
  return edited;
}

function applyPatches(toolchain: Toolchain, isRace: boolean): Record<string, string> {
  const library = new GoLibrary(toolchain);
  try {
    hostPatches(library, toolchain.hasOnlyRealClock === true);
    if (toolchain.hasOnlyRealClock) plainPatches(library);
    else {
      locks(library);
      simulationPatches(library);
      sharedPatches(library, isRace);
    }
    declareCallNumbers(library);
  } catch (error) {
    if (!(error instanceof PatchMismatch)) throw error;
    throw unsupportedGo(toolchain, `${error.message}, which the native machine needs`);
  }
  return library.edited;
}
