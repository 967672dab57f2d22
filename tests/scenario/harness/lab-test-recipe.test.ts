import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import type { LabTest } from '../../../src/testkit/lab-test/lab-test.ts';
import { raftBundle, runRaft } from './raft-run.ts';

/** The first code block of the documentation, which begins with the path of its file. */
function example(): { path: string; code: string } {
  const [, path, code] =
    /```ts\n\/\/ (\S+)\n(.*?)```/s.exec(readFileSync(packagePath('docs/internals/add-a-lab-test.md'), 'utf8')) ?? [];
  return { path: path as string, code: code as string };
}

test('the lab test that docs/internals/add-a-lab-test.md shows runs, and the reference passes it', async () => {
  const { path, code } = example();
  const file = join(mkdtempSync(join(tmpdir(), 'recipe-')), 'example.ts');
  const folder = dirname(packagePath(path));
  writeFileSync(
    file,
    code.replaceAll(/from '(\..*)'/g, (_, relative: string) => `from '${join(folder, relative)}'`),
  );
  const [labTest] = Object.values((await import(file)) as Record<string, LabTest>) as [LabTest];
  const run = await runRaft(await raftBundle(), labTest, 1);
  expect(run).toMatchObject({ status: 'passed', failure: null });
});
