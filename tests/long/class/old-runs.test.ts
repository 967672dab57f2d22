import { readdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { describe, expect, test } from 'vitest';
import { Desk, GOOD, HAS_SANDBOX } from '../../desk.ts';
import { writeFiles } from '../../hand-ins.ts';
import { OLD_DATA, oldData } from '../../old-data.ts';

const scoresInCsv = (text) =>
  Object.fromEntries(parse(text, { columns: true, bom: true }).map(({ id, score }) => [id, score]));

test.each(readdirSync(OLD_DATA))(
  'the run folders of %s export their stored scores, verify, and take adjustments',
  async (commit) => {
    const old = new Desk({}, oldData(commit));
    const paths = readdirSync(old.folder, { recursive: true, encoding: 'utf8' });
    const runs = paths.filter(
      (path) => path.endsWith('/grades.json') && paths.includes(`${dirname(path)}/journal.jsonl`),
    );
    expect(runs).not.toEqual([]);
    for (const run of runs.map(dirname)) {
      const exported = await old.labs(`export csv ${run}`);
      expect(scoresInCsv(exported.stdout), exported.stderr).toEqual(scoresInCsv(old.read(`${run}/grades.csv`)));
      expect(await old.labs(`verify ${run}`)).toMatchObject({ exitCode: 0 });
      const before = old.scores(run);
      const [id] = Object.entries(before).find(([, each]) => typeof each === 'number' && each > 0);
      writeFiles(old.folder, { 'a.csv': `id,test,points,reason\n${id},all,0,copied\n` });
      const { stderr } = await old.labs(`grade --out ${run} --adjustments a.csv`);
      expect(old.scores(run), `${run}: ${stderr}`).toEqual({ ...before, [id]: 0 });
      expect(await old.labs(`verify ${run}`)).toMatchObject({ exitCode: 0 });
    }
  },
);

describe('a run of 0.11.0', () => {
  const charges = (files = {}) => new Desk(files, join(oldData('96e7d113'), 'charges'));

  test('takes a late appeal, and keeps the other marks', async () => {
    const desk = charges();
    expect(desk.scores()).toEqual({ ann: 9, bob: 16 });
    const { stderr } = await desk.labs('grade --out run --adjustments late-appeal.csv');
    expect(desk.scores(), stderr).toEqual({ ann: 9, bob: 15 });
  });

  test('shows the stored reasons for a mark', async () => {
    const { exitCode, stdout } = await charges().labs('verify run --student ann');
    expect([exitCode, stdout]).toEqual([0, expect.stringContaining('2C/persist-1: 0 of 1')]);
  });

  test.each([
    'grade late --out run',
    'regrade run --students ann --out again',
    'regrade run --only 2C --out again',
    'merge-reports run --out joined',
    'verify run --runs 3',
  ])('refuses `%s`, and names both remedies', async (command) => {
    const desk = charges({ 'late/dora.zip': GOOD });
    const { exitCode, stderr } = await desk.labs(command);
    expect([exitCode, stderr]).toEqual([2, expect.stringMatching(/use labs 0\.11\.0.*`labs regrade run`/s)]);
    expect(desk.scores()).toEqual({ ann: 9, bob: 16 });
  });

  test('takes a new late policy, but no other points', async () => {
    const desk = charges({ 'times.csv': 'id,submitted_at\nann,2026-10-01T12:00:00Z\nbob,2026-10-02T06:00:00Z\n' });
    await desk.labs('grade --out run --roster times.csv');
    const config = JSON.parse(desk.read('grading.config.json'));
    const configure = (changes) =>
      writeFiles(desk.folder, { 'grading.config.json': JSON.stringify({ ...config, ...changes }) });
    configure({ grade: { ...config.grade, latePolicy: { deadline: '2026-10-01T23:00:00Z', penaltyPerDay: 0.25 } } });
    const { stderr } = await desk.labs('regrade run --recount --late-policy config --out again');
    expect(desk.scores('again'), stderr).toEqual({ ann: 9, bob: 12 });
    configure({ parts: { '2C': { points: 2, tests: { '2C/persist-1': 2 } } } });
    expect(await desk.labs('regrade run --recount --out priced')).toMatchObject({ exitCode: 2 });
  });

  test('says why a passing test has lost its points', async () => {
    const { stdout } = await charges().labs('verify run --student ann');
    expect(stdout).toMatch(/candidacy-survives-crash: 0 of 1.*lost points for the rule raft\.election-safety/s);
  });

  test('keeps an adjustment of a student whose failed tests have kept their points', async () => {
    const desk = charges({ 'a.csv': 'id,test,points,reason\nann,,1,report\n' });
    await desk.labs('grade --out run --adjustments a.csv');
    await desk.labs('grade --out run --adjustments late-appeal.csv');
    expect(desk.scores()).toEqual({ ann: 10, bob: 15 });
  });

  test('takes a correction whose grades were not written', async () => {
    const desk = charges();
    const before = { 'run/grades.json': desk.read('run/grades.json'), 'run/grades.csv': desk.read('run/grades.csv') };
    await desk.labs('grade --out run --adjustments late-appeal.csv');
    writeFiles(desk.folder, before);
    expect(await desk.labs('verify run')).toMatchObject({ exitCode: 1 });
    await desk.labs('grade --out run');
    expect(desk.scores()).toEqual({ ann: 9, bob: 15 });
  });

  test('whose grades are lost is not overwritten', async () => {
    const desk = charges();
    const csv = desk.read('run/grades.csv');
    rmSync(join(desk.folder, 'run', 'grades.json'));
    const { exitCode, stderr } = await desk.labs('grade --out run --adjustments late-appeal.csv');
    expect([exitCode, stderr]).toEqual([2, expect.stringContaining('rebuild it with labs 0.11.0')]);
    expect(desk.read('run/grades.csv')).toBe(csv);
  });

  test('shows the staff why a hidden test has failed', async () => {
    const desk = new Desk({}, join(oldData('96e7d113'), 'own-tests'));
    expect((await desk.labs('verify run --student cleo')).stdout).toMatch(/hidden from the student.*out of range/s);
  });

  test('is called changed if a mark has been', async () => {
    const desk = charges();
    writeFiles(desk.folder, { 'run/grades.csv': desk.read('run/grades.csv').replace('"graded"', '"missing"') });
    expect((await desk.labs('verify run')).stdout).toContain('grades.csv does not match grades.json');
  });
});

test.each(['fcf94cb7', '7b4447eb', '96e7d113'])(
  'a class that %s graded with a handout keeps its marks in a recount',
  async (commit) => {
    const desk = new Desk({}, join(oldData(commit), 'own-tests'));
    const { stderr } = await desk.labs('regrade run --recount --out again');
    expect(desk.scores('again'), stderr).toEqual(desk.scores());
  },
);

describe.skipIf(!HAS_SANDBOX)('a run of 0.1.0', () => {
  test('is graded again as a whole, with its adjustments', async () => {
    const desk = new Desk({ 'a.csv': 'id,test,points,reason\nalice,,-2,no report\n' }, oldData('40df7da'));
    await desk.labs('grade --out run --adjustments a.csv');
    const { stderr } = await desk.labs('regrade run --out again');
    const [alice] = JSON.parse(desk.read('again/grades.json')).submissions;
    expect(alice, stderr).toMatchObject({ earned: alice.points - 2, adjustments: [{ reason: 'no report' }] });
  });

  test('that was interrupted cannot be finished, but graded again', async () => {
    const desk = new Desk({}, oldData('ff4e6b4'));
    for (const name of ['grades.json', 'grades.csv']) rmSync(join(desk.folder, 'run', name));
    const refused = await desk.labs('grade --out run');
    expect([refused.exitCode, refused.stderr]).toEqual([2, expect.stringContaining('`labs regrade run`')]);
    const { stderr } = await desk.labs('regrade run --out again');
    expect(desk.scores('again').alice, stderr).toBeGreaterThan(0);
  });
});

test('an anonymous run of the first release fills a gradebook', async () => {
  const gradebook = 'Student,ID,SIS Login ID,Section,Lab (9)\nPoints Possible,,,,12\n"Ames, Alice",1,alice,A,';
  const desk = new Desk({ 'canvas.csv': gradebook }, oldData('ff4e6b4'));
  const { stdout, stderr } = await desk.labs('export canvas anonymous-run --roster canvas.csv --assignment 9');
  expect(stdout, stderr).toBe(`${gradebook}12`);
});
