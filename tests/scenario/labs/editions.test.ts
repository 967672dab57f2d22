import { join } from 'node:path';
import { expect, test } from 'vitest';
import { R19 } from '../../../reference/planted-bugs/labs/raft/R19-truncate-always.ts';
import { parseToken, tokenOf } from '../../../src/execution/token.ts';
import { EDITION } from '../../../src/harness/variation.ts';
import { findCourse } from '../../../src/labs/courses/registry.ts';
import { definedTest, TESTS } from '../../../src/labs/registry.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith } from '../../cli/labs.ts';
import { oldData } from '../../old-data.ts';
import { buggyReference } from '../search/buggy.ts';
import { runReference } from '../services/run-scenario.ts';

const course = findCourse('2026');
const released = join(oldData(), 'ef122b86', 'reference', 'labs');

/** The tests that have changed since 0.3.0, with their digests for seed 1 and the reference of that release. */
const CHANGED = [
  ['raft/election/late-requests', '2277a4a60cb3'],
  ['raft/log/leader-again', 'f130261a8536'],
  ['raft/log/overtaken-append', '65df1a96836c'],
  ['raft/log/slow-service', 'fccf2391056f'],
  ['raft/persistence/term-survives-crash', '9056bbecfa99'],
  ['raft/persistence/crash-between-effects', '52c04a716271'],
  ['raft/snapshots/snapshot-in-turn', '1b696fb8d179'],
  ['raft/snapshots/overtaken-snapshot', '53cc0b10d510'],
  ['raft/snapshots/crash-between-effects', 'c324c76ec6c9'],
];

test.each(CHANGED)('a token of %s without an edition plays the run of 0.3.0', async (name, digest) => {
  const cell = parseToken(course, `${name}@1`);
  const digestWith = async (variation) => (await runReference(cell.test, [], variation, 1, released)).digest;
  expect((await digestWith(cell.variation)).slice(0, 12)).toBe(digest);
  expect((await digestWith({})).slice(0, 12)).not.toBe(digest);
});

test('every test with a later edition has its released digest here', () => {
  expect(TESTS.filter(({ edition }) => edition > 3).map(({ name }) => name)).toEqual(CHANGED.map(([name]) => name));
});

test('a change of shared code does not reach a test that does not name its edition', async () => {
  const { edition: _, ...unmarked } = definedTest(CHANGED[0][0]);
  expect((await runReference(unmarked, [], {}, 1, released)).digest.slice(0, 12)).toBe(CHANGED[0][1]);
});

test.each([
  ['3B/overtaken-append@7', '3B/overtaken-append@7'],
  ['3B/overtaken-append@7v4', '3B/overtaken-append@7v4'],
  ['3B/search@7v4~holds.1~without.2-3', '3B/search@7v4~holds.1~without.2-3'],
  ['3B/basic-agree@7v4', '3B/basic-agree@7'],
])('the token %s is printed as %s', (given, printed) => {
  expect(tokenOf(parseToken(course, given))).toBe(printed);
});

test('a token or a run file of a later edition is refused', async () => {
  const edition = EDITION + 1;
  const file = { version: 1, kind: 'labs-run', edition, test: '2A/swarm', seed: 1, variation: {} };
  const cwd = folderWith({ 'run.json': JSON.stringify(file) });
  for (const run of [`2A/swarm@1v${edition}`, 'run.json']) {
    const { exitCode, stderr } = await labs(['replay', run, '--course', '2022'], { cwd });
    expect(stderr).toMatch(new RegExp(`needs edition ${edition} of the tests.*update labs`, 's'));
    expect(exitCode).toBe(2);
  }
});

test('the failure of a changed test is replayed by its token, and by its shrunk run', async () => {
  const cwd = buggyReference(...R19.patches.map(({ file, find, replace }) => ({ file, from: find, to: replace })));
  const runOf = async (...args: string[]) =>
    JSON.parse((await labs([...args, '--course', '2026', '--reporter', 'json'], { cwd })).stdout).parts[0].tests[0];
  const failed = await runOf('test', '3B/overtaken-append', '--seeds', '1');
  expect(failed).toMatchObject({ status: 'failed', seed: 1, edition: 4 });
  const [token] = failed.failure.replay.match(/\S+@\S+/);
  expect(token).toBe('3B/overtaken-append@1v4');
  expect((await runOf('replay', token)).digest).toBe(failed.digest);
  await labs(['shrink', token, '--course', '2026', '--runs', '2', '--output', 'small.json'], { cwd });
  expect(await runOf('replay', 'small.json')).toMatchObject({ status: 'failed', edition: 4 });
});
