import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SavedTexts, sizeOf } from '../../../src/testkit/lab-test/observed-run/saved-text.ts';
import { TextTable } from '../../../src/testkit/lab-test/observed-run/text-table.ts';

const SEED = 6824;

function recorded(states) {
  const table = new TextTable();
  return new SavedTexts(states.map((state, event) => ({ ...table.saveOf(0, state), event })));
}

/** A state with the lengths in front of its log and a field behind it, as gob writes one. */
function stateOf(from, to) {
  const log = Array.from({ length: to - from }, (_, place) => `entry ${from + place};`).join('');
  return `${log.length} ${to - from} ${log} last ${to}`;
}

test('a growing log takes little more room than its new entries', () => {
  const states = Array.from({ length: 1_000 }, (_, length) => stateOf(0, length));
  const stored = recorded(states).saves.reduce((sum, { rest }) => sum + rest.length, 0);
  expect(stored).toBeLessThan(states.join('').length / 100);
});

test(`every saved state is read back, in any order (seed ${SEED})`, async () => {
  const state = fc.oneof(
    fc.tuple(fc.nat(2), fc.nat(90)).map(([from, length]) => stateOf(from, from + length)),
    fc.nat(400).map((length) => `${length}${'ab'.repeat(length)}`),
    fc.string(),
  );
  const saves = fc.array(fc.tuple(state, fc.nat()), { maxLength: 400, size: 'max' });
  const property = fc.property(saves, (drawn) => {
    const states = drawn.map(([text]) => text);
    const texts = recorded(states);
    const order = drawn.map(([, number]) => number % states.length);
    expect(order.map((place) => texts.after(place + 1))).toEqual(order.map((place) => states[place]));
    expect(texts.saves.map(sizeOf)).toEqual(states.map(({ length }) => length));
  });
  await fc.assert(property, { seed: SEED, numRuns: 30 });
});

test('a state that is too long is marked as cut, and does not damage the next one', () => {
  const long = stateOf(0, 15_000);
  const texts = recorded([long, `${long}!`]);
  expect(texts.after(1)).toBe(`${long.slice(0, 100_000)}…`);
  expect(texts.after(2)).toBe(`${long}!`);
});
