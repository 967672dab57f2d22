import { encoded, mapSections, Reader, SECTION } from './wasm-format.ts';

const KIND_GLOBAL = 3;
const DATA_PAGE_BYTES = 4_096;

/** Bytes of a module's memory, from some address on. */
export interface MemoryPiece {
  at: number;
  bytes: Uint8Array;
}

/**
 * Takes a module apart, so that its state can be written into an instance. Go's linker makes tens of thousands of pieces
 * of the data: to have them copied one by one whenever a node boots takes longer than all the rest of a boot.
 *
 * @returns the module without its data, and with its global variables exported as `global0`, `global1`, …; and that data.
 */
export function openModule(file: Uint8Array): { code: Uint8Array; data: MemoryPiece[] } {
  let data: MemoryPiece[] = [];
  let globals = 0;
  const code = mapSections(file, (id, content) => {
    if (id === SECTION.global) globals = new Reader(content, 0).number();
    if (id === SECTION.export) return exportGlobals(content, globals);
    if (id !== SECTION.data) return content;
    data = readData(content);
    return undefined;
  });
  return { code, data };
}

/** Gathers the pieces in pages. Each piece: flags, an expression that is a constant address, a length, bytes. */
function readData(section: Uint8Array): MemoryPiece[] {
  const reader = new Reader(section, 0);
  const pages = new Map<number, MemoryPiece>();
  for (let count = reader.number(); count > 0; count--) {
    reader.at += 2;
    let address = reader.number();
    reader.at++;
    const end = Math.min(reader.number() + reader.at, section.length);
    while (reader.at < end) {
      const offset = address % DATA_PAGE_BYTES;
      const page = pages.get(address - offset) ?? { at: address - offset, bytes: new Uint8Array(DATA_PAGE_BYTES) };
      pages.set(page.at, page);
      const length = Math.min(end - reader.at, DATA_PAGE_BYTES - offset);
      reader.copyTo(page.bytes, offset, length);
      address += length;
    }
  }
  return [...pages.values()];
}

function exportGlobals(section: Uint8Array, globals: number): Uint8Array {
  const reader = new Reader(section, 0);
  const count = reader.number();
  const added = Array.from({ length: globals }, (_, index) => {
    const name = Buffer.from(`global${index}`);
    return Buffer.concat([encoded(name.length), name, Buffer.of(KIND_GLOBAL), encoded(index)]);
  });
  return Buffer.concat([encoded(count + globals), section.subarray(reader.at), ...added]);
}
