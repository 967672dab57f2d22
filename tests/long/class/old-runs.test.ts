import { readdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { Desk, GOOD, HAS_SANDBOX } from '../../desk.ts';
import { oldData } from '../../old-data.ts';

describe.skipIf(!HAS_SANDBOX).each(['ff4e6b4', '40df7da'])('a run of %s', (version) => {
  const desk = new Desk({ 'late/dora.zip': { ...GOOD, 'remark.md': 'Mine.' } }, oldData(version));
  const before = desk.scores();

  test('is not called changed, unless a mark has been', async () => {
    const { exitCode, stdout } = await desk.labs('verify run --student bob');
    expect(exitCode, stdout).toBe(0);
    expect(stdout).toContain('the run was made by labs 0.1.0');
    const csv = desk.read('run/grades.csv');
    writeFileSync(join(desk.folder, 'run', 'grades.csv'), csv.replace('"missing"', '"graded"'));
    expect((await desk.labs('verify run --cells 0')).stdout).toContain('does not match the journal: grades.csv\n');
  });

  test('is counted anew with the same marks', async () => {
    expect((await desk.labs('regrade run --recount --out again')).stderr).toMatch(/ (\d+) runs to grade; \1 are in/);
    expect(desk.scores('again')).toEqual(before);
  });

  test('keeps its edition in a regrade, and verifying says so', async () => {
    await desk.labs('regrade run --recount --out recounted');
    const { exitCode, stdout } = await desk.labs('verify recounted --cells 0');
    expect([exitCode, stdout]).toEqual([0, expect.stringContaining('the run uses an older edition of the tests')]);
  });

  test('is not joined with a run of today', async () => {
    const { exitCode, stderr } = await desk.labs('merge-reports run again --out joined');
    expect([exitCode, stderr]).toEqual([2, expect.stringContaining('0.1.0')]);
  });

  test('goes on, and says who was graded by which version', async () => {
    const { stderr } = await desk.labs('grade late --out run');
    expect(desk.scores(), stderr).toEqual({ ...before, dora: before.alice });
    for (const text of [stderr, desk.read('run/report/index.html')]) {
      expect(text).toMatch(/labs 0\.1\.0 \(alice, bob, carl\) and labs [\d.]+ \(dora\)/);
    }
    expect(desk.read('run/grades.csv')).toContain('"graded_by"');
  });
});

test('an anonymous run of the first release fills a gradebook', async () => {
  const gradebook = 'Student,ID,SIS Login ID,Section,Lab (9)\nPoints Possible,,,,12\n"Ames, Alice",1,alice,A,';
  const desk = new Desk({ 'canvas.csv': gradebook }, oldData('ff4e6b4'));
  const { stdout, stderr } = await desk.labs('export canvas anonymous-run --roster canvas.csv --assignment 9');
  expect(stdout, stderr).toBe(`${gradebook}12`);
});

test.skipIf(!HAS_SANDBOX).each(readdirSync(packagePath('tests', 'fixtures', 'old-data')))(
  'the run folders of %s verify with their stored scores, and take adjustments',
  async (version) => {
    const home = oldData(version);
    const paths = readdirSync(home, { recursive: true, encoding: 'utf8' });
    const runs = paths.filter(
      (path) => path.endsWith('/grades.json') && paths.includes(`${dirname(path)}/journal.jsonl`),
    );
    expect(runs).not.toEqual([]);
    for (const run of runs.map(dirname)) {
      const old = new Desk({}, home);
      expect(await old.labs(`verify ${run} --runs 0`)).toMatchObject({ exitCode: 0 });
      const before = old.scores(run);
      const [id, score] = Object.entries(before).find(([, each]) => typeof each === 'number' && each > 0);
      writeFileSync(join(home, 'a.csv'), `id,test,points,reason\n${id},all,0,copied\n`);
      const { stderr } = await old.labs(`grade --out ${run} --adjustments a.csv`);
      expect(old.scores(run), `${run}, which had ${score}: ${stderr}`).toEqual({ ...before, [id]: 0 });
      expect(await old.labs(`verify ${run} --runs 0`)).toMatchObject({ exitCode: 0 });
    }
  },
);
