import { expect, test } from 'vitest';
import { findCourse } from '../../src/labs/courses/registry.ts';
import { whyIdle } from '../../src/runner/execution/search/search.ts';
import { labs } from './in-process.ts';
import { folderWith } from './labs.ts';

/** Most of these commands end at once, since the folder has no code. */
async function notesOf(command: string): Promise<string[]> {
  const { stderr } = await labs(command.split(' '), { cwd: folderWith({}) });
  return [...stderr.matchAll(/^note: (.*) has no effect(?::| because) \S/gm)].map(([, option = '']) => option);
}

test.each([
  ['test 2A -timeout 1m', ['--timeout']],
  ['test 2A -v --jobs 4', ['--jobs']],
  ['test 2A -v --jobs 1', []],
  ['test 2A --inspect --bail -v', ['--verbose', '--bail']],
  ['test 2A --metadata m.json', ['--metadata']],
  ['test 2A --metadata m.json --report gradescope=r.json', []],
  ['replay 2B/backup@1 --suite extra', ['--suite']],
  ['replay 2B/backup@1 --suite course', []],
  ['explain 2B/backup@1 --jobs 2 --at 3 --lines 5', ['--jobs', '--lines']],
  ['explain 2B --coverage --jobs 2 --suite extra', []],
  ['fuzz 2B/backup --strategies guided,delays', ["the strategy 'guided'"]],
  ['fuzz 2B --strategies guided', []],
  ['fuzz mr --strategies guided', ["the strategy 'guided'"]],
  ['list 2A --no-strict', ['--no-strict']],
  ['init . --vscode --go', ['--go']],
  ['compare none --jobs 2', ['--jobs']],
  ['ui --lecture none --course 2026 --allow-weaker-sandbox', ['--course', '--allow-weaker-sandbox']],
  ['demo none --exercise new --html page.html', ['--html']],
  ['demo none --exercise new', []],
])('labs %s names the options without an effect: %j', async (command, options) => {
  expect(await notesOf(command)).toEqual(options);
});

test('holds have no effect on a test that allows none', () => {
  const { tests } = findCourse('2022');
  const reasonFor = (wanted: string) =>
    whyIdle('holds', { scenarios: [], tests: tests.filter(({ id }) => id === wanted) });
  expect(reasonFor('2B/basic-agree')).toContain('none of these tests allows pauses');
  expect(reasonFor('2B/swarm')).toBeUndefined();
});

test('holds are refused in TypeScript', async () => {
  const { exitCode, stderr } = await labs(['fuzz', '2B', '--strategies', 'holds']);
  expect([exitCode, stderr]).toEqual([2, expect.stringContaining('needs the goroutines of a submission in Go')]);
});
