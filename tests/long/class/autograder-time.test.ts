import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, cpSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { killTree } from '../../../src/base/sandbox/process-tree.ts';
import { whyNoNativeMachine } from '../../../src/languages/go/build/go-test/machines.ts';
import { folderWithLabs } from '../../cli/labs.ts';
import { type Desk, HAS_SANDBOX } from '../../desk.ts';
import { hasGo } from '../../go/has-go.ts';
import { exportNative, IS_ROOT, runAutograder } from '../../gradescope-container.ts';
import { courseWith, DEADLOCK, TOOL } from './staff-cases.ts';

const IDENTITY = { CLASSROOM: 'c', ASSIGNMENT: 'a', SUBMISSION_TAG: 's', COMMIT_URL: 'c', RELEASE_URL: 'r' };
/** Far less than the referee's budget, and enough for a build. */
const SHORT = 'TIMEOUT_S=40\n';

function start(desk: Desk, command: string) {
  const bin = folderWithLabs();
  const env = {
    ...process.env,
    ...IDENTITY,
    PATH: `${bin}:${process.env.PATH}`,
    LABS_COMMAND: join(bin, 'labs'),
    LABS_AUTOGRADER: desk.folder,
  };
  return spawn('bash', ['-c', command], { cwd: desk.folder, env, stdio: 'ignore', detached: true });
}

async function gradescopeWith(course): Promise<Desk> {
  const desk = courseWith(course);
  await desk.labs('export gradescope --machine native --out a.zip');
  execFileSync('python3', ['-m', 'zipfile', '--extract', 'a.zip', 'source'], { cwd: desk.folder });
  cpSync(join(desk.folder, 'class', 'stuck'), join(desk.folder, 'submission'), { recursive: true });
  return desk;
}

function resultsIn(desk: Desk) {
  return existsSync(join(desk.folder, 'results/results.json')) ? JSON.parse(desk.read('results/results.json')) : {};
}

const NOT_RUN = { score: 0, output: expect.stringContaining('not run') };
const ONE_POINT = {
  tests: [NOT_RUN, { score: 1 }, NOT_RUN, { visibility: 'hidden' }],
  extra_data: { is_complete: false },
};

describe.skipIf(!hasGo() || !HAS_SANDBOX || whyNoNativeMachine())('an autograder', () => {
  test('that is killed leaves the points that were decided', async () => {
    const desk = await gradescopeWith(DEADLOCK);
    const job = start(desk, 'bash source/run_autograder');
    await expect.poll(() => resultsIn(desk).tests?.[1]?.score).toBe(1);
    killTree(job.pid);
    await once(job, 'exit');
    expect(resultsIn(desk)).toMatchObject(ONE_POINT);
    expect(resultsIn(desk), 'a total would override the tests').not.toHaveProperty('score');
  });

  test('has the referee’s budget from the solution', async () => {
    const desk = await gradescopeWith({ ...DEADLOCK, config: { solution: 'solution' } });
    appendFileSync(join(desk.folder, 'source/labs.env'), 'TIMEOUT_S=120\n');
    await desk.labs('grade class/wrong --real-clock --out warm');
    await once(start(desk, 'bash source/run_autograder'), 'exit');
    expect(resultsIn(desk)).toMatchObject({
      tests: [{ status: 'failed' }, { score: 1 }, { status: 'failed' }],
      extra_data: { is_complete: true },
    });
  });

  test('goes on after a test that hangs on the real clock', async () => {
    const desk = await gradescopeWith({ ...DEADLOCK, config: { realClock: true, seeds: 3 } });
    appendFileSync(join(desk.folder, 'source/labs.env'), 'TIMEOUT_S=80\n');
    await once(start(desk, 'bash source/run_autograder'), 'exit');
    expect(resultsIn(desk)).toMatchObject(ONE_POINT);
    expect(resultsIn(desk).tests[1].extra_data.runs).toBe(1);
  });

  test('for Autolab or Classroom 50 ends in time with those points', async () => {
    const desk = courseWith(DEADLOCK);
    for (const system of ['autolab', 'classroom50'])
      await desk.labs(`export ${system} --machine native --out ${system}`);
    execFileSync('sh', ['-c', 'tar xf autolab/autograde.tar && tar czf handin.tgz -C class/stuck .'], {
      cwd: desk.folder,
    });
    for (const folder of ['autograde', 'classroom50']) appendFileSync(join(desk.folder, folder, 'labs.env'), SHORT);
    const jobs = ['bash autograde/grade.sh > output', 'cd class/stuck && python3 ../../classroom50/autograder.py'];
    const ends = await Promise.all(jobs.map((job) => once(start(desk, job), 'exit')));
    expect(ends.map(([code]) => code)).toEqual([0, 0]);
    expect(desk.read('output')).toMatch(/NOT RUN.*TestAdd.*\n\{"scores":\{"box":1\}.*\n$/);
    expect(JSON.parse(desk.read('class/stuck/result.json'))).toMatchObject({ score: 1, 'max-score': 3 });
    expect(desk.read('class/stuck/release-body.md')).toContain('NOT RUN');
  });

  test.skipIf(!IS_ROOT)('without namespaces has no verdict if a program is missing', async () => {
    const { folder } = courseWith(TOOL);
    const { results } = await runAutograder(await exportNative(folder), join(folder, 'class', 'ann'));
    expect(results).toMatchObject({
      tests: [{ score: 1 }, { extra_data: { verdict: 'undecided', runs: 1 } }, { visibility: 'hidden' }],
      extra_data: { is_complete: false },
    });
  });
});
