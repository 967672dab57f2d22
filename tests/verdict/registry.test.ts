import { expect, test } from 'vitest';
import { packagePath } from '../../src/base/package-path.ts';
import { RULINGS } from '../../src/runner/verdict/registry.ts';

test('the names of the rulings are distinct, and stay as reports and run folders have them', async () => {
  const names = Object.values(RULINGS).flatMap((list) => list.map(({ name }) => name));
  expect(new Set(names).size).toBe(names.length);
  await expect(`${names.sort().join('\n')}\n`).toMatchFileSnapshot(
    packagePath('tests', 'fixtures', 'ruling-names.txt'),
  );
});
