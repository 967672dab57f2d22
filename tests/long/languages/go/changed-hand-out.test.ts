import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { findLabTree, type LabTree } from '../../../../src/languages/go/build/go-target.ts';
import { loadGo } from '../../../../src/languages/go/build/load-go.ts';
import { hasGo } from '../../../go/has-go.ts';

function newFolder(): string {
  return mkdtempSync(join(tmpdir(), 'labs-go-'));
}

/** Compiles a lab of a hand-out after a change of one of its files. */
async function compiles(root: string, lab: string, file: string, find: string, replace: string): Promise<boolean> {
  const path = join(root, 'src', file);
  const text = readFileSync(path, 'utf8');
  expect(text).toContain(find);
  writeFileSync(path, text.replace(find, replace));
  const { codePath } = await loadGo(findLabTree(join(root, 'src')) as LabTree, lab);
  return codePath !== '';
}

describe.skipIf(!hasGo())('what students change in the hand-out still compiles', () => {
  test.each([
    [
      'a constructor with options',
      'raft',
      'raft/raft.go',
      'applyCh chan ApplyMsg)',
      'applyCh chan ApplyMsg, o ...int)',
    ],
    [
      'a clerk with one more parameter',
      'shardkv',
      'shardkv/client.go',
      '*labrpc.ClientEnd) *Clerk',
      '*labrpc.ClientEnd, me int) *Clerk',
    ],
  ])('%s', async (_name, lab, file, find, replace) => {
    const root = newFolder();
    cpSync(packagePath('reference', 'go'), root, { recursive: true });
    expect(await compiles(root, lab, file, find, replace)).toBe(true);
  });

  test('another number of shards', async () => {
    const root = join(newFolder(), '6.5840');
    execFileSync(process.execPath, [packagePath('scripts', 'go-since-2025.mjs'), root]);
    const file = 'shardkv1/shardcfg/shardcfg.go';
    expect(await compiles(root, 'shardkv1', file, 'NShards  = 12', 'NShards  = 32')).toBe(true);
  });
});

test('a hand-out behind a symbolic link is found at its real path, by which the compiler names files', () => {
  const root = newFolder();
  cpSync(packagePath('reference', 'go', 'src', 'go.mod'), join(root, 'go.mod'));
  cpSync(packagePath('reference', 'go', 'src', 'raft'), join(root, 'raft'), { recursive: true });
  const link = join(newFolder(), 'link');
  symlinkSync(root, link);
  expect(findLabTree(link)?.root).toBe(realpathSync(root));
});
