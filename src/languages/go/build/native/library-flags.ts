import { nativeLibrary } from '../../release/patches/native/native-library.ts';
import { isTested } from '../../release/versions.ts';
import { libraryOverlay } from '../overlay.ts';
import type { Toolchain } from '../toolchain.ts';
import { nativeFlags } from './native-build.ts';

/**
 * The flags with which our tools and `go vet` use the library of native tests, so that Go compiles no second one. The patches do
 * nothing outside a run. An untested Go keeps its own library here, because the tools must work even if the patches do not.
 *
 * @param work a folder for the patched files.
 */
export function libraryFlags(
  toolchain: Toolchain,
  work: string,
  { isRace = false, tags = [] }: { isRace?: boolean; tags?: readonly string[] } = {},
): string[] {
  const overlay = libraryOverlay(work, isTested(toolchain.version) ? nativeLibrary(toolchain, isRace) : {});
  return ['-trimpath', '-buildvcs=false', '-overlay', overlay, ...nativeFlags({ isRace, files: { tags } })];
}
