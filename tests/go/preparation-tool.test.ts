import { readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { describe, expect, test } from 'vitest';
import { known } from '../../src/base/assert.ts';
import { findHandOut } from '../../src/submission/go/hand-out.ts';
import { makeOverlay } from '../../src/submission/go/overlay.ts';
import { preparationTool } from '../../src/submission/go/preparation-tool.ts';
import { findToolchain } from '../../src/submission/go/toolchain.ts';
import { folderWith } from '../cli/labs.ts';
import { hasGo } from './has-go.ts';

const importing = (name: string, path: string) => `package ${name}\n\nimport _ "${path}"\n`;

function moduleWith(files: Record<string, string>): string {
  const unused = { 'old/old.go': 'package old\n', 'timers/timers.go': 'package timers\n' };
  return folderWith({ 'go.mod': 'module 6.824\n', ...unused, ...files });
}

/** The student's files that are prepared for Raft's lab → what the compiler reads. */
async function preparedIn(folder: string): Promise<Record<string, Buffer>> {
  const [handOut, toolchain] = [known(findHandOut(folder), 'hand-out'), findToolchain()];
  const request = { handOut, toolchain, entry: 'raft', module: '6.824', extras: [], workFolder: folderWith({}) };
  const { replace } = makeOverlay({ ...request, preparationTool: await preparationTool(toolchain, false) });
  const own = Object.entries(replace).filter(
    ([path]) => path.startsWith(handOut.root) && !/labs_[\w-]+\.go$/.test(path),
  );
  return Object.fromEntries(own.map(([path, copy]) => [relative(handOut.root, path), readFileSync(copy)]));
}

describe.skipIf(!hasGo())('the preparation tool', () => {
  test('prepares the packages that a lab imports, and no others', async () => {
    const folder = moduleWith({
      'raft/raft.go': importing('raft', '6.824/lög'),
      'lög/log.go': importing('log', '../timers'),
    });
    expect(Object.keys(await preparedIn(folder)).sort()).toEqual(['lög/log.go', 'raft/raft.go', 'timers/timers.go']);
  });

  test.each([
    ['a package of the course', '6.824/porcupine'],
    ['another module', 'example.com/ids'],
  ])('prepares every package if %s could import it', async (_, path) => {
    const files = {
      'raft/raft.go': importing('raft', path),
      'porcupine/more.go': importing('porcupine', '6.824/timers'),
    };
    expect(Object.keys(await preparedIn(moduleWith(files))).sort()).toEqual([
      'old/old.go',
      'raft/raft.go',
      'timers/timers.go',
    ]);
  });

  test('keeps the bytes of a file that is not UTF-8', async () => {
    const folder = moduleWith({ 'raft/raft.go': '' });
    const bytes = Buffer.from('package raft\n\n// \xd1\xa1\xbe\xd9\n', 'latin1');
    writeFileSync(join(folder, 'raft', 'raft.go'), bytes);
    expect((await preparedIn(folder))['raft/raft.go']).toEqual(bytes);
  });

  test('reads code that is nested a thousand times, and blames the code for much more', async () => {
    const nested = (depth: number) =>
      moduleWith({ 'raft/raft.go': `package raft\n\nvar x = ${'('.repeat(depth)}1${')'.repeat(depth)}\n` });
    expect(String((await preparedIn(nested(1_000)))['raft/raft.go'])).toContain('labsnode');
    await expect(preparedIn(nested(90_000))).rejects.toMatchObject({ code: 'build-limit' });
  });
});
