import { expect, test } from 'vitest';
import { NodeBuffer } from '../../src/sdk/programs/maelstrom/released/buffer.ts';

const TEXT = 'größer?>\n€ 😀\n';
const ENCODINGS = ['utf-8', 'hex', 'base64', 'base64url', 'latin1'] as const;

test.each<[string, (B: typeof Buffer) => unknown]>([
  ['encodes', (B) => ENCODINGS.map((name) => B.from(TEXT).toString(name))],
  ['decodes', (B) => ENCODINGS.map((name) => B.from(Buffer.from(TEXT).toString(name), name))],
  ['joins', (B) => [undefined, 3, 30].map((length) => B.concat([B.alloc(2, 7), B.from(TEXT)], length))],
  [
    'searches',
    (B) => ['\n', 10, '€', 'x'].flatMap((sought) => [0, 12, -2].map((at) => B.from(TEXT).indexOf(sought, at))),
  ],
  ['cuts', (B) => [`${B.from(TEXT).subarray(2, 6)}`, B.isBuffer(B.from(TEXT).slice(1)), B.byteLength(TEXT)]],
  [
    'writes and reads numbers',
    (B) => {
      const id = B.alloc(20);
      const ends = [
        id.writeUIntBE(2 ** 47 + 5, 0, 6),
        id.writeInt16LE(-2, 6),
        id.writeBigUInt64BE(2n ** 63n, 8),
        id.write(TEXT, 16),
      ];
      return [id, ends, id.readUInt32BE(), id.readInt8(7), id.readIntLE(5, 3), `${id.readBigInt64BE(8)}`];
    },
  ],
])('the Buffer of a script %s as that of Node does', (_, use) => {
  expect(JSON.stringify(use(NodeBuffer as unknown as typeof Buffer))).toBe(JSON.stringify(use(Buffer)));
});
