import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith } from '../../cli/labs.ts';

test('labs demo plants a bug in a program that passes, and the explanation names the planted line', async () => {
  const cwd = folderWith({});
  const original = ['--course', 'maelstrom', '--submission', packagePath('templates', 'demo')];
  expect((await labs(['test', 'maelstrom/lin-kv', ...original], { cwd })).exitCode).toBe(0);
  const { exitCode, stdout, stderr } = await labs(['demo'], { cwd });
  expect(exitCode, stderr).toBe(0);
  expect(stdout).toMatch(/the test maelstrom\/lin-kv, .*\n(.*\n)*.*are not linearizable/);
  expect(stdout).toMatch(/✓ .* write .*\n(.*\n)*✗ .* answers read .*\n(.*\n)* {2}\d+ │ +if .*request\.type === 'read'/);
  const [, guessed] = /The code:\n {2}(lin-kv\.ts:\d+)/.exec(stdout);
  expect(stdout.trimEnd().split('\n').at(-1)).toBe(
    `planted at ${guessed}: if (self === primary || request.type === 'read')`,
  );
  expect(stdout).not.toContain('unknown');
  expect(readFileSync(join(cwd, 'labs-demo.html'), 'utf8')).toContain('are not linearizable');
});

test('labs demo plants a bug in the reference, finds it, explains it, and writes the page', async () => {
  const cwd = folderWith({});
  const { exitCode, stdout, stderr } = await labs(['demo', 'R01'], { cwd });
  expect(exitCode, stderr).toBe(0);
  expect(stdout).toContain('- return server.votedFor === null || server.votedFor === candidateId;');
  expect(stdout).toMatch(/the test 3A\/two-candidates, .*\n(.*\n)* {2}raft\/request-vote\.ts:\d+, in grantVote/);
  expect(readFileSync(join(cwd, 'labs-demo.html'), 'utf8')).toContain(
    '<h1>server 2 voted for two candidates in term 2',
  );
});

test('the README’s first command says that it tests the bundled solution', async () => {
  const { exitCode, stdout } = await labs(['test', '2B/basic-agree', '--seeds', '1']);
  expect([exitCode, stdout.split('\n')[0]]).toEqual([
    0,
    'Testing the bundled solution in reference/labs (TypeScript), for 6.824 (2022)',
  ]);
});

test('--go is refused together with a planted bug', async () => {
  const { exitCode, stderr } = await labs(['demo', 'R01', '--go'], { cwd: folderWith({}) });
  expect(exitCode).toBe(2);
  expect(stderr).toContain("--go has only the default bug, but got 'R01'");
});

test('a bug that nobody has planted is refused', async () => {
  const { exitCode, stderr } = await labs(['demo', 'R1'], { cwd: folderWith({}) });
  expect(exitCode).toBe(2);
  expect(stderr).toContain("there is no planted bug 'R1'");
});
