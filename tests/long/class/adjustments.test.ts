import { expect, test } from 'vitest';
import { BUGGY, CONFIG, Desk, GOOD, HAS_SANDBOX } from '../../desk.ts';
import { writeFiles } from '../../hand-ins.ts';

const HEADER = 'id,test,points,reason\n';
const FILES = {
  'grading.config.json': JSON.stringify({ ...CONFIG, grade: { parts: ['2A'] } }),
  'term.json': JSON.stringify({
    ...CONFIG,
    grade: {},
    assignments: { lab: { parts: ['2A'], deadline: '2026-10-31T23:59:00Z' } },
  }),
  'more.json': JSON.stringify({
    ...CONFIG,
    grade: {},
    parts: { '2A': { points: 5, tests: { ...CONFIG.parts['2A'].tests, '2A/re-election': 1 } } },
  }),
  'class.csv': 'id,email,group\nann,ann@x.edu,red\nbob,bob@x.edu,\n',
  'class/ann.zip': GOOD,
  'class/bob.zip': BUGGY,
  'late/bob.zip': { ...BUGGY, 'more.ts': '' },
  'a.csv': `${HEADER}bob,2A/two-candidates,1,the lecture was unclear\nred,,-0.5,no report\nann,,1,found a typo\n`,
};

test.skipIf(!HAS_SANDBOX)('adjustments go through a merge, regrades and a term into the gradebook', async () => {
  const desk = new Desk(FILES);
  const adjust = (run: string, rows: string) => {
    writeFiles(desk.folder, { 'b.csv': HEADER + rows });
    return desk.labs(`grade --out ${run} --adjustments b.csv`);
  };
  await desk.labs('grade class --roster class.csv --shard 1/2 --out one');
  await desk.labs('grade class --roster class.csv --shard 2/2 --out two --adjustments a.csv');
  await desk.labs('merge-reports one two --out run');
  expect(desk.scores()).toEqual({ ann: 4.5, bob: 3 });
  expect(await desk.labs('verify run --student bob')).toMatchObject({
    exitCode: 0,
    stdout: expect.stringContaining('the lecture was unclear'),
  });

  const journal = desk.read('run/journal.jsonl');
  expect((await adjust('run', 'ann,,1,fine\neve,,1,unknown')).exitCode).toBe(2);
  expect(desk.read('run/journal.jsonl')).toBe(journal);

  await desk.labs('regrade run --recount --config term.json --assignment lab --out fall');
  expect(desk.read('fall/grades.csv')).toContain('the staff deducted 0.5 points: no report');
  expect((await desk.labs('export moodle fall')).stderr).toMatch(/capped.*ann: 4.5 → 4/s);

  expect((await adjust('run', 'bob,2A,1,copied')).stderr).toMatch(/a.csv:2 .* has no effect, because b.csv:2/);
  expect((await desk.labs('diff fall/lab run')).stdout).toContain('new: the staff set 2A to 1 of 4: copied');
  const regraded = await desk.labs('regrade run --recount --config more.json --out again');
  expect([regraded.exitCode, regraded.stdout]).toEqual([4, expect.stringContaining('the test results have changed')]);

  const replaced = await desk.labs('grade late --out run --adjustments b.csv --anonymous');
  expect([replaced.exitCode, replaced.stdout]).toEqual([4, expect.stringContaining('the code has changed')]);
  const [bob] = Object.entries(desk.scores()).find(([, score]) => score === 'incomplete');
  await adjust('run', `${bob},2A/two-candidates,,\n${bob},2A,,`);
  expect(desk.scores()[bob]).toBe(2);
});
