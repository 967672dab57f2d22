import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import type { LabTest } from '../../../src/testkit/lab-test/lab-test.ts';
import { raftBundle, runRaft } from './raft-run.ts';

/** The first code block of the documentation, and the file to which it is added. */
function example(): { path: string; code: string } {
  const page = readFileSync(packagePath('docs/internals/add-a-lab-test.md'), 'utf8');
  const [, path, code] = /`(src\/labs\/\S+)`:\n\n```ts\n(.*?)```/s.exec(page) ?? [];
  return { path: path as string, code: code as string };
}

test('the lab test that docs/internals/add-a-lab-test.md shows runs, and the reference passes it', async () => {
  const { path, code } = example();
  const file = join(mkdtempSync(join(tmpdir(), 'recipe-')), 'example.ts');
  const folder = dirname(packagePath(path));
  writeFileSync(
    file,
    (readFileSync(packagePath(path), 'utf8') + code).replaceAll(
      /from '(\..*)'/g,
      (_, relative: string) => `from '${join(folder, relative)}'`,
    ),
  );
  const labTest: LabTest = (await import(file)).tests.all.at(-1);
  expect(labTest.name).toBe('raft/log/minority-commits-nothing');
  const run = await runRaft(await raftBundle(), labTest, 1);
  expect(run).toMatchObject({ status: 'passed', failure: null });
});
