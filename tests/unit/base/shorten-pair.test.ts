import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { shortenPair } from '../../../src/base/shorten-pair.ts';
import { differencesOf } from '../../../src/class/grades/differences.ts';
import { shortenBoth } from '../../../src/failures/record/shorten.ts';
import { showChange } from '../../../src/harness/nodes/variables/value.ts';
import { asJson, CALLS, differenceOfLong } from '../../../src/testkit/lab-test/observations/calls.ts';
import { checkProperty } from '../../property.ts';

const text = fc.string({ unit: fc.constantFrom('x', 'y', ' ', '"', '[', ']', '…', '😀'), maxLength: 300, size: 'max' });
/** Two texts that differ in one place, which may be anywhere. One of them has `A` there. */
const pair = fc
  .tuple(text, fc.constantFrom('B', ''), text)
  .map(([before, other, after]) => [`${before}A${after}`, `${before}${other}${after}`] as const);
const chars = fc.integer({ min: 12, max: 100 });

test.each([
  ['"a"', '"b"', '"a" and "b"'],
  [`"${'x 0 y'.repeat(9)}"`, `"${'x 0 y'.repeat(10)}"`, '"…yx 0 y" and "…yx 0 yx 0 y"'],
  [
    `[${'1, '.repeat(20)}2${', 1'.repeat(20)}]`,
    `[${'1, '.repeat(40)}1]`,
    '[…1, 1, 2, 1, 1, 1, 1,…] and […1, 1, 1, 1, 1, 1, 1,…]',
  ],
  ['"15"', `"${'16'.repeat(30)}"`, '"15" and "16161616161616161616…"'],
])('a value keeps its quotes or brackets, and each cut has a mark: %#', (one, other, shown) => {
  expect(shortenPair(one, other, 24).join(' and ')).toBe(shown);
});

checkProperty(
  'two texts fit their room, keep their difference, and lose no half of a character',
  fc.property(pair, chars, ([one, other], mostChars) => {
    const shown = shortenPair(one, other, mostChars);
    expect(shown[0]).toContain('A');
    expect(shown[1].includes('B')).toBe(other.includes('B'));
    expect(shown.map((each) => each.length <= mostChars && each.isWellFormed())).toEqual([true, true]);
    if (one.length <= mostChars) expect(shown).toEqual([one, other]);
  }),
);

checkProperty(
  'no view shows two different values as the same text',
  fc.property(pair, chars, (texts, mostChars) => {
    const [one, other] = texts.map((each) => ({ num: 2, groups: { 1: each }, servers: ['a', 'b', 'c'] }));
    const [oneList, otherList] = texts.map((each) => ({ kind: 'list', keys: [], items: [each, 'x'.repeat(99)] }));
    const [allowed, result] = texts.map((each) => JSON.stringify(each));
    const call = { node: 'clerk 0', method: 'get', args: '[]', atMs: 0, earlier: [], result: asJson(texts[1]) };
    const seen = { ...call, allowed: [asJson(texts[0])], ...differenceOfLong([allowed], result) };
    const views = {
      message: shortenBoth(one, other, mostChars),
      variable: showChange(...texts, mostChars),
      list: showChange(oneList, otherList, mostChars),
      setting: differencesOf(...texts, 'key')[0]
        .replace('key: ', '')
        .split(', now '),
    };
    for (const [view, [before, after]] of Object.entries(views)) expect(before, view).not.toBe(after);
    expect(CALLS['illegal-result'].words(seen).expected).toContain('A');
  }),
);
