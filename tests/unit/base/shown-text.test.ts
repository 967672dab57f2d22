import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { shownLine, shownText } from '../../../src/base/shown-text.ts';
import { checkProperty } from '../../property.ts';

test('characters that a terminal would obey, or that hide how a text reads, are named', () => {
  expect(shownText('\x1b[2J\x9b31m\x07\u202eabc\u2066\u2028\x7f\ufffe')).toBe(
    '⟨U+001B⟩[2J⟨U+009B⟩31m⟨U+0007⟩⟨U+202E⟩abc⟨U+2066⟩⟨U+2028⟩⟨U+007F⟩⟨U+FFFE⟩',
  );
});

test('ordinary text stays as it is, in every script, with its lines', () => {
  const text = 'server 0: “größer”\n\tκόσμος 世界 🙂 {"a":[1]}';
  expect(shownText(text)).toBe(text);
});

test('a text that nobody reads to its end is cut between two characters, and counted', () => {
  expect(shownText('abcdef', 4)).toBe('abcd … (6 characters, the first 4 shown)');
  expect(shownText('a🙂b', 2)).toBe('a … (4 characters, the first 1 shown)');
  expect(shownText('x'.repeat(4_000))).toHaveLength(4_000);
});

test('one line stays one line', () => {
  expect(shownLine('a\r\n  b\u2028c ')).toBe('a b⟨U+2028⟩c');
});

checkProperty(
  'a text is harmless, and stays as it is the second time',
  fc.property(fc.string({ unit: 'binary', maxLength: 200 }), (text) => {
    const shown = shownText(text, 10_000);
    expect(shown).not.toMatch(/(?![\t\n])\p{Control}|\p{Surrogate}/u);
    expect(shownText(shown, 10_000)).toBe(shown);
  }),
);
