import { execFileSync } from 'node:child_process';
import { mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { GitStore } from '../../../../src/class/intake/git-store.ts';
import { readUpload } from '../../../../src/class/intake/read-upload.ts';
import type { Commit } from '../../../../src/class/record/journal-record.ts';
import { SIGNS } from '../../../../src/submission/find-submission.ts';
import { folderWith } from '../../../cli/labs.ts';
import { commit, git } from '../../../clones.ts';
import { writeFiles } from '../../../hand-ins.ts';

const [FIRST, SECOND] = ['2026-10-01T12:00:00Z', '2026-10-04T12:00:00Z'];
const CODE = 'export function makeRaft() {}\n';

async function commitOf(path: string): Promise<Commit | undefined> {
  return (await readUpload({ path, signs: SIGNS }, join(folderWith({}), 'scratch'))).commit;
}

/** Each case changes a clone with two commits, and may return another path to read. */
test.each<[string, (clone: string) => unknown, string]>([
  ['a branch', () => {}, 'second dated'],
  ['a detached HEAD', (clone) => git(clone, ['checkout', 'HEAD~']), 'first dated'],
  ['a branch with a slash', (clone) => git(clone, ['checkout', '-b', 'a/b', 'HEAD~']), 'first dated'],
  ['packed refs and objects', (clone) => git(clone, ['gc']), 'second dated'],
  [
    'a branch that has moved since it was packed',
    (clone) => [git(clone, ['gc']), git(clone, ['reset', '--hard', 'HEAD~'])],
    'first dated',
  ],
  ['a changed file', (clone) => void writeFiles(clone, { 'raft.ts': `${CODE}// 3\n` }), 'second dated changed'],
  ['a new source file', (clone) => void writeFiles(clone, { 'log.ts': 'export {};' }), 'second dated changed'],
  ['a file of another commit', (clone) => git(clone, ['checkout', 'HEAD~', '--', '.']), 'second dated changed'],
  [
    'the line ends of Windows',
    (clone) => void writeFiles(clone, { 'raft.ts': `${CODE}// 2\n`.replaceAll('\n', '\r\n') }),
    'second dated',
  ],
  [
    'output beside the code',
    (clone) => void writeFiles(clone, { 'result.json': '{}', 'out/a.js': '1' }),
    'second dated',
  ],
  ['a branch without a commit', (clone) => git(clone, ['checkout', '--orphan', 'new']), 'unreadable'],
  [
    'a HEAD that leads outside',
    (clone) => void writeFiles(clone, { '.git/HEAD': 'ref: refs/../ORIG_HEAD' }),
    'unreadable',
  ],
  [
    'a HEAD that leads to itself',
    (clone) => void writeFiles(clone, { '.git/refs/heads/main': 'ref: refs/heads/main' }),
    'unreadable',
  ],
  ['lost objects', (clone) => rmSync(join(clone, '.git/objects'), { recursive: true }), 'second'],
  ['no .git', (clone) => rmSync(join(clone, '.git'), { recursive: true }), 'none'],
  ['a folder around the clone', (clone) => ({ path: join(clone, '..') }), 'second dated'],
  ...['zip', 'tar.gz'].map((format): [string, (clone: string) => unknown, string] => [
    `the ${format} of git archive`,
    (clone) => {
      git(clone, ['archive', '--prefix=code/', '-o', `../a.${format}`, 'HEAD~']);
      return { path: join(clone, `../a.${format}`) };
    },
    'first dated',
  ]),
  [
    'an archive of the clone',
    (clone) => {
      git(clone, ['pack-refs', '--all']);
      execFileSync('tar', ['-cf', 'a.tar', 'clone'], { cwd: join(clone, '..') });
      return { path: join(clone, '../a.tar') };
    },
    'second',
  ],
  [
    'an unpacked archive of GitHub',
    (clone) => {
      const path = join(clone, `../org-lab-ann-${git(clone, ['rev-parse', 'HEAD'])}`);
      rmSync(join(clone, '.git'), { recursive: true });
      renameSync(clone, path);
      return { path };
    },
    'second',
  ],
])('the commit is read with %s', async (_, change, expected) => {
  const clone = join(folderWith({}), 'clone');
  const first = commit(clone, { 'raft.ts': CODE }, FIRST);
  const second = commit(clone, { 'raft.ts': `${CODE}// 2\n` }, SECOND);
  const { path = clone } = Object(change(clone)) as { path?: string };
  const [which = '', ...facts] = expected.split(' ');
  expect(await commitOf(path)).toEqual(
    which === 'none'
      ? undefined
      : {
          hash: { first, second }[which] ?? '',
          ...(facts.includes('dated') && { timeMs: Date.parse(which === 'first' ? FIRST : SECOND) }),
          ...(facts.includes('changed') && { isChanged: true }),
        },
  );
});

test.each([
  ['sha1', 'true'],
  ['sha256', 'false'],
])('each packed object is what Git says, with %s and deltas by offset: %s', (format, byOffset) => {
  const clone = join(folderWith({}), 'clone');
  mkdirSync(clone);
  git(clone, ['init', `--object-format=${format}`]);
  const lines = Array.from({ length: 2_000 }, (_, i) => `line ${i * i}`);
  for (let i = 1; i <= 4; i++) commit(clone, { 'a.txt': lines.with(400 * i, 'changed').join('\n') });
  git(clone, ['-c', `repack.useDeltaBaseOffset=${byOffset}`, 'repack', '-adf']);
  const blobs = [0, 1, 2, 3].map((back) => git(clone, ['rev-parse', `HEAD~${back}:a.txt`]));
  const store = new GitStore(join(clone, '.git'));
  for (const hash of [git(clone, ['rev-parse', 'HEAD']), ...blobs])
    expect(store.object(hash).toString().trim()).toBe(git(clone, ['cat-file', '-p', hash]));
});
