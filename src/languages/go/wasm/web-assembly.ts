import { mapSections, Reader, SECTION } from './wasm-format.ts';

/** A compiled file. One that is split (`src/languages/go/release/split`) has two modules. */
export interface WasmModule {
  readonly main: Compiled;
  readonly library?: Compiled;
}

interface Compiled {
  readonly isWasmModule: unique symbol;
}

interface WasmImports {
  [module: string]: Record<string, unknown>;
}

/** The part of the WebAssembly API that runs a Go program: TypeScript has types for it among those of browsers only. */
interface WasmApi {
  Module: {
    new (bytes: Uint8Array): Compiled;
    imports(module: Compiled): { module: string; name: string }[];
  };
  Instance: new (module: Compiled, imports: WasmImports) => { exports: Record<string, unknown> };
}

const { Module, Instance } = (globalThis as unknown as { WebAssembly: WasmApi }).WebAssembly;

export const PAGE_BYTES = 65_536;

/** The name of the custom section in which a split module carries its library, and under which it imports from that. */
export const LIBRARY = 'labs.library';

/** A library with V8's optimised code takes about 20 MB. A student works on one lab, and runs the one below it. */
const LIBRARIES_MAX = 3;

/** The libraries that were used last, the latest one first. They outlive edits. */
let libraries: { bytes: Buffer; module: Compiled }[] = [];

export function compileModule(file: Uint8Array): WasmModule {
  let library: Compiled | undefined;
  const main = mapSections(file, (id, content) => {
    const reader = new Reader(content, 0);
    if (id !== SECTION.custom || reader.text() !== LIBRARY) return content;
    library = compileLibrary(content.subarray(reader.at));
    return undefined;
  });
  return { main: new Module(main), ...(library && { library }) };
}

function compileLibrary(bytes: Uint8Array): Compiled {
  const library = libraries.find((each) => each.bytes.equals(bytes)) ?? {
    bytes: Buffer.from(bytes),
    module: new Module(bytes),
  };
  libraries = [library, ...libraries.filter((each) => each !== library)].slice(0, LIBRARIES_MAX);
  return library.module;
}

/**
 * Returns the exports of a new instance.
 *
 * @param importOf the function that a module imports under this name.
 */
export function instantiate(
  { main, library }: WasmModule,
  importOf: (name: string) => (...args: number[]) => unknown,
): unknown {
  const exportsOf = (module: Compiled, imports: WasmImports) => {
    for (const { module: from, name } of Module.imports(module)) {
      if (from === LIBRARY) continue;
      imports[from] ??= {};
      imports[from][name] = importOf(name);
    }
    return new Instance(module, imports).exports;
  };
  if (library === undefined) return exportsOf(main, {});
  const exports = exportsOf(library, {});
  // The instance puts its functions into the library's table, which keeps it alive.
  exportsOf(main, { [LIBRARY]: exports });
  return exports;
}
