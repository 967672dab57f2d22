import { execFileSync } from 'node:child_process';
import { beforeAll, describe, expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { readGob } from '../../../src/failures/record/read-gob.ts';
import { hasGo } from '../../go/has-go.ts';

describe.skipIf(!hasGo())('what the encoder of Go has written', () => {
  let bytes: string;
  beforeAll(() => {
    bytes = execFileSync('go', ['run', packagePath('tests', 'go', 'gob', 'main.go')], { encoding: 'latin1' });
  });

  test('is read with its zero fields, nested interfaces and all digits', () => {
    expect(readGob(bytes)).toEqual([
      7,
      -1,
      [
        { term: 0, command: null },
        { term: 1, command: 300 },
        { term: 1, command: 'a "quote", 汉字' },
        {
          term: 2,
          command: { 'main.Op': { id: '1923296156397173255', req: { 'main.Put': { key: 'k', version: 0 } } } },
        },
        { term: 2, command: { 'main.Op': { id: -5, req: { 'main.Put': { key: '', version: 7 } } } } },
      ],
      { ratio: -17.5, isSet: true, shards: [1, 0, 2], groups: [[4, ['x']]], data: 'raw', next: null },
    ]);
  });

  test('throws nothing when it is cut off or damaged', () => {
    for (let at = 0; at < bytes.length; at++) {
      expect(readGob(bytes.slice(0, at))?.length ?? 0).toBeLessThan(4);
      for (const byte of '\x00\x7f\xf8\xff')
        expect(() => readGob(bytes.slice(0, at) + byte + bytes.slice(at + 1))).not.toThrow();
    }
  });
});
