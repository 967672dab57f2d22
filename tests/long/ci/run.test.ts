import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  appendFileSync,
  chmodSync,
  cpSync,
  existsSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Caps } from '../../../.ci/caps.ts';
import { COSTS, parseCosts } from '../../../.ci/costs.ts';
import { PROGRESS } from '../../../.ci/progress.mjs';
import { packagePath } from '../../../src/base/package-path.ts';
import { folderWith } from '../../cli/labs.ts';

/** A tiny repository with our scripts for CI. A file in `signals` makes one of its tests fail, wait, skip or need more than Node. */
function project() {
  const signals = folderWith({});
  chmodSync(signals, 0o755);
  const testOf = (name) => `import { execFileSync } from 'node:child_process';
    import { existsSync } from 'node:fs';
    const has = (signal) => existsSync(${JSON.stringify(signals)} + '/${name}-' + signal);
    test.skipIf(has('skips'))('${name}', async () => {
      await expect.poll(() => has('waits'), { timeout: 600_000 }).toBe(false);
      if (has('needs-go')) execFileSync('go', ['version']);
      if (has('needs-root')) expect(process.getuid()).toBe(0);
      expect(has('fails')).toBe(false);
    }, 600_000);`;
  const vitest = `node "${packagePath('node_modules', 'vitest', 'vitest.mjs')}" run --globals`;
  const scripts = { build: 'true', check: 'true', test: `${vitest} quick`, 'test:long': vitest };
  const cwd = folderWith({
    'package.json': JSON.stringify({ version: '1.0.0', type: 'module', scripts }),
    'package-lock.json': JSON.stringify({ lockfileVersion: 3, packages: { '': {} } }),
    '.gitignore': PROGRESS,
    'README.md': 'npm ci && node first.js   # try it\nnpm ci && npm test   # test it\n',
    'first.js': '',
    'tests/platforms/wine': '#!/bin/sh\n',
    'tests/quick.test.ts': testOf('quick'),
    'tests/long/cli/a.test.ts': testOf('a'),
    'tests/long/cli/b.test.ts': testOf('b'),
    'tests/long/release/c.test.ts': testOf('c'),
  });
  chmodSync(join(cwd, 'tests/platforms/wine'), 0o755);
  cpSync(packagePath('.ci'), join(cwd, '.ci'), { recursive: true });
  symlinkSync(packagePath('src'), join(cwd, 'src'));
  for (const name of ['install', 'compile-go-libraries']) writeFileSync(join(cwd, '.ci', name), '#!/bin/sh\n');
  writeFileSync(join(cwd, '.ci', 'gate.txt'), 'tests/long/cli/a.test.ts\n');
  rmSync(join(cwd, PROGRESS), { force: true });

  const git = (...args) =>
    execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.org', ...args], { cwd });
  function commitEdit(path) {
    appendFileSync(join(cwd, path), '\n');
    git('add', '.');
    git('commit', '--message', 'Edit');
  }
  function run(...args) {
    const { status, stdout, stderr } = spawnSync('.ci/run', args, { cwd, encoding: 'utf8' });
    const files = (stdout.match(/(?<=^(ok|FAIL) +tests\/long\/\w+\/)\w+/gm) ?? []).sort();
    return { status, stdout, stderr, files, lastLine: stdout.trimEnd().split('\n').at(-1) };
  }
  function toggle(signal) {
    const path = join(signals, signal);
    if (existsSync(path)) rmSync(path);
    else writeFileSync(path, '');
  }
  git('init', '--quiet');
  commitEdit('source.ts');
  return { cwd, run, toggle, commitEdit };
}

test('the gate runs only the files on its list, and stops after a failed quick test', () => {
  const { run, toggle } = project();
  expect(run()).toMatchObject({ status: 0, files: ['a'], lastLine: 'Tests: 2 passed, 0 failed, 0 skipped' });
  toggle('quick-fails');
  expect(run()).toMatchObject({ status: 1, files: [], lastLine: 'Tests: 0 passed, 1 failed, 0 skipped' });
});

test.for(['needs-go', 'needs-root'])('the gate fails if a quick test %s, but not if a long one does', (signal) => {
  const { run, toggle } = project();
  toggle(`a-${signal}`);
  expect(run()).toMatchObject({ status: 0, files: ['a'] });
  toggle(`quick-${signal}`);
  expect(run()).toMatchObject({ status: 1, lastLine: 'Tests: 0 passed, 1 failed, 0 skipped' });
});

test('the gate runs the README’s other command too, with the changes that are not committed', () => {
  const { cwd, run } = project();
  rmSync(join(cwd, 'first.js'));
  expect(run()).toMatchObject({ status: 1, stdout: expect.stringContaining('FAILED npm ci && node first.js') });
});

test('a long run tests the last commit, and starts no file after its time', () => {
  const { cwd, run } = project();
  writeFileSync(join(cwd, 'tests/long/cli/a.test.ts'), 'an edit in progress');
  const stdout = expect.stringContaining('2 of 2 jobs are left');
  expect(run('--all', 'tests/long', '--minutes', '0.00001')).toMatchObject({ files: [], stdout });
  expect(run('--all', 'tests/long')).toMatchObject({ status: 0, files: ['a', 'b'] });
});

test('a long run that is killed goes on without repeating a file that passed', async () => {
  const { cwd, run, toggle } = project();
  toggle('b-waits');
  const child = spawn('.ci/run', ['--all', 'tests/long'], { cwd, stdio: 'ignore' });
  await expect.poll(() => readFileSync(join(cwd, PROGRESS), 'utf8')).toMatch(/a\.test\.ts\t.*\tpassed/);
  child.kill('SIGKILL');
  await once(child, 'exit');
  toggle('b-waits');
  expect(run('--all', 'tests/long')).toMatchObject({ status: 0, files: ['b'] });
  expect(run('--all', 'tests/long')).toMatchObject({ status: 0, files: [] });
});

test('a release repeats only the files that failed, and all of them after a fix', () => {
  const { run, toggle, commitEdit } = project();
  toggle('b-skips');
  expect(run('--release')).toMatchObject({ status: 1, files: ['a', 'b', 'c'] });
  toggle('b-skips');
  expect(run('--release')).toMatchObject({ status: 0, files: ['b'], lastLine: 'Tests: 1 passed, 0 failed, 0 skipped' });
  commitEdit('source.ts');
  expect(run('--release')).toMatchObject({ status: 0, files: ['a', 'b', 'c'] });
});

test('a pass of --all counts for a release of the same commit', () => {
  const { run } = project();
  expect(run('--all', 'tests/long')).toMatchObject({ status: 0, files: ['a', 'b'] });
  expect(run('--release', 'tests/long')).toMatchObject({ status: 0, files: ['c'] });
});

test('the shards of a long run have each file once, and store what it has cost', () => {
  const { cwd, run } = project();
  const shards = ['1/2', '2/2'].map((shard) => run('--release', '--shard', shard, 'tests/long'));
  expect(shards.map(({ files }) => files)).toEqual([['a', 'c'], ['b']]);
  expect(shards[1].stdout).toMatch(/The slowest jobs.*\n(.*\n)*? +\d+ s +tests\/long\/cli\/b\.test\.ts\n/);
  const costs = parseCosts(readFileSync(join(cwd, COSTS), 'utf8'));
  expect([...costs.values()].map(({ cpuS }) => cpuS > 0)).toEqual([true, true, true]);
});

test.for([
  ['memory', 'globalThis.kept = Buffer.alloc(200e6, 1)'],
  [
    'temporary files',
    "fs.writeFileSync('large', crypto.getRandomValues(Buffer.alloc(6e4)).toString('hex').repeat(40))",
  ],
])('a job is killed if its child has too much of %s', async ([what, fill]) => {
  const cwd = folderWith({});
  const job = spawn('sh', ['-c', '"$@"; exit', 'sh', process.execPath, '-e', `${fill}; setInterval(Object, 1e6)`], {
    cwd,
  });
  using caps = new Caps(job.pid, cwd, { memoryMb: 150, diskMb: 2 });
  await once(job, 'close');
  expect(caps.excess).toContain(`MB of ${what};`);
});

test.each([
  ['--shard 1/2', 'needs --all'],
  ['--all --shard 3/2', "but got '3/2'"],
  ['--minutes 5', 'needs --all'],
  ['--all --minutes soon', "but got 'soon'"],
  ['--all tests/long/none', "no committed tests in 'tests/long/none'"],
  ['--quick', "'--quick'"],
])('.ci/run %s is refused', (line, reason) => {
  expect(project().run(...line.split(' '))).toMatchObject({ status: 2, stderr: expect.stringContaining(reason) });
});
