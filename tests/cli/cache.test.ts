import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith, labs } from './labs.ts';

test('labs cache shows the size of the cache, and --clear removes it and nothing beside it', async () => {
  const home = folderWith({
    'labs/a.wasm': 'x'.repeat(1_500_000),
    'labs/go-modules/b': 'x'.repeat(1e6),
    'other/c': '',
  });
  const env = { XDG_CACHE_HOME: home };
  expect((await labs(['cache'], { env })).stdout).toContain(`${join(home, 'labs')}: 3 MB\n`);
  expect((await labs(['cache', '--clear'], { env })).stdout).toContain('removed 3 MB');
  expect([readdirSync(join(home, 'labs')), readdirSync(join(home, 'other'))]).toEqual([[], ['c']]);
});
