import { expect, test } from 'vitest';
import { EDITION } from '../../../../src/base/edition.ts';
import { COURSES, findCourse } from '../../../../src/labs/courses/registry.ts';
import { definedTest, SEARCHES } from '../../../../src/labs/registry.ts';
import { planRuns } from '../../../../src/runner/execution/plan.ts';
import { searchRun, withSearchRuns, withSeedsInstead } from '../../../../src/runner/execution/search/search-runs.ts';
import { MAX_SEED, parseToken, tokenOf } from '../../../../src/runner/execution/token.ts';
import { isSearch, partOf } from '../../../../src/testkit/lab-test/lab-test.ts';

const course = findCourse('2026');

function planned(parts: string[], { seed = 1, seeds = 2, isGo = false } = {}) {
  return withSearchRuns(planRuns({ course, parts, pattern: undefined, seed, seeds }), course, undefined, isGo);
}

function searched(parts: string[], options = {}) {
  return planned(parts, options)
    .filter(({ test }) => isSearch(test))
    .map(tokenOf);
}

test('each whole part ends with its search, and a single test has none', () => {
  const ids = planned(['3B', '3C', '3D/swarm']).map(({ test }) => test.id);
  const lasts = [...new Map(ids.map((id) => [partOf(id), id])).values()];
  expect(lasts).toEqual(['3B/search', '3C/search', '3D/swarm']);
});

test('the search grows with the seeds of the tests, and another base seed is another search', () => {
  const usual = searched(['3B']);
  expect(usual).toHaveLength(2 * definedTest('raft/log/search').searchRuns.typeScript);
  expect(searched(['3B'], { seeds: 20 })).toHaveLength(10 * usual.length);
  expect(searched(['3B'], { seed: 2 }).filter((token) => usual.includes(token))).toEqual([]);
});

test('the search has valid tokens with the largest seed', () => {
  for (const token of searched(['3B'], { seed: MAX_SEED - 1 })) expect(tokenOf(parseToken(course, token))).toBe(token);
});

test('in Go, every third seed holds goroutines', () => {
  const { test: search, steered } = planned(['3B'], { isGo: true }).at(-1);
  expect([1000, 1001, 1002].map((seed) => tokenOf(searchRun(search, seed, steered.holds)))).toEqual([
    `3B/search@1000v${EDITION}`,
    `3B/search@1001v${EDITION}`,
    `3B/search@1002v${EDITION}~holds.1`,
  ]);
});

test.for([
  ['gossip-glomers', [1, 2, 3, 4, 5, 6]],
  ['2026', [1]],
] as const)('without a search, a test of the course %s gets further seeds instead', ([id, seeds]) => {
  const own = findCourse(id);
  expect(withSeedsInstead([{ test: own.tests[0], seed: 1 }], own).map(({ seed }) => seed)).toEqual(seeds);
});

test('every part of every lab has a search', () => {
  const parts = COURSES.flatMap(({ parts, tests, fuzzTests }) =>
    tests.some(({ entry }) => entry.standalone) || tests.length === 0
      ? []
      : parts.filter(({ id }) => !fuzzTests.some((each) => isSearch(each) && partOf(each.id) === id)),
  );
  expect(parts).toEqual([]);
  expect(SEARCHES.filter(({ searchRuns }) => !(searchRuns.typeScript > 0 && searchRuns.go > 0))).toEqual([]);
});

test.each([
  [`3B/search@7v${EDITION}~without.0`, [0]],
  [`3B/search@7v${EDITION}~without.1-2.4.6-9`, [1, 2, 4, 6, 7, 8, 9]],
  [`3B/search@9v${EDITION}~holds.1~without.3.5`, [3, 5]],
])('the token %s names its omitted faults', (token, omittedFaults) => {
  const plannedRun = parseToken(course, token);
  expect(plannedRun.variation.omittedFaults).toEqual(omittedFaults);
  expect(tokenOf(plannedRun)).toBe(token);
});

test.each(['~without.', '~without.3-', '~without.x', '~without.99999', '~without.1~holds.1'])(
  'a token that ends with %s is refused',
  (end) => expect(() => parseToken(course, `3B/search@7${end}`)).toThrow('is not a replay token'),
);

test.each(['9-3', '3-5-9'])('the range %s of omitted faults is refused', (range) => {
  expect(() => parseToken(course, `3B/search@7~without.${range}`)).toThrow(`'${range}' is not a range of faults`);
});
