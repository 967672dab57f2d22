import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { openProject } from '../../../src/cli/ui/run-ui.ts';
import { studentState } from '../../../src/round/live/student-state.ts';
import { Tester } from '../../../src/round/live/tester.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith, reportedRuns } from '../../cli/labs.ts';
import { FOLDER, labText } from '../../specified-labs.ts';
import { labConfig, PUBLIC_FILES, tally } from '../../tiny-lab.ts';

/** Lamport's mutual exclusion, in which two requests with the same time both come first. */
const MUTEX = {
  'grading.config.json': labConfig(),
  'lab/lab.ts': labText('mutex'),
  'mutex.ts': readFileSync(`${FOLDER}/solution/mutex.ts`, 'utf8').replace(' || (time === own && peer < me)', ''),
};

test('a find of the search can be replayed', async () => {
  const cwd = folderWith(MUTEX);
  const searched = await labs(['test', 'main/search', '--seeds', '10', '--jobs', '1', '--reporter', 'json'], { cwd });
  const find = reportedRuns(searched).find(({ failure }) => failure);
  expect([searched.exitCode, find.failure.rule]).toEqual([1, 'mutex.alone']);
  const [replayed] = reportedRuns(await labs(['replay', `main/search@${find.seed}`, '--reporter', 'json'], { cwd }));
  expect(replayed.failure.message).toBe(find.failure.message);
});

test('a find of `labs fuzz` can be shrunk', async () => {
  const cwd = folderWith(MUTEX);
  const { exitCode, stdout } = await labs(['fuzz', 'main', '--events', '1000', '--jobs', '1'], { cwd });
  expect(exitCode).toBe(1);
  const [, token] = /labs shrink (\S+)/.exec(stdout);
  expect((await labs(['shrink', token], { cwd })).stdout).toMatch(/an invariant fails[\s\S]*found in \d+ runs/);
});

test.for([
  ['a part with faults', { ...MUTEX, 'mutex.ts': readFileSync(`${FOLDER}/solution/mutex.ts`, 'utf8') }, 'main/search'],
  ['a part without faults', { ...PUBLIC_FILES, 'tally.ts': tally() }, 'adding'],
] as const)('the page searches in %s while it is idle', async ([, files, name], { onTestFinished }) => {
  const tester = new Tester(openProject([name], { cwd: folderWith(files), jobs: '1', editor: 'zed' }));
  onTestFinished(() => tester.close());
  tester.update();
  while (studentState(tester, []).status.searched < 3) await once(tester, 'change');
  const { status } = studentState(tester, []);
  expect([status.searched, status.done]).toEqual([3, status.total]);
});
