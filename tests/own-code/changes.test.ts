import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { applyChange, asValue, noVariables } from '../../src/failures/own-code/variable.ts';
import { changesBetween } from '../../src/harness/nodes/variables/changes.ts';
import { codeNote, readCodeNote } from '../../src/harness/nodes/variables/code-note.ts';
import type { Compound, Value } from '../../src/harness/nodes/variables/value.ts';
import { GoVariables } from '../../src/languages/go/wasm/variables/go-variables.ts';

const NOTHING: Compound = { kind: 'struct', keys: [], items: [] };

const { value } = fc.letrec<{ value: Value }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom('0', '1', 'nil'),
    fc.array(tie('value'), { maxLength: 12 }).map((items): Value => ({ kind: 'list', keys: [], items })),
    fc
      .uniqueArray(fc.tuple(fc.constantFrom('1', '2', '3', '4'), tie('value')), { selector: ([key]) => key })
      .map((pairs): Value => ({ kind: 'map', keys: pairs.map(([key]) => key), items: pairs.map(([, item]) => item) })),
  ),
}));

test('the changes between readings lead to the last reading', async () => {
  const after = (readings: readonly Value[]) => {
    const root = noVariables();
    let before = NOTHING;
    for (const item of readings) {
      const next: Compound = { kind: 'struct', keys: ['x'], items: [item] };
      for (const change of changesBetween(before, next, () => undefined)) applyChange(root, change, 1);
      before = next;
    }
    return asValue(root);
  };
  await fc.assert(
    fc.property(fc.array(value, { minLength: 2, maxLength: 4 }), (readings) => {
      expect(after(readings)).toEqual(after(readings.slice(-1)));
    }),
  );
});

test('a malformed note of a node counts as none', () => {
  const read = (more: object) => readCodeNote(codeNote({ ran: '4', firsts: '', changes: [], ...more }));
  const deep = Array.from({ length: 100 }).reduce((inner) => ({ kind: 'list', keys: [], items: [inner] }), '1');
  expect(read({})).toMatchObject({ ran: '4' });
  const changes = [
    [[[], '1', 0]],
    [[['.x'], 7, 0]],
    [[['.x'], deep, 0]],
    [[['.x'], { kind: 'map', keys: [], items: ['1'] }, 0]],
  ];
  const notes = [{ ran: 4 }, { sites: [{ frame: 1 }] }, ...changes.map((list) => ({ changes: list }))];
  expect(notes.map(read)).toEqual(notes.map(() => undefined));
});

test('memory full of made-up types and pointers is read to an end', async () => {
  const WORDS = 1_024;
  // Addresses inside the memory, kinds of types in their place, small numbers, and anything.
  const word = fc.oneof(
    { weight: 6, arbitrary: fc.nat(WORDS / 2 - 16).map((at) => 8 * at) },
    { weight: 3, arbitrary: fc.integer({ min: 17, max: 25 }).map((kind) => kind << 24) },
    fc.nat(3),
    fc.nat(2 ** 32 - 1),
  );
  let roots = 0;
  await fc.assert(
    fc.property(fc.array(word, { minLength: WORDS, maxLength: WORDS }), (list) => {
      const words = Uint32Array.from(list);
      // The table of roots is full, and its own type, at 2,048, puts the names of types at 0.
      Object.assign(words, { 0: 2_048, 4: 64, 523: 2_048, 524: 2_048 });
      const variables = new GoVariables(
        { words, bytes: Buffer.from(words.buffer), view: new DataView(words.buffer) },
        0,
      );
      roots += variables.read().items.length;
      variables.pathOf(512);
    }),
  );
  expect(roots).toBeGreaterThan(0);
});
