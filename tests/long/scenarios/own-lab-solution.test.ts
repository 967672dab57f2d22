import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { labs } from '../../cli/in-process.ts';
import { folderWith, reportedRuns } from '../../cli/labs.ts';
import { writeFiles } from '../../hand-ins.ts';
import { HAS_SANDBOX } from '../../hostile/grade-hostile.ts';
import { useOwnCache } from '../../own-cache.ts';
import { HIDDEN_TS, LAB_TS, labConfig, STAFF_FILES, tally } from '../../tiny-lab.ts';

useOwnCache();

const GRADE = 'grade class --out run --jobs 1';
const COMMANDS = [GRADE, 'export gradescope --out autograder.zip', 'init handout --lab lab'];
const TRIAL = 'trying your solution';

const WRONG_TEST = LAB_TS.replace('add(2), 3', 'add(2), 4');
/** The invariant reads a field of the state. */
const READS_STATE = LAB_TS.replace('(server[0] ?? 0) >= 0', 'server[0] === undefined || server[0].all.length > 0');
const withState = (state) => tally().replace('state: () => total', `state: () => (${state})`);

function courseWith(files) {
  const cwd = folderWith({ ...STAFF_FILES, 'class/ann/tally.ts': tally(), ...files });
  return {
    cwd,
    run: (line) => labs(line.split(' '), { cwd }),
    markIn: (run) => JSON.parse(readFileSync(join(cwd, run, 'grades.json'), 'utf8')).submissions[0].score,
  };
}

describe.skipIf(!HAS_SANDBOX)('a lab’s solution', () => {
  test.for(COMMANDS)('stops `labs %s` if it fails a test', async (line) => {
    const { cwd, run } = courseWith({ 'lab/lab.ts': WRONG_TEST });
    const { exitCode, stderr } = await run(line);
    expect([exitCode, stderr]).toEqual([2, expect.stringMatching(/does not pass 1 test:\s+adding\/two-numbers/)]);
    expect(['run/run.json', 'autograder.zip', 'handout'].filter((path) => existsSync(join(cwd, path)))).toEqual([]);
  });

  test.for([
    ['a hidden test', { 'lab/hidden.ts': HIDDEN_TS.replace('[1, 2, 3]', '[1, 3]') }, 'crashes/twice'],
    ['an exception', { 'lab/lab.ts': LAB_TS.replace('server.add(5)', 'server.ad(5)') }, 'crashes/restart'],
    ['its own missing field', { 'lab/lab.ts': READS_STATE, 'lab/solution/tally.ts': withState('{}') }, 'without all'],
    ['a random invariant', { 'lab/lab.ts': LAB_TS.replace('>= 0', '>= -Math.random()') }, 'uses Math.random'],
  ])('stops a handout for %s', async ([, files, words]) => {
    const { exitCode, stderr } = await courseWith(files).run('init handout --lab lab');
    expect([exitCode, stderr.replaceAll(/\s+/g, ' ')]).toEqual([2, expect.stringContaining(words)]);
  });

  test('is tried once for each version of the lab', async ({ onTestFinished }) => {
    vi.stubEnv('LABS_NO_CACHE', undefined);
    vi.stubEnv('CI', undefined);
    onTestFinished(() => void vi.unstubAllEnvs());
    const { cwd, run } = courseWith({});
    const tries = async (line) => {
      const { exitCode, stderr } = await run(line);
      expect(exitCode, stderr).toBe(0);
      return stderr.includes(TRIAL);
    };
    const tried = [];
    for (const line of COMMANDS) tried.push(await tries(line));
    expect(tried).toEqual([true, false, false]);
    writeFiles(cwd, { 'lab/hidden.ts': `${HIDDEN_TS}// Changed.\n` });
    expect(await tries('export autolab --out first')).toBe(true);
    writeFiles(cwd, { 'lab/solution/tally.ts': tally('') });
    expect((await run('export autolab --out second')).exitCode).toBe(2);
  });

  test('has to pass only the tests of its own lab', async () => {
    const other = LAB_TS.replace("'tally'", "'sum'").replaceAll('adding', 'plus').replaceAll('crashes', 'faults');
    const { run, markIn } = courseWith({
      'grading.config.json': labConfig({ labs: ['lab', 'sum'] }),
      'sum/lab.ts': other,
      'sum/solution/sum.ts': tally(),
      'class/ann/sum.ts': tally(),
    });
    expect((await run(GRADE)).stderr.split(TRIAL)).toHaveLength(3);
    expect(markIn('run')).toBe(14);
  });

  test('decides whether a student’s missing field fails, in grading and in the workspace', async () => {
    const { cwd, run, markIn } = courseWith({ 'lab/lab.ts': READS_STATE, 'class/ann/tally.ts': withState('{}') });
    rmSync(join(cwd, 'lab', 'solution'), { recursive: true });
    const statusIn = async (handout) => {
      await run(`init ${handout} --lab lab`);
      writeFiles(cwd, { [`${handout}/tally.ts`]: withState('{}') });
      return reportedRuns(await labs(['test', 'adding', '--reporter', 'json'], { cwd: join(cwd, handout) }))[0].status;
    };
    expect((await run(GRADE)).stderr).toContain('--solution DIR would first check');
    expect([markIn('run'), await statusIn('untried')]).toEqual([null, 'inconclusive']);

    writeFiles(cwd, { 'mine/tally.ts': withState('{ all: [total] }') });
    await run('regrade run --solution mine --out named --jobs 1');
    expect(markIn('named')).toBe(0);
    expect((await run('grade class --out named --jobs 1')).exitCode).toBe(0);

    writeFiles(cwd, { 'lab/solution/tally.ts': withState('{ all: [total] }') });
    expect(await statusIn('tried')).toBe('failed');
  });

  test('shows the fields that an invariant needs: at the staff’s desk, in the workspace and in grading', async () => {
    const { cwd, run, markIn } = courseWith({
      'lab/lab.ts': LAB_TS.replace('(server[0] ?? 0) >= 0', '!server[0]?.isNegative'),
      'lab/solution/tally.ts': withState('{ isNegative: total < 0 }'),
      'class/ann/tally.ts': withState('{ negative: true }'),
    });
    const ruleIn = async (folder, ...args) =>
      reportedRuns(await labs(['test', 'adding', '--reporter', 'json', ...args], { cwd: folder }))[0].failure?.rule;
    await run('init handout --lab lab');
    writeFiles(cwd, { 'handout/tally.ts': withState('{ negative: true }') });
    await run(GRADE);
    expect([await ruleIn(cwd, '--submission', 'class/ann'), await ruleIn(join(cwd, 'handout')), markIn('run')]).toEqual(
      ['tally.complete-values', 'tally.complete-values', 0],
    );
  });

  test('is tried again on the way to the marks of a mended lab', async () => {
    const { cwd, run, markIn } = courseWith({ 'lab/lab.ts': WRONG_TEST });
    rmSync(join(cwd, 'lab', 'solution'), { recursive: true });
    await run(GRADE);
    expect(markIn('run')).toBe(7);
    writeFiles(cwd, { 'lab/lab.ts': LAB_TS, 'lab/solution/tally.ts': tally() });
    const { stderr } = await run(GRADE);
    expect(stderr).toContain('the lab tally has changed');
    const [, advice] = /`labs (regrade .*?)`/.exec(stderr);
    expect((await run(`${advice.replace('RUN', 'run')} --out mended --jobs 1`)).stderr).toContain(TRIAL);
    expect(markIn('mended')).toBe(9);
  });
});
