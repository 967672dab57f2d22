import { READING_CHARS, READING_ITEMS, READING_LEVEL } from '../../../../harness/nodes/variables/reading.ts';
import { showValue, UNREAD, type Value } from '../../../../harness/nodes/variables/value.ts';
import { type GoMemory, GoTypes } from '../../release/layouts/go-types.ts';
import { GoValues } from '../../release/layouts/go-values.ts';
import { consoleLine } from '../console-line.ts';

/** Offsets in a reading (`src/languages/go/guest/prints/readings.go`). */
const AT = { kind: 8, roots: 16, values: 32, count: 40, line: 56, room: 64 } as const;
const ANY_BYTES = 16;
const RESULTS_MAX = 8;

const typesByProgram = new WeakMap<object, GoTypes>();

/** Words the reading at an address as a line of the console. Returns the place of that line in the program's memory. */
export function showProbe(memory: GoMemory & { owner: object }, at: number): [at: number, length: number] {
  const word = (offset: number) => memory.view.getUint32(at + offset, true);
  const types = typesByProgram.get(memory.owner) ?? new GoTypes(memory, word(AT.roots));
  typesByProgram.set(memory.owner, types);
  // Nothing is remembered between readings: a string on a stack changes behind the same pointer.
  const values = new GoValues(memory, types, READING_ITEMS);
  values.begin(new Map());
  const results = Array.from({ length: Math.min(word(AT.count), RESULTS_MAX) }, (_, index) => {
    const [type, address = 0] = types.content(word(AT.values) + index * ANY_BYTES, false) ?? [];
    if (type === undefined) return 'nil';
    return values.isHidden(type) ? UNREAD : values.valueAt(type, address);
  });
  const line = readingLine(word(0), word(AT.kind), results);
  return [word(AT.line), memory.bytes.write(line, word(AT.line), word(AT.room))];
}

/** @param kind the code of a character of `READING`. */
export function readingLine(probe: number, kind: number, results: readonly Value[]): string {
  const texts = results.map((result) => showValue(result, READING_CHARS));
  const text = texts.length > 1 ? `(${texts.join(', ')})` : texts.join();
  return consoleLine(READING_LEVEL, `${probe}${String.fromCharCode(kind)}${text}`);
}
