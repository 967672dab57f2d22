import { expect, test } from 'vitest';
import { copyShorter } from '../../src/languages/go/release/rewrite/function-writer.ts';
import { Writer } from '../../src/languages/go/wasm/wasm-format.ts';

const plain = (hex: string): string => hex.replaceAll(' ', '');

function shorter(hex: string): string {
  const [code, out] = [Buffer.from(plain(hex), 'hex'), new Writer()];
  copyShorter(code, 0, code.length, out);
  return Buffer.from(out.bytes).toString('hex');
}

/** local.get 1; i64.extend_i32_u; i64.const; i64.add; i32.wrap_i64 */
const inStack = (offset: string): string => `2001 ad 42${offset} 7c a7`;

test.each([
  ['a load from the stack', `${inStack('10')} 290300`, '2001 290310'],
  ['a load with an offset of its own', `${inStack('f800')} 290308`, '2001 29038001'],
  ['a store of a sum', `${inStack('08')} 2002 4201 7c 370300`, '2001 2002 4201 7c 370308'],
  ['a store of a loaded value', `${inStack('08')} ${inStack('18')} 290300 370300`, '2001 2001 290318 370308'],
  ['a condition', '2002 50 ad 50 45', '2002 50 45 45'],
  ['a round trip through 64 bits', '2001 ad a7 2400', '2001 2400'],
])('%s gets shorter', (_what, code, expected) => {
  expect(shorter(code)).toBe(plain(expected));
});

test.each([
  ['a negative offset', `${inStack('78')} 290300`],
  ['an address that is stored as a value', `2001 ${inStack('08')} 360200`],
  ['an address that is changed first', `${inStack('08')} 4101 6a 290300`],
  ['an address for a copy', `${inStack('08')} 2001 4110 fc0a0000 2001 290300`],
  ['another pointer than the stack’s', '2002 ad 4208 7c a7 290300'],
  ['a number that looks like instructions', '42 ad50 1a'],
])('%s stays as it is', (_what, code) => {
  expect(shorter(code)).toBe(plain(code));
});
