import stringWidth from 'string-width';
import { expect, test } from 'vitest';
import { textWidth } from '../../../src/base/text-width.ts';

test('every character has the width that string-width gives it', () => {
  const texts = Array.from({ length: 0x3100 }, (_, code) => `a\u001b[1;31m${String.fromCharCode(code)}\u001b[0m1`);
  expect(texts.filter((text) => textWidth(text) !== stringWidth(text))).toEqual([]);
});
