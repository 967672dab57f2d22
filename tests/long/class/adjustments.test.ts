import { readdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { BUGGY, CONFIG, Desk, GOOD, HAS_SANDBOX } from '../../desk.ts';
import { writeFiles } from '../../hand-ins.ts';
import { oldData } from '../../old-data.ts';

const HEADER = 'id,test,points,reason\n';
const FILES = {
  'grading.config.json': JSON.stringify({ ...CONFIG, grade: { parts: ['2A'] } }),
  'term.json': JSON.stringify({
    ...CONFIG,
    grade: {},
    assignments: { lab: { parts: ['2A'], deadline: '2026-10-31T23:59:00Z' } },
  }),
  'class/ann.zip': GOOD,
  'class/bob.zip': BUGGY,
  'late/bob.zip': { ...BUGGY, 'more.ts': '' },
  'a.csv': `${HEADER}bob,2A/two-candidates,2,the lecture was unclear\nann,,-0.5,no report\n`,
};
const ADJUSTED = { ann: 3.5, bob: 4 };

describe.skipIf(!HAS_SANDBOX)('adjustments', () => {
  const desk = new Desk(FILES);
  const adjust = (run: string, rows: string) => {
    writeFiles(desk.folder, { 'b.csv': HEADER + rows });
    return desk.labs(`grade --out ${run} --adjustments b.csv`);
  };

  beforeAll(() => desk.labs('grade class --out run --adjustments a.csv').then(() => undefined));

  test('are in the journal, so verifying accepts them', async () => {
    expect(desk.scores()).toEqual(ADJUSTED);
    expect(await desk.labs('verify run --student bob')).toMatchObject({
      exitCode: 0,
      stdout: expect.stringContaining('the lecture was unclear'),
    });
  });

  test.each(['eve,,1,unknown', 'bob,TestNothing,1,unknown'])('change nothing if a row is %s', async (row) => {
    const journal = desk.read('run/journal.jsonl');
    expect((await adjust('run', `ann,,1,fine\n${row}`)).exitCode).toBe(2);
    expect(desk.read('run/journal.jsonl')).toBe(journal);
  });

  test('survive a regrade and a term', async () => {
    await desk.labs('regrade run --out again');
    await desk.labs('regrade again --recount --config term.json --assignment lab --out fall');
    expect(desk.scores('fall/lab')).toEqual(ADJUSTED);
    expect(desk.read('fall/grades.csv')).toContain('lab: the staff deducted 0.5 points: no report');
  });

  test('survive merges, unless two folders contradict each other', async () => {
    await desk.labs('grade class --shard 1/2 --out one');
    await desk.labs('grade class --shard 2/2 --out two --adjustments a.csv');
    await desk.labs('merge-reports one two --out merged');
    await desk.labs('merge-reports merged run --out joined');
    expect(desk.read('joined/grades.csv')).toBe(desk.read('run/grades.csv'));
    await adjust('merged', 'ann,,1,a bonus');
    expect((await desk.labs('merge-reports merged run --out refused')).stderr).toContain(
      'different adjustments for ann',
    );
  });

  test('are asked for again after new code, and can be withdrawn under a pseudonym', async () => {
    await desk.labs('regrade run --recount --out growing');
    const { exitCode, stdout } = await desk.labs('grade late --out growing --adjustments a.csv --anonymous');
    expect([exitCode, stdout]).toEqual([4, expect.stringContaining('the code has changed since the staff adjusted')]);
    const [bob] = Object.entries(desk.scores('growing')).find(([, score]) => score === 'incomplete');
    await adjust('growing', `${bob},2A/two-candidates,,`);
    expect(desk.scores('growing')[bob]).toBe(2);
  });

  test.each(readdirSync(packagePath('tests', 'fixtures', 'old-data')))(
    'are taken by the run folders of %s',
    async (version) => {
      const home = oldData(version);
      const paths = readdirSync(home, { recursive: true, encoding: 'utf8' });
      const runs = paths.filter(
        (path) => path.endsWith('/grades.json') && paths.includes(`${dirname(path)}/journal.jsonl`),
      );
      expect(runs).not.toEqual([]);
      for (const run of runs.map(dirname)) {
        const old = new Desk({}, home);
        const before = old.scores(run);
        const [id, score] = Object.entries(before).find(([, each]) => typeof each === 'number' && each > 0);
        writeFiles(home, { 'a.csv': `${HEADER}${id},all,0,copied\n` });
        const { stderr } = await old.labs(`grade --out ${run} --adjustments a.csv`);
        expect(old.scores(run), `${run}, which had ${score}: ${stderr}`).toEqual({ ...before, [id]: 0 });
        expect(await old.labs(`verify ${run} --runs 0`)).toMatchObject({ exitCode: 0 });
      }
    },
  );
});
