/** Edits of Go's library that the patches of the native machine have in common. */

import { goSources, LIBRARY_SOURCES } from '../../../build/go-sources.ts';
import type { GoLibrary, Statements } from '../go-library.ts';

export const GOARCH = process.arch === 'arm64' ? 'arm64' : 'amd64';

/** Adds the files of a folder of `src/languages/go/release/guest/native` to a package. */
export function addFolder(library: GoLibrary, name: string, to: string): void {
  for (const [file, text] of goSources(`native/${name}`, LIBRARY_SOURCES)) library.add(`${to}/labs_${file}`, text);
}

/** Lets a file call our functions in package runtime, as `labs.LabsIsOn()`. */
export function importRuntime(library: GoLibrary, file: string): void {
  const declaration = 'import labs "runtime"';
  if (!library.read(file).includes(declaration))
    library.replace(file, /^package \w+/m, 'package clause', `$&; ${declaration}`);
}

/** Puts statements at the beginning of a function outside package runtime. */
export function hook(library: GoLibrary, file: string, name: string, statements: Statements): void {
  importRuntime(library, file);
  library.prepend(file, name, statements);
}
