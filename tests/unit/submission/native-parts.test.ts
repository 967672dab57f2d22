import { expect, test } from 'vitest';
import { filesBelow } from '../../../src/base/files-below.ts';
import { GO_SOURCES } from '../../../src/submission/go/go-sources.ts';
import { isNativePart } from '../../../src/submission/go/program-parts.ts';

test('a native program shares only the draws of holds with the packages of WebAssembly', () => {
  const shared = filesBelow(GO_SOURCES).filter((path) => isNativePart(path) && !path.startsWith('native/'));
  expect(shared).toEqual(['node/hold-draws.go']);
});
