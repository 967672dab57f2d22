import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { expect, test } from 'vitest';
import { EDITION } from '../../src/base/edition.ts';
import { readFlags } from '../../src/cli/go/go-test-flags.ts';
import { COURSES, findCourse } from '../../src/labs/courses/registry.ts';
import { openWorkspace } from '../../src/round/plan/workspace.ts';
import { parseToken, tokenOf } from '../../src/runner/execution/token.ts';
import { OLD_DATA, oldData, storedTokens } from '../old-data.ts';
import { buggyReference, votesTwice } from '../scenario/search/buggy.ts';
import { labs } from './in-process.ts';
import { withEditionAsN } from './labs.ts';

const TEXT = { type: 'string' } as const;

/** The course that a replay line means in its folder. A line for our references needs only its year. */
function courseOf(cwd: string, args: string[]) {
  const options = { course: TEXT, submission: TEXT, handout: TEXT, go: TEXT };
  const { values } = parseArgs({ args, options });
  if (values.submission?.startsWith('reference/')) return findCourse(values.course ?? '');
  return openWorkspace({ ...values, cwd }).config.course;
}

test('every token that a release has stored names a test of today, with the same seed and variation', () => {
  const stored = readdirSync(OLD_DATA).flatMap((commit) => storedTokens(oldData(commit)));
  expect(stored.length).toBeGreaterThan(230);
  const courses = new Map<string, ReturnType<typeof courseOf>>();
  const afterId = (token: string) => token.replace(/^.*@(\d+)(v\d+(-wasm)?)?/, '$1');
  for (const { folder, token, options } of stored) {
    const key = [folder, ...options].join(' ');
    const course = courses.get(key) ?? courseOf(folder, options);
    courses.set(key, course);
    expect.soft(afterId(tokenOf(parseToken(course, token))), token).toBe(afterId(token));
  }
});

test('any-faults means the search of its part', () => {
  for (const course of COURSES)
    for (const search of course.fuzzTests)
      expect(parseToken(course, `${search.id.replace(/search$/, 'any-faults')}@7`).test).toBe(search);
});

test.each([
  ['', 0],
  [`-edition ${EDITION}`, 0],
  ['-edition 9', 1],
  [`-edition ${EDITION + 1}`, 1],
])('labs go test -seed 1 %s has %i notes', (flag, notes) => {
  expect(readFlags(`-run ^TestA$ -seed 1 -machine wasm ${flag}`.trim().split(' '), {}).notes).toHaveLength(notes);
});

test('a token or a run file of another edition plays its seed with today’s test, and one note says so', async () => {
  const cwd = buggyReference(votesTwice);
  const run = async (...words: string[]) => {
    const { exitCode, stdout, stderr } = await labs([...words, '--submission', '.', '--course', '2022'], { cwd });
    return { exitCode, stdout, notes: stderr.match(/^.*edition.*/gm) ?? [] };
  };
  const noteOn = (source: string, edition: number) => [
    `note: ${source} is from edition ${edition} of the tests, and this labs has edition ${EDITION}. The same seed may give another run now, so a pass does not show that the bug is gone`,
  ];
  const bare = '2A/many-elections@1';
  const today = await run('explain', bare);
  expect(today).toMatchObject({ exitCode: 1, notes: [] });
  expect(withEditionAsN(today.stdout)).toContain(`explain ${bare}vN `);
  for (const edition of [9, EDITION + 1])
    expect(await run('explain', `${bare}v${edition}`)).toEqual({
      ...today,
      notes: noteOn(`${bare}v${edition}`, edition),
    });
  expect(await run('replay', `${bare}v9`)).toMatchObject({ exitCode: 1, notes: noteOn(`${bare}v9`, 9) });

  const shrunk = await run('shrink', `${bare}v9`, '--runs', '2', '--output', 'small.json');
  expect(shrunk.notes).toEqual(noteOn(`${bare}v9`, 9));
  expect(await run('replay', 'small.json')).toMatchObject({ exitCode: 1, notes: [] });
  const file = JSON.parse(readFileSync(join(cwd, 'small.json'), 'utf8'));
  writeFileSync(join(cwd, 'old.json'), JSON.stringify({ ...file, edition: 9 }));
  expect(await run('replay', 'old.json')).toMatchObject({ exitCode: 1, notes: noteOn('old.json', 9) });
});
