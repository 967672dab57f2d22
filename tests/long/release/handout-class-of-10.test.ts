import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { folderWith, folderWithLabs, labs, startLabs } from '../../cli/labs.ts';
import {
  CORRECT,
  COUNTS_TWICE,
  EXAMPLE,
  exampleClass,
  FAILS_HIDDEN,
  gradesIn,
  OF_HIDDEN_TEST,
  scoresIn,
} from '../../example-class.ts';
import { hasGo } from '../../go/has-go.ts';
import { hasRedis, startRedis } from '../../redis.ts';

const QUIETLY = ['--jobs', '1', '--allow-weaker-sandbox'];
const SCORES = { ann: 10, bob: 7, cleo: 4, dan: 10, eve: 4, fay: 0, gus: 0, hal: 7, ida: 10, jo: 0 };

const FILES = {
  // The staff's solution earns nobody a point.
  'handout/counter/counter.go': CORRECT,
  'submissions/dan/counter/renamed.go': CORRECT,
  'submissions/eve/counter/counter.go': COUNTS_TWICE,
  'submissions/eve/link/link.go': EXAMPLE['handout/link/link.go'].replace('< loss', '< 0'),
  'submissions/fay/counter/counter.go': EXAMPLE['handout/counter/counter.go'],
  'submissions/gus/counter/counter.go': 'package counter\n',
  'submissions/hal/report.md': 'The code is in the archive.',
  'submissions/jo/report.md': 'I ran out of time.',
  'hal/courses/fall/lab1/counter/counter.go': FAILS_HIDDEN,
  'ida/my solution/counter.go': CORRECT,
  'canvas.csv': [
    'Student,ID,SIS User ID,SIS Login ID,Section,Lab 1 (901)',
    'Points Possible,,,,,10',
    ...Object.keys(SCORES).map((id, i) => `${id},${100 + i},${200 + i},${id},A,`),
  ].join('\n'),
};

describe.skipIf(!hasGo())('a class of ten with the staff’s own tests', () => {
  const cwd = exampleClass(FILES, { seeds: 2 });
  const children: ChildProcess[] = [];
  const textOf = (path: string) => (existsSync(join(cwd, path)) ? readFileSync(join(cwd, path), 'utf8') : '');

  async function succeed(...args: string[]): Promise<string> {
    const { exitCode, stdout, stderr } = await labs(args, { cwd });
    expect(exitCode, stdout + stderr).toBe(0);
    return `${stdout}\n${stderr}`;
  }

  afterAll(() => {
    for (const child of children) child.kill('SIGKILL');
  });

  test('is graded, killed, resumed, verified and exported to Canvas', async () => {
    execFileSync('tar', ['czf', 'submissions/hal/code.tgz', 'hal'], { cwd });
    execFileSync('tar', ['czf', 'submissions/ida.tgz', 'ida'], { cwd });
    const command = ['grade', 'submissions', '--out', 'run', ...QUIETLY];
    const grader = startLabs(command, { cwd });
    children.push(grader);
    await expect.poll(() => textOf('run/journal.jsonl')).toContain('"unit"');
    grader.kill('SIGKILL');
    await once(grader, 'exit');
    expect(textOf('run/timings.json'), 'the run is unfinished').toBe('');
    expect(await succeed(...command)).toContain('in its journal already');
    expect(scoresIn(cwd, 'run')).toEqual(SCORES);
    expect(await succeed('verify', 'run', '--runs', '5', ...QUIETLY)).toContain('5 runs give the same digests');
    const table = await succeed('export', 'canvas', 'run', '--roster', 'canvas.csv', '--assignment', '901');
    for (const [id, score] of Object.entries(SCORES)) expect(table).toMatch(new RegExp(`,${id},A,${score}\\b`));
  });

  test.skipIf(!hasRedis())('has the same grades through a queue, whose worker has no handout', async () => {
    const { redis, queue } = await startRedis(cwd);
    children.push(redis);
    children.push(startLabs(['worker', ...queue, ...QUIETLY], { cwd: folderWith({}) }));
    await succeed('grade', 'submissions', '--out', 'queued/run', ...queue);
    expect(textOf('queued/run/grades.json')).toBe(textOf('run/grades.json'));
  });

  test('has the same grades from two shards', async () => {
    for (const i of [1, 2])
      await succeed('grade', 'submissions', '--shard', `${i}/2`, '--out', `shard-${i}`, ...QUIETLY);
    await succeed('merge-reports', 'shard-1', 'shard-2', '--out', 'merged/run');
    expect(textOf('merged/run/grades.json')).toBe(textOf('run/grades.json'));
    await succeed('verify', 'merged/run', '--runs', '0');
  });

  test('has the same grades from the autograder for Gradescope', async () => {
    await succeed('export', 'gradescope', '--out', 'autograder.zip');
    const root = folderWith({});
    execFileSync('python3', ['-m', 'zipfile', '-e', join(cwd, 'autograder.zip'), join(root, 'source')]);
    const PATH = `${folderWithLabs()}${delimiter}${process.env.PATH}`;
    const env = { ...process.env, PATH, LABS_AUTOGRADER: root, GITHUB_ACTIONS: '' };
    for (const name of readdirSync(join(cwd, 'submissions'))) {
      rmSync(join(root, 'submission'), { recursive: true, force: true });
      cpSync(join(cwd, 'submissions', name), join(root, 'submission', name), { recursive: true });
      await once(spawn('bash', [join(root, 'source', 'run_autograder')], { env, stdio: 'ignore' }), 'exit');
      const results = readFileSync(join(root, 'results', 'results.json'), 'utf8');
      const grade = gradesIn(cwd, 'run').submissions.find(({ id }) => name.startsWith(id));
      const scores = JSON.parse(results).tests.map(({ score }: { score: number }) => score);
      expect(scores.sort(), name).toEqual(grade?.tests.map(({ earned }) => earned).sort());
      expect(results).not.toMatch(OF_HIDDEN_TEST);
    }
  });

  test('gives a student a replay line that works without the hidden tests and the config', async () => {
    const runs = gradesIn(cwd, 'run').submissions[2].report.parts.flatMap(({ tests }) => tests);
    const { replay = '', message } = runs.find(({ failure }) => failure !== null)?.failure ?? {};
    const files = ['go.mod', 'link/link.go', 'counter/counter_test.go'].map((path) => [
      path,
      EXAMPLE[`handout/${path}`],
    ]);
    const home = folderWith({ ...Object.fromEntries(files), 'counter/counter.go': COUNTS_TWICE });
    const { stdout, stderr } = await labs(replay.split(' ').slice(1), { cwd: home });
    expect(stdout, stderr).toContain(message);
    expect(stderr).not.toContain('another version');
  });

  test('keeps its tests until everybody is graded again, also in a term', async () => {
    const hidden = 'handout/counter/hidden_test.go';
    writeFileSync(join(cwd, hidden), EXAMPLE[hidden].replace('= 5, 40', '= 1, 40'));
    expect((await labs(['grade', 'submissions', '--out', 'run', ...QUIETLY], { cwd })).stderr).toContain(
      'the files of the handout have changed',
    );
    const assignments = { lab1: { parts: ['retries', 'duplicates'], deadline: '2027-02-01T12:00:00Z' } };
    writeFileSync(
      join(cwd, 'grading.config.json'),
      JSON.stringify({ ...JSON.parse(textOf('grading.config.json')), assignments }),
    );
    expect(await succeed('regrade', 'run', '--recount', '--assignment', 'lab1', '--out', 'term', ...QUIETLY)).toContain(
      'and is not used',
    );
    expect(scoresIn(cwd, 'term', 'lab1')).toEqual(SCORES);
    await succeed('regrade', 'term/lab1', ...QUIETLY);
    expect(scoresIn(cwd, 'term', 'lab1')).toEqual({ ...SCORES, bob: 10, hal: 10 });
    expect(await succeed('term', 'term')).toMatch(/bob +10\b/);
  });
});
