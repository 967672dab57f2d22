import { expect, test } from 'vitest';
import type { LabsError } from '../../../../src/base/errors.ts';
import { gradedPart } from '../../../../src/report/graded-part.ts';
import { type ConfigRequest, loadConfig } from '../../../../src/runner/config/load-config.ts';
import { folderWith } from '../../../cli/labs.ts';

function load(config: object | string, request?: ConfigRequest) {
  const text = typeof config === 'string' ? config : JSON.stringify({ version: 1, ...config });
  return loadConfig(folderWith({ 'grading.config.json': text }), request);
}

const short = (text: string) =>
  text.replace(/\S*grading\.config\.json( is not a valid config)?:\s*/, '').replace(/ known: .*/, '');
const warnings = (config: object | string, request?: ConfigRequest) => load(config, request).warnings.map(short);
const election = (tests: object, more = {}) => ({ parts: { '2A': { points: 3, tests, ...more } } });

function refusal(config: object): string {
  try {
    load(config);
  } catch (error) {
    return short((error as LabsError).message);
  }
  return 'accepted';
}

test.each([
  ['raft/election', 'raft/election/re-election'],
  ['2a', 'TestReElection2A'],
  ['lab2A', '2A/re-election'],
])('the part %s and the test %s are found as on the command line', (part, name) => {
  const tests = { '2A/initial-election': 7, [name]: 3 };
  const config = load({ parts: { [part]: { points: 7, optional: ['2A/re-election'], tests } } });
  const graded = gradedPart('2A', config);
  expect([graded.points, config.warnings]).toEqual([7, []]);
  expect(graded.tests).toMatchObject([
    { id: '2A/initial-election', points: 7, isOptional: false },
    { id: '2A/re-election', points: 3, isOptional: true },
  ]);
});

test('a spelling that the command line forgives gets its points, and a warning', () => {
  const config = load(election({ '2A/reelection': 3 }));
  expect(config.parts['2A']?.tests).toEqual({ '2A/re-election': 3 });
  expect(config.warnings.map(short)).toEqual([
    "parts.2A.tests: '2A/reelection' is taken to mean 2A/re-election; write that instead",
  ]);
});

test('a name that would change a score is refused', () => {
  const part = { points: 3, tests: { '2A/re-election': 3 } };
  expect(
    [
      election({ '2A/re-electon': 1, 'one-voter': 2 }),
      election({ '2B/backup': 3 }),
      election({ '2A/search': 3 }),
      election({ '2A/re-election': 1, TestReElection2A: 2 }),
      election({ '2A/re-election': 3 }, { optional: ['2A/swarn'] }),
      { parts: { 'raft/elektion': part } },
      { parts: { raft: part } },
      { parts: { '2A': part, 'raft/election': part } },
      { course: '2026', parts: { '2A': part } },
      { parts: { '3A': { points: 3, tests: { '3A/re-election': 2, '3A/one-votre': 1 } } } },
      { entries: { Raft: 'mine.ts' } },
      { course: 'gossip-glomers', entries: { echo: 'echo.js' } },
    ].map(refusal),
  ).toMatchInlineSnapshot(`
    [
      "parts.2A.tests: there is no test '2A/re-electon'; did you mean '2A/re-election'?
      parts.2A.tests: there is no test 'one-voter'; did you mean '2A/one-voter'? known: 2A/initial-election, 2A/re-election, 2A/many-elections, 2A/split-votes, 2A/two-candidates, 2A/stale-leader, 2A/later-term, 2A/late-requests, 2A/one-voter, 2A/swarm",
      "parts.2A.tests: '2B/backup' is a test of part 2B; list it there",
      "parts.2A.tests: '2A/search' is never graded, so it cannot have points; remove it",
      "parts.2A.tests: the test 2A/re-election is listed twice",
      "parts.2A.optional: there is no test '2A/swarn'; did you mean '2A/swarm'?",
      "parts.raft/elektion: there is no part 'raft/elektion' in 6.824 (2022); did you mean 'raft/election'?",
      "parts.raft: 'raft' names the parts 2A, 2B, 2C, 2D; list each by itself",
      "parts.raft/election: the part 2A is listed twice",
      "parts.2A: there is no part '2A' in 6.5840 (2026); this course calls it 3A",
      "parts.3A.tests: there is no test '3A/one-votre'; did you mean '3A/one-voter'?",
      "entries.Raft: there is no lab 'Raft' in 6.824 (2022); did you mean 'raft'?",
      "entries.echo: there is no lab 'echo' in Gossip Glomers; did you mean '1'?",
    ]
  `);
});

test('a name or a key that cannot change a score gets a warning', () => {
  const lab = { parts: ['2Z'], deadline: '2026-10-01T23:59:00Z' };
  expect(
    [
      election({ '2A/re-election': 3, '2A/swarn': 0 }, { optional: ['2A/one-voter'], requires: ['mapreduse'] }),
      { ci: { parts: ['2A/re-election', 'raft/elektion'] } },
      { grade: { parts: ['2A'] }, assignments: { lab } },
      { course: '2022', entries: { rsm: 'rsm.ts' } },
      { course: 'gossip_glomers' },
      '{"version": 1, "seeds": 2,\n"seeds": 3}',
    ].flatMap((config) => warnings(config)),
  ).toMatchInlineSnapshot(`
    [
      "parts.2A.tests: there is no test '2A/swarn'; did you mean '2A/swarm'?",
      "parts.2A.optional: '2A/one-voter' has no effect here, because the part's tests do not list it",
      "parts.2A.requires: there is no part 'mapreduse' in 6.824 (2022); did you mean 'mapreduce'?",
      "ci.parts: there is no test 'raft/elektion'; did you mean '2A/re-election'?",
      "assignments.lab.parts: there is no part '2Z' in 6.824 (2022); did you mean '2A'?",
      "grade.parts: the key has no effect in a term, where each assignment has its parts",
      "entries.rsm: there is no lab 'rsm' in 6.824 (2022); the key has no effect",
      "course: 'gossip_glomers' chooses no labs, so they are those of 6.824 (2022); a class's name belongs under "title"; did you mean 'gossip-glomers'?",
      "line 1, seeds: the key 'seeds' is there more than once, and only the last one has an effect",
    ]
  `);
});

test('a config of one year can be used with another, whose own points count then', () => {
  const config = { course: '2022', ...election({ '2A/re-election': 3 }) };
  const usual = gradedPart('3A', load({ course: '2026' }));
  expect(gradedPart('3A', load(config, { course: '2026' }))).toEqual(usual);
  expect(warnings(config, { course: '2026' })).toMatchInlineSnapshot(`
    [
      "parts.2A: ids of 6.824 (2022) that 6.5840 (2026) lacks have no effect",
    ]
  `);
  expect(gradedPart('2A', load(config, { course: '2021' })).points).toBe(3);
});

test('a part whose number means another lab in the chosen year has no points', () => {
  const config = load({ parts: { '3A': { points: 3, tests: { '3A/re-election': 2, '3A/swarm': 1 } } } });
  expect(gradedPart('3A', config)).toMatchObject({ points: 0, tests: [] });
  expect(config.warnings.map(short)).toMatchInlineSnapshot(`
    [
      "parts.3A: ids of 6.5840 (2026) that 6.824 (2022) lacks have no effect; if the former is meant, add "course": "2026"",
    ]
  `);
});
