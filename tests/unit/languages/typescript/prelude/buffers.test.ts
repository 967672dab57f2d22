import { setFlagsFromString } from 'node:v8';
import { expect, test } from 'vitest';
import { bootNode } from './node-realm.ts';

// Code that meets many hidden classes is not compiled well: hashes took forty times as long.
test.each(['Uint8Array', 'Uint32Array', 'BigUint64Array', 'ArrayBuffer'])(
  'all objects of %s have one hidden class',
  (name) => {
    const { evaluate } = bootNode();
    setFlagsFromString('--allow-natives-syntax');
    try {
      expect(evaluate(`%HaveSameMap(new ${name}(1), new ${name}(2))`)).toBe(true);
    } finally {
      setFlagsFromString('--no-allow-natives-syntax');
    }
  },
);

test('a class that extends a typed array makes objects of that class', () => {
  const made = bootNode().evaluate(`(() => {
    class Key extends Uint8Array { first() { return this[0]; } }
    const key = new Key([7, 8]);
    return [key instanceof Key, key.first(), key.subarray(1) instanceof Key, Reflect.construct(Uint8Array, [1], Key) instanceof Key].join();
  })()`);
  expect(made).toBe('true,7,true,true');
});
