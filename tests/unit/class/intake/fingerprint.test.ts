import { execFileSync } from 'node:child_process';
import {
  chmodSync,
  cpSync,
  mkdirSync,
  renameSync,
  rmSync,
  symlinkSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { fingerprintOf } from '../../../../src/class/intake/fingerprint.ts';
import { folderWith } from '../../../cli/labs.ts';
import { writeFiles } from '../../../hand-ins.ts';

const FILES = { 'raft.ts': 'one', '.git/HEAD': 'ref: refs/heads/a', 'node_modules/a/HEAD': 'a' };
const LEAVES_SOCKET = `require('node:net').createServer().listen('socket', () => process.exit())`;
const digestAt = (...tops: string[]) => fingerprintOf(tops)?.digest;

/** Replaces a file's content, and keeps its time of modification. */
function rewrite(path: string, text: string): void {
  writeFileSync(path, text);
  utimesSync(path, 0, 0);
}

function upload(): string {
  const top = folderWith(FILES);
  rewrite(join(top, 'raft.ts'), 'one');
  symlinkSync('raft.ts', join(top, 'link'));
  return top;
}

describe.skipIf(process.platform !== 'linux')('the fingerprint of an upload', () => {
  test.each<[string, (top: string) => unknown]>([
    ['content of the same size and time', (top) => rewrite(join(top, 'raft.ts'), 'two')],
    ['a name', (top) => renameSync(join(top, 'raft.ts'), join(top, 'Raft.ts'))],
    ['an empty file', (top) => writeFiles(top, { 'log.ts': '' })],
    ['an empty folder', (top) => mkdirSync(join(top, 'lab'))],
    ['a permission', (top) => chmodSync(join(top, 'raft.ts'), 0o400)],
    ['the target of a link', (top) => [rmSync(join(top, 'link')), symlinkSync('other.ts', join(top, 'link'))]],
    ['a file in place of a link', (top) => [rmSync(join(top, 'link')), writeFiles(top, { link: 'raft.ts' })]],
    ['the branch of a clone', (top) => writeFiles(top, { '.git/HEAD': 'ref: refs/heads/b' })],
    ['a folder that is not graded', (top) => writeFiles(top, { 'node_modules/a/HEAD': 'b' })],
    ['a socket', (top) => execFileSync(process.execPath, ['-e', LEAVES_SOCKET], { cwd: top })],
    ['a name that is not UTF-8', (top) => writeFileSync(Buffer.from(`${top}/\xff`, 'latin1'), '')],
  ])('notices %s', (_, change) => {
    const top = upload();
    const before = fingerprintOf([top]);
    change(top);
    expect(digestAt(top)).toMatch(/^\w{64}$/);
    expect(digestAt(top)).not.toBe(before?.digest);
  });

  test('is the same for a new download, and for whatever lies behind a link', () => {
    const [top, copy, outside] = [upload(), join(folderWith({}), 'copy'), folderWith({ secret: 'one' })];
    symlinkSync(outside, join(top, 'outside'));
    const before = digestAt(top);
    cpSync(top, copy, { recursive: true, verbatimSymlinks: true });
    chmodSync(copy, 0o700);
    writeFiles(outside, { secret: 'two' });
    expect(before).toBeDefined();
    expect(digestAt(copy)).toBe(before);
  });

  test('is no longer current after a change that has been undone', () => {
    const top = upload();
    const fingerprint = fingerprintOf([top]);
    expect(fingerprint?.isCurrent()).toBe(true);
    writeFileSync(join(top, 'new'), 'one');
    utimesSync(join(top, 'new'), 0, 0);
    renameSync(join(top, 'new'), join(top, 'raft.ts'));
    expect(digestAt(top)).toBe(fingerprint?.digest);
    expect(fingerprint?.isCurrent()).toBe(false);
  });

  test('gives up on an upload that is absent or huge', () => {
    const top = upload();
    expect(digestAt(join(top, 'absent'))).toBeUndefined();
    truncateSync(join(top, 'raft.ts'), 200_000_000);
    expect(digestAt(top)).toBeUndefined();
  });
});
