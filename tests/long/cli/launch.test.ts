import { chmodSync, chownSync, existsSync, readdirSync, statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith, labs } from '../../cli/labs.ts';

test('a usual command settles on its bytecode, and says the same with it, without it, and after damage', async () => {
  const home = folderWith({});
  const cache = join(home, 'labs');
  const run = (words: string[], XDG_CACHE_HOME = home) => labs(words, { env: { XDG_CACHE_HOME } });
  const kept = () => (existsSync(cache) ? readdirSync(cache) : []).filter((name) => name.startsWith('bytecode-'));

  await run(['test', '--no-cache', '--help']);
  expect(kept()).toEqual([]);

  const plain = await run(['list', '2A'], join(folderWith({ file: '' }), 'file'));
  expect(plain.stdout).toContain('2A/initial-election');
  for (let runs = 0; runs < 3; runs++) expect(await run(['list', '2A'])).toEqual(plain);
  expect(kept()).toHaveLength(1);
  const path = join(cache, kept()[0]);
  const { ino, size } = statSync(path);
  // Bytecode that V8 refuses would be written again.
  expect(await run(['list', '2A'])).toEqual(plain);
  expect(statSync(path).ino).toBe(ino);

  truncateSync(path, size - 1_000);
  expect(await run(['list', '2A'])).toEqual(plain);
  expect(statSync(path).ino).not.toBe(ino);
});

async function expectNoBytecode(share: (folder: string) => void): Promise<void> {
  const home = folderWith({ 'labs/other': '' });
  share(join(home, 'labs'));
  expect((await labs(['list', '2A'], { env: { XDG_CACHE_HOME: home } })).stdout).toContain('2A/initial-election');
  expect(readdirSync(join(home, 'labs'))).toEqual(['other']);
}

test('a cache that everybody can write gets no bytecode', () =>
  expectNoBytecode((folder) => chmodSync(folder, 0o1777)));

test.skipIf(process.getuid?.() !== 0)('another user’s cache gets no bytecode', () =>
  expectNoBytecode((folder) => chownSync(folder, 65_534, 65_534)),
);
