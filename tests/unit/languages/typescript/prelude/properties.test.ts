import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { bootNode, inBoth } from './node-realm.ts';

const SEED = 6824;
function check<Args>(title: string, property: fc.Property<Args>): void {
  test(`${title} (seed ${SEED})`, async () => {
    await fc.assert(property, { seed: SEED, numRuns: 200 });
  });
}

const agrees = (expression: string) => {
  const { node, simulated } = inBoth(expression);
  expect(simulated).toBe(node);
};
const literal = (value: unknown) => JSON.stringify(value);
const anyText = fc.string({ unit: 'binary' });
const bytes = fc.uint8Array({ maxLength: 40 }).map((array) => [...array]);
// Bytes that mostly, but not always, form the beginnings and ends of characters.
const nearlyText = fc.array(
  fc.constantFrom(0x41, 0x80, 0xbf, 0xc2, 0xe0, 0xa0, 0xed, 0x9f, 0xef, 0xbb, 0xf0, 0x90, 0xf4, 0x8f),
);

check(
  'any text is encoded as in Node',
  fc.property(anyText, (text) => agrees(`new TextEncoder().encode(${literal(text)})`)) as never,
);

check(
  'any bytes are decoded as in Node',
  fc.property(fc.oneof(bytes, nearlyText), fc.boolean(), (data, ignoreBOM) =>
    agrees(`new TextDecoder('utf-8', { ignoreBOM: ${ignoreBOM} }).decode(new Uint8Array(${literal(data)}))`),
  ) as never,
);

// Node 26 loses a U+FEFF behind a character that was split between two chunks, so it decodes the bytes at once.
check(
  'a stream of bytes is decoded as Node decodes the whole',
  fc.property(fc.string({ unit: fc.constantFrom('a', '\n', 'é', '€', '😀', '\uFEFF') }), fc.nat(9), (text, at) => {
    const data = [...Buffer.from(text)];
    const [first, rest] = [data.slice(0, at), data.slice(at)].map((part) => `new Uint8Array(${literal(part)})`);
    const { simulated } = inBoth(
      `((decoder) => decoder.decode(${first}, { stream: true }) + decoder.decode(${rest}))(new TextDecoder())`,
    );
    expect(simulated).toBe(inBoth(`new TextDecoder().decode(new Uint8Array(${literal(data)}))`).node);
  }),
);

check(
  'a fatal decoder accepts what Node accepts',
  fc.property(nearlyText, (data) =>
    agrees(`new TextDecoder('utf-8', { fatal: true }).decode(new Uint8Array(${literal(data)}))`),
  ) as never,
);

check(
  'text survives encoding and decoding',
  fc.property(fc.string({ unit: 'grapheme' }), (text) => {
    const there = bootShared().evaluate(`new TextDecoder().decode(new TextEncoder().encode(${literal(text)}))`);
    expect(there).toBe(text.replace(/^\ufeff/, ''));
  }),
);

check(
  'any bytes are Base64 as in Node',
  fc.property(bytes, (data) => {
    agrees(`btoa(String.fromCharCode(...${literal(data)}))`);
    agrees(`atob(btoa(String.fromCharCode(...${literal(data)})))`);
  }),
);

check(
  'any text is read as Base64 as in Node',
  fc.property(fc.string({ unit: fc.constantFrom('A', 'b', '9', '+', '/', '=', ' ', '\n', '-') }), (text) => {
    agrees(`atob(${literal(text)})`);
  }),
);

check(
  'any value is cloned as in Node',
  fc.property(
    fc.anything({
      withBigInt: true,
      withDate: true,
      withMap: true,
      withSet: true,
      withTypedArray: true,
      withSparseArray: true,
    }),
    (value) => agrees(`structuredClone(${fc.stringify(value)})`),
  ) as never,
);

check(
  'any query is read and written as in Node',
  fc.property(fc.string({ unit: fc.constantFrom('a', '=', '&', '+', '%', '2', '0', ' ', '#', '?') }), (query) =>
    agrees(`[...new URLSearchParams(${literal(query)})].concat(new URLSearchParams(${literal(query)}).toString())`),
  ) as never,
);

check(
  'any web address is read as in Node',
  fc.property(
    fc.webUrl({ withQueryParameters: true, withFragments: true, validSchemes: ['http', 'https', 'ws'] }),
    (url) =>
      agrees(
        `((url) => [url.href, url.host, url.pathname, url.search, url.hash, url.origin])(new URL(${literal(url)}))`,
      ),
  ) as never,
);

let shared: ReturnType<typeof bootNode> | undefined;
function bootShared() {
  shared ??= bootNode();
  return shared;
}
