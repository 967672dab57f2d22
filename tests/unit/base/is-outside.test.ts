import { expect, test } from 'vitest';
import { isOutside } from '../../../src/base/paths.ts';

test.for([
  ['class/alice', false],
  ['class/alice/raft', false],
  ['class/alice/..old/raft', false],
  ['class', true],
  ['class/alice2', true],
  ['class/alice/../bob', true],
])('%s is outside of class/alice: %s', ([path, expected]) => {
  expect(isOutside('class/alice', path)).toBe(expected);
});
