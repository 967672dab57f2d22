import { mapSections, Reader, SECTION, Writer } from '../../wasm/wasm-format.ts';
import { FunctionWriter } from './function-writer.ts';
import { readFunction } from './go-function.ts';

const HINTS_NAME = Buffer.from('metadata.code.branch_hint');

/**
 * Makes a module of Go quicker, and changes nothing of what it computes.
 *
 * Go sends every jump through one table. Processors predict such jumps badly, and V8 can keep few values in registers
 * if any piece of code may follow any other. Here the jumps become direct, and the code between them shorter. Hints
 * tell V8 which branches are rare, so that it keeps their code apart: the rest then fits better into the processor's
 * caches.
 *
 * @see WebAssembly's proposal "Branch Hinting"
 */
export function shortenJumps(file: Uint8Array): Buffer {
  // Go imports nothing but functions, and these have the first numbers.
  let imported = 0;
  return mapSections(file, (id, content, addBefore) => {
    const reader = new Reader(content, 0);
    if (id === SECTION.import) imported = reader.number();
    if (id !== SECTION.code) return content;
    const count = reader.number();
    const [code, hints] = [new Writer(2 * content.length), new Writer()];
    hints.sized(() => hints.copy(HINTS_NAME));
    for (const section of [code, hints]) section.number(count);
    for (let i = 0; i < count; i++) {
      hints.number(imported + i);
      code.sized(() => rewrite(reader.take(reader.number()), code, hints));
    }
    addBefore(SECTION.custom, hints.bytes);
    return code.bytes;
  });
}

function rewrite(body: Uint8Array, code: Writer, hints: Writer): void {
  const start = code.at;
  const read = readFunction(body);
  if (read === undefined) code.copy(body);
  const list = read === undefined ? [] : new FunctionWriter(read, code).write();
  hints.number(list.length);
  for (const { at, isLikely } of list) {
    hints.number(at - start);
    // A hint has a length of one byte.
    hints.byte(1);
    hints.byte(Number(isLikely));
  }
}
