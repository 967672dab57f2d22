import { expect, test } from 'vitest';
import { asJsonLine } from '../../../src/base/json-line.ts';

test.each(['\n', '\r', '\u2028', '\u2029', '\\\u2028'])('a text with %j stays on one line', (separator) => {
  const text = `a${separator}b${separator}c`;
  // A dot matches none of these separators.
  expect(asJsonLine(text)).toMatch(/^.+\n$/);
  expect(JSON.parse(asJsonLine(text))).toBe(text);
});
