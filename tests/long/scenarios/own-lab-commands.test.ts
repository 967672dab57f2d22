import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { runTests } from '../../../src/api/run-tests.ts';
import { filesBelow } from '../../../src/base/files-below.ts';
import { hasChromium, launchChromium } from '../../chromium.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith, reportedRuns, startLabs } from '../../cli/labs.ts';
import { runAutograder } from '../../gradescope-container.ts';
import { writeFiles } from '../../hand-ins.ts';
import { HAS_SANDBOX } from '../../hostile/grade-hostile.ts';
import { commit, judged } from '../../pull-requests/repository.ts';
import { hasRedis, startRedis } from '../../redis.ts';
import { LAB_TS, labConfig, PUBLIC_FILES, SECRET, STAFF_FILES, STUB, tally } from '../../tiny-lab.ts';
import { openUi } from '../../ui/start-ui.ts';

const FORGETFUL = tally('');
const MARKS = { right: 9, forgetful: 2, nested: 9, idle: 0 };

test('a student reads the instructions, finds a bug, and writes a test of her own', async () => {
  const cwd = folderWith({ ...PUBLIC_FILES, 'tally.ts': STUB });
  const run = (line) => labs(line.split(' '), { cwd });
  expect((await run('help crashes')).stdout).toContain('Add up what you are given.');
  expect((await run('list')).stdout).toMatch(
    /tally\/adding, 2 points[\s\S]*restart +3 .*\n.*the total survives a crash\n/,
  );
  expect((await run('test')).stdout).toMatch(/^Lab tally is not begun: start in tally\.ts[\s\S]*labs help tally/m);
  expect((await run('ci --host vm')).stdout).toMatch(/^Lab tally is not begun: start in tally\.ts/m);

  writeFiles(cwd, { 'tally.ts': FORGETFUL });
  const tested = await run('test');
  expect(tested).toMatchObject({
    exitCode: 1,
    stdout: expect.stringMatching(/lab\/lab\.ts:25[\s\S]*the total survives a crash/),
  });
  expect(tested.stdout).not.toMatch(/stricter|scenarios/);
  const [{ failure, isScenario }] = reportedRuns(await run('test crashes --reporter json'));
  expect([isScenario, failure.rule]).toEqual([undefined, 'tally.durable']);
  expect((await run(failure.replay.replace('labs ', ''))).exitCode).toBe(1);
  expect((await run('explain crashes/restart')).stdout).toContain('the total survives a crash');
  expect((await run('shrink crashes/restart --runs 5 --output small.json')).exitCode).toBe(1);
  expect(reportedRuns(await run('replay small.json --reporter json'))).toMatchObject([{ status: 'failed' }]);
  expect((await run('fuzz crashes --events 200 --jobs 1')).stdout).toContain('crashes/restart');

  writeFiles(cwd, {
    'tally.ts': tally(),
    'mine.scenario.ts': `import { lab } from './lab/lab.ts';
      lab.test('adding/debt', async ({ nodes }) => void (await nodes.server[0].add(-1)));`,
  });
  const { parts } = await runTests('all', { cwd, jobs: 1 });
  expect(parts.flatMap(({ tests }) => tests)).toMatchObject([
    { id: 'adding/two-numbers', status: 'passed' },
    { id: 'adding/debt', isScenario: true, failure: { rule: 'tally.never-negative' } },
    { id: 'crashes/restart', status: 'passed' },
  ]);
});

test('a waived invariant only warns, and a test that cannot go on says why it still fails', async () => {
  const cwd = folderWith({
    ...PUBLIC_FILES,
    'grading.config.json': labConfig({ waive: ['tally.never-negative', 'tally.durable'] }),
    'tally.ts': FORGETFUL.replace('() => total', '() => -1'),
  });
  expect(reportedRuns(await labs(['test', '--reporter', 'json'], { cwd }))).toMatchObject([
    { status: 'passed', findings: [{ rule: 'tally.never-negative' }] },
    { status: 'failed', failure: { actual: expect.stringContaining('has waived this rule') } },
  ]);
});

test.skipIf(!hasChromium('the page of a lecturer’s lab'))(
  'labs ui shows a failure, and follows the lab',
  async ({ onTestFinished }) => {
    const cwd = folderWith({ ...PUBLIC_FILES, 'code/tally.ts': FORGETFUL });
    const browser = await launchChromium();
    onTestFinished(() => browser.close());
    const ui = await openUi(browser, startLabs(['ui', '--submission', 'code', '--no-open'], { cwd }));
    try {
      await ui.page.getByRole('button', { name: 'crashes/restart: failed' }).waitFor();
      await ui.page.getByText('the total survives a crash').waitFor();
      await ui.page.keyboard.press('n');
      await ui.page
        .locator('iframe.drawn')
        .contentFrame()
        .getByText('lab/lab.ts:25')
        .first()
        .waitFor({ state: 'attached' });
      writeFiles(cwd, { 'lab/lab.ts': LAB_TS.replace('add(1), 6', 'add(1), 1') });
      await ui.page.getByRole('button', { name: 'crashes/restart: passed' }).waitFor();
    } finally {
      await ui.close();
    }
  },
);

describe.skipIf(!HAS_SANDBOX)('a class', () => {
  const cwd = folderWith({
    ...STAFF_FILES,
    'class/right/tally.ts': tally(),
    'class/forgetful/tally.ts': FORGETFUL,
    'class/nested/upload/code/tally.ts': tally(),
    'class/nested/README.md': '',
    'class/idle/tally.ts': STUB,
  });
  const read = (...path) => readFileSync(join(cwd, ...path), 'utf8');

  async function marks(out, args, from = cwd) {
    const { exitCode, stderr } = await labs([...args, '--out', join(cwd, out), '--jobs', '1'], { cwd: from });
    expect([0, 4], stderr).toContain(exitCode);
    return Object.fromEntries(JSON.parse(read(out, 'grades.json')).submissions.map(({ id, score }) => [id, score]));
  }

  test('is graded, and the pages cite the lab’s rules but show no hidden test', async () => {
    expect(await marks('local', ['grade', 'class'])).toEqual(MARKS);
    const page = read('local', 'report', 'submissions', 'forgetful.html');
    for (const words of ['this hidden test failed', 'tally.durable: the total survives a crash'])
      expect(page).toContain(words);
    expect(read('local', 'report', 'index.html')).toContain('tally.durable');
    expect(read('local', 'report', 'submissions', 'idle.html')).toContain('still the stub');
    expect(filesBelow(join(cwd, 'local')).filter((path) => read('local', path).includes(SECRET))).toEqual([
      'journal.jsonl',
      'run.json',
    ]);
  });

  test('gets replay lines that fit a student’s copy of the lab', async () => {
    const [line] = /(?<=labs )replay crashes\/restart[^<]*/.exec(
      read('local', 'report', 'submissions', 'forgetful.html'),
    );
    const workspace = folderWith({ ...PUBLIC_FILES, 'tally.ts': FORGETFUL });
    const words = line.replaceAll(/&#39;|'/g, '').split(' ');
    expect(await labs(words, { cwd: workspace })).toMatchObject({ exitCode: 1, stderr: '' });
  });

  test.skipIf(!hasRedis())('gets the same marks through Redis', async ({ onTestFinished }) => {
    const { redis, queue } = await startRedis(cwd);
    const worker = startLabs(['worker', ...queue, '--jobs', '1'], { cwd: folderWith({}) });
    onTestFinished(() => {
      for (const child of [worker, redis]) child.kill('SIGKILL');
    });
    expect(await marks('queued', ['grade', 'class', ...queue])).toEqual(MARKS);
  });

  test('gets the same marks from an autograder, which has no solution', async () => {
    await labs(['export', 'classroom50', '--out', 'exported'], { cwd });
    expect(filesBelow(join(cwd, 'exported', 'scenarios'))).toEqual(['.solved', 'lab.ts', 'stubs/tally.ts']);
    await labs(['export', 'gradescope', '--out', 'autograder.zip'], { cwd });
    for (const student of ['forgetful', 'nested']) {
      const { results, log } = await runAutograder(join(cwd, 'autograder.zip'), join(cwd, 'class', student));
      expect(
        results.tests.reduce((sum, each) => sum + each.score, 0),
        log,
      ).toBe(MARKS[student]);
      expect(JSON.stringify(results) + log).not.toContain(SECRET);
    }
  });

  test('is verified and regraded without the lab’s folder', async () => {
    const elsewhere = folderWith({});
    const verified = await labs(['verify', join(cwd, 'local'), '--student', 'forgetful'], { cwd: elsewhere });
    expect(verified).toMatchObject({ exitCode: 0, stdout: expect.stringContaining('rule tally.durable') });
    expect(await marks('again', ['regrade', join(cwd, 'local')], elsewhere)).toEqual(MARKS);
  });

  test('is recounted with new points and the old tests, and loses no point to a mistake in the lab', async () => {
    const broken = LAB_TS.replace('points: 2', 'points: 12').replace('await server.add(5);', 'server.ad(5);');
    writeFiles(cwd, { 'lab/lab.ts': broken });
    expect(await marks('recounted', ['regrade', 'local', '--recount'])).toMatchObject({ right: 19, forgetful: 12 });
    expect(await labs(['grade', 'class', '--out', 'tried'], { cwd })).toMatchObject({
      exitCode: 2,
      stderr: expect.stringContaining('lab/lab.ts:22'),
    });
    rmSync(join(cwd, 'lab', 'solution'), { recursive: true });
    expect(await marks('broken', ['regrade', 'local'])).toMatchObject({ right: null, forgetful: null });
  });
});

test.skipIf(!HAS_SANDBOX)(
  'labs ci requires the lab’s tests, and a pull request has to pass those of its base',
  async () => {
    const cwd = commit(folderWith({ ...PUBLIC_FILES, 'tally.ts': tally() }));
    writeFiles(cwd, { 'tally.ts': FORGETFUL });
    expect((await labs(['ci', '--reports', folderWith({}), '--jobs', '1'], { cwd })).exitCode).toBe(1);
    const { exitCode, ages, weakened } = await judged(cwd, {
      'lab/lab.ts': LAB_TS.replace('assert.equal(await server.add(1), 6);', ''),
      'grading.config.json': labConfig({ ci: { parts: ['adding'] } }),
    });
    expect([exitCode, ages]).toEqual([1, { 'crashes/restart': 'new' }]);
    expect(weakened).toContain('lab/lab.ts: this file of the tests is edited');
  },
);
