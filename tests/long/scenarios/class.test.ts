import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { filesBelow } from '../../../src/base/files-below.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith, startLabs } from '../../cli/labs.ts';
import { runAutograder } from '../../gradescope-container.ts';
import { writeFiles } from '../../hand-ins.ts';
import { HAS_SANDBOX } from '../../hostile/grade-hostile.ts';
import { hasRedis, startRedis } from '../../redis.ts';
import { scenarioFile, smallConfig, withReference } from '../../user-scenarios.ts';

const SECRET = 'canary';
const MARKS = { right: 4, wrong: 1 };

const depose = (more = '') => `export async function depose(cluster) {
  const ${SECRET} = await cluster.leader();${more}
  cluster.partition([${SECRET}]);
  await cluster.leader(); // ${SECRET}
}`;

describe.skipIf(!HAS_SANDBOX)('a class with a hidden scenario', () => {
  const cwd = folderWith({
    'grading.config.json': smallConfig({
      scenarios: [{ file: 'staff/late.scenario.ts', points: 3 }],
      hidden: ['late.scenario.ts'],
    }),
    'lib/depose.ts': depose(),
    'staff/late.scenario.ts': `import { depose } from '../lib/depose.ts'; ${scenarioFile('raft/election/late', 'await depose(cluster);')}`,
  });
  withReference('labs', { folder: join(cwd, 'class', 'right') });
  withReference('labs', { folder: join(cwd, 'class', 'wrong'), bug: 'voted-for-not-reset' });
  const read = (...path) => readFileSync(join(cwd, ...path), 'utf8');

  async function marks(out, args, from = cwd) {
    const { exitCode, stderr } = await labs([...args, '--out', join(cwd, out), '--jobs', '1'], { cwd: from });
    expect([0, 4], stderr).toContain(exitCode);
    return Object.fromEntries(JSON.parse(read(out, 'grades.json')).submissions.map(({ id, score }) => [id, score]));
  }

  test('is graded, and no page shows the source', async () => {
    expect(await marks('local', ['grade', 'class', '--solution', 'class/right'])).toEqual(MARKS);
    expect(read('local', 'report', 'submissions', 'wrong.html')).toContain('this hidden test failed');
    expect(filesBelow(join(cwd, 'local')).filter((path) => read('local', path).includes(SECRET))).toEqual([
      'journal.jsonl',
      'run.json',
    ]);
  });

  test.skipIf(!hasRedis())('gets the same marks through Redis', async ({ onTestFinished }) => {
    const { redis, queue } = await startRedis(cwd);
    const worker = startLabs(['worker', ...queue, '--jobs', '1'], { cwd: folderWith({}) });
    onTestFinished(() => {
      for (const child of [worker, redis]) child.kill('SIGKILL');
    });
    expect(await marks('queued', ['grade', 'class', ...queue])).toEqual(MARKS);
  });

  test('gets the same marks from Gradescope', async () => {
    await labs(['export', 'gradescope', '--out', 'autograder.zip'], { cwd });
    for (const [student, score] of Object.entries(MARKS)) {
      const { results, log } = await runAutograder(join(cwd, 'autograder.zip'), join(cwd, 'class', student));
      expect(
        results.tests.reduce((sum, each) => sum + each.score, 0),
        log,
      ).toBe(score);
      expect(JSON.stringify(results) + log).not.toContain(SECRET);
    }
  });

  test.for(['text', 'list'])(
    'has a withheld verdict only in the reports of labs ci that are asked for (%s)',
    async (reporter) => {
      const config = { ...JSON.parse(read('grading.config.json')), hiddenVisibility: 'after_published' };
      writeFiles(cwd, { 'withheld.json': JSON.stringify(config) });
      const line = `ci --config withheld.json --submission class/wrong --reports ci --report json=all.json --reporter ${reporter} --jobs 1`;
      const { exitCode, stdout, stderr } = await labs(line.split(' '), { cwd });
      const open = [stdout + stderr, ...filesBelow(join(cwd, 'ci')).map((path) => read('ci', path))];
      expect([exitCode, open.length, open.filter((text) => text.includes('2A/late'))]).toEqual([1, 4, []]);
      expect(stdout).toContain('can still fail the job');
      expect(read('all.json')).toContain('2A/late');
    },
  );

  test('is verified and regraded with the run folder’s copy', async () => {
    const elsewhere = folderWith({ 'grading.config.json': smallConfig() });
    const verified = await labs(['verify', join(cwd, 'local'), '--student', 'wrong'], { cwd: elsewhere });
    expect(verified).toMatchObject({ exitCode: 0, stdout: expect.stringContaining('lib/depose.ts:4') });
    expect(await marks('again', ['regrade', join(cwd, 'local')], elsewhere)).toEqual(MARKS);
  });

  test('loses no point to a scenario that breaks, which the staff’s solution reveals first', async () => {
    writeFiles(cwd, { 'lib/depose.ts': depose('for (;;);') });
    expect(await labs(['grade', 'class', '--solution', 'class/right', '--out', 'tried'], { cwd })).toMatchObject({
      exitCode: 2,
      stderr: expect.stringContaining('lib/depose.ts:2'),
    });
    expect(await marks('broken', ['regrade', 'local'])).toEqual({ right: null, wrong: null });
  });
});
