import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../src/base/package-path.ts';
import { play } from './play.ts';

const FOLDER = join(import.meta.dirname, 'scripts');
const SCRIPTS = readdirSync(FOLDER);

test.each(SCRIPTS)('%s happens as it is written', async (name) => {
  const path = join(FOLDER, name);
  await expect(play(readFileSync(path, 'utf8'))).toMatchFileSnapshot(path);
});

test('the README lists all scripts', () => {
  const page = readFileSync(packagePath('tests/second-raft/README.md'), 'utf8');
  const listed = [...page.matchAll(/\(scripts\/([^)]+)\)/g)].map(([, name]) => name);
  expect(listed.sort()).toEqual(SCRIPTS.sort());
});
