import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createSync } from 'tar';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith } from '../../cli/labs.ts';

const PARTS = { '2A': { points: 2, tests: { TestInitialElection2A: 2 } } };
const CONFIG = JSON.stringify({ version: 1, packages: 'packages', parts: PARTS });
const GRADE = ['grade', 'class', '--parts', '2A', '--out', 'run', '--allow-weaker-sandbox'];

/** A course with a student for each range of the package `word`. Their code is correct with the major version of that range. */
function courseWith(ranges) {
  const cwd = folderWith({ 'grading.config.json': CONFIG, 'packages/package.json': '{}' });
  for (const [id, range] of Object.entries(ranges)) {
    const folder = join(cwd, 'class', id);
    cpSync(packagePath('reference', 'labs', 'raft'), join(folder, 'raft'), { recursive: true });
    const check = `import major from '${range ? 'word' : 'unlisted'}'; if (major !== ${range?.slice(1)}) throw new Error('another version');`;
    writeFileSync(join(folder, 'raft.ts'), check + readFileSync(packagePath('reference', 'labs', 'raft.ts'), 'utf8'));
    writeFileSync(join(folder, 'package.json'), JSON.stringify({ dependencies: { word: range, unused: '1' } }));
  }
  return cwd;
}

/** Adds a version of `word` to the course's lock file, without installing it. */
function offer(cwd, alias, major) {
  const manifest = { name: 'word', version: `${major}.0.0`, scripts: { postinstall: `touch ${join(cwd, 'ran')}` } };
  const source = folderWith({
    'package/package.json': JSON.stringify(manifest),
    'package/index.js': `module.exports = ${major};`,
  });
  createSync({ file: join(cwd, 'packages', `${alias}.tgz`), cwd: source, gzip: true }, ['package']);
  execFileSync('npm', ['install', '--package-lock-only', '--offline', '--silent', `${alias}@file:${alias}.tgz`], {
    cwd: join(cwd, 'packages'),
  });
}

function marksIn(cwd, run = 'run') {
  const { submissions } = JSON.parse(readFileSync(join(cwd, run, 'grades.json'), 'utf8'));
  return submissions.map(({ id, status, score }) => `${id} ${status === 'graded' ? score : status}`);
}

test('a declared package that the course lacks means a review, until the course offers it', async () => {
  const cwd = courseWith({ ann: '^1', bob: '^2', cleo: undefined });
  offer(cwd, 'word', 1);
  const first = await labs(GRADE, { cwd });
  expect(first.stdout + first.stderr).toContain('the code needs word@^2 from npm, which the course does not offer');
  expect([first.exitCode, ...marksIn(cwd)]).toEqual([4, 'ann 2', 'bob incomplete', 'cleo 0']);

  const autograde = (id) => labs(['ci', '2A', '--find-code', '--submission', `class/${id}`], { cwd });
  expect([(await autograde('ann')).exitCode, (await autograde('bob')).exitCode]).toEqual([0, 4]);

  offer(cwd, 'word2', 2);
  expect([(await labs(GRADE, { cwd })).exitCode, ...marksIn(cwd)]).toEqual([0, 'ann 2', 'bob 2', 'cleo 0']);
  expect(existsSync(join(cwd, 'ran'))).toBe(false);

  rmSync(join(cwd, 'packages'), { recursive: true });
  const verified = await labs(['verify', 'run', '--student', 'bob', '--allow-weaker-sandbox'], { cwd });
  expect(verified.exitCode, verified.stdout + verified.stderr).toBe(0);
});

test('a course without a list of packages gives a review, and the student’s own check stays red', async () => {
  const cwd = courseWith({ ann: '^1' });
  writeFileSync(join(cwd, 'grading.config.json'), JSON.stringify({ version: 1, parts: PARTS }));
  await labs(GRADE, { cwd });
  expect(marksIn(cwd)).toEqual(['ann incomplete']);
  expect((await labs(['ci', '2A', '--submission', 'class/ann'], { cwd })).exitCode).toBe(1);
});

test('a lock file that is missing or outdated stops the command', async () => {
  const cwd = courseWith({ ann: '^1' });
  expect((await labs(GRADE, { cwd })).stderr).toContain('names packages, which has no readable package-lock.json');
  offer(cwd, 'word', 1);
  writeFileSync(join(cwd, 'packages', 'package.json'), '{ "dependencies": { "zod": "4" } }');
  expect(await labs(GRADE, { cwd })).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('does not have the dependencies'),
  });
});
