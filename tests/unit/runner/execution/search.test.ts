import { expect, test } from 'vitest';
import { findCourse } from '../../../../src/labs/courses/registry.ts';
import { planRuns } from '../../../../src/runner/execution/plan.ts';
import { RunHistory } from '../../../../src/runner/execution/run-history.ts';
import { withEffort } from '../../../../src/runner/execution/search/finds.ts';
import { KnownCauses } from '../../../../src/runner/execution/search/known-causes.ts';
import { Search } from '../../../../src/runner/execution/search/search.ts';
import { withSearchRuns } from '../../../../src/runner/execution/search/search-runs.ts';
import { parseToken, tokenOf } from '../../../../src/runner/execution/token.ts';
import { EMPTY_RUN } from '../../../../src/runner/verdict/run-result.ts';
import { STEP_RULES } from '../../../../src/testkit/raft/step-rules/statements.ts';
import { aimOf } from '../../../../src/testkit/search/counterexamples/aim-of.ts';
import { premisesAgainst } from '../../../../src/testkit/search/counterexamples/schedules.ts';
import { folderWith } from '../../../cli/labs.ts';

const course = findCourse('2026');
const { test: scenario } = parseToken(course, '3B/search@1');
const passed = (rules) => ({ ...EMPTY_RUN, status: 'passed', failure: null, rules });
const broken = (rule, attempts = 1) => ({ premises: [], broken: { rule, isOfEntries: true, attempts } });
const failed = (property, rules) => ({ ...passed(rules), status: 'failed', failure: { property, stack: '' } });

/** The aims of a search whose runs all end alike. */
function aimsOf(run, length: number) {
  const search = new Search({ scenarios: [scenario], seed: 1000, holds: false });
  const seeds = Array.from({ length }, (_, place) => {
    const { seed } = search.runAt(place);
    search.note(place, run);
    return seed;
  });
  expect(new Set(seeds).size).toBe(length);
  return { aims: seeds.map((seed) => aimOf(seed, scenario.premises)), search };
}

test('every rule has a schedule that turns its violation into harm', () => {
  expect(Object.keys(STEP_RULES).filter((rule) => premisesAgainst(rule, true).length === 0)).toEqual([]);
});

test('a search prefers the premise that has not held, and tells that it never has', () => {
  const { aims, search } = aimsOf(passed({ premises: scenario.premises.filter((each) => each !== 'old-entry') }), 12);
  expect(aims.slice(4).filter(Boolean).slice(0, 3)).toEqual(['old-entry', 'old-entry', 'old-entry']);
  expect(search.premises).toMatchObject([{ unreached: ['old-entry'] }]);
});

test('a rule that was broken without harm gets twelve runs, and one that has done harm gets none', () => {
  const { aims } = aimsOf(passed(broken('raft.leader-completeness/truncate-on-conflict')), 17);
  expect(aims.slice(4)).toEqual([...Array(12).fill('overtaken-append'), undefined]);
  expect(aimsOf(passed(), 40).aims.slice(4)).toContain('overtaken-append');
  expect(aimsOf(failed('a', broken('raft.leader-completeness/truncate-on-conflict')), 40).aims.slice(4)).not.toContain(
    'overtaken-append',
  );
});

test('a search waits for results, but not for those of its last few runs', () => {
  const search = new Search({ scenarios: [scenario], seed: 1, holds: false });
  expect([3, 4].map((place) => search.runAt(place) !== undefined)).toEqual([true, false]);
  search.note(0, undefined);
  expect(search.runAt(4)).toBeDefined();
});

test('the broken rule tells causes apart, and the property only where there is none', () => {
  const causes = new KnownCauses();
  const runs = [
    failed('a'),
    failed('a'),
    failed('a', broken('raft.leader-completeness/own-term')),
    failed('b', broken('raft.leader-completeness/own-term')),
    failed('c'),
  ];
  expect(runs.map((run) => causes.add({ test: scenario, seed: 1 }, run))).toEqual([true, false, true, false, true]);
});

test('a note says how hard all runs have tried', () => {
  const noted = (attempts) => ({
    run: {
      ...passed(broken('raft.leader-completeness/own-term', attempts)),
      findings: [{ reason: 'suspicion', key: 'suspicion raft.leader-completeness/own-term' }],
    },
  });
  expect(withEffort([noted(3), noted(2)])[0].run.findings[0].remarks).toEqual([
    { kind: 'harmless-attempts', text: 'labs aimed 5 schedules of faults at this mistake, in 2 runs, without harm' },
  ]);
});

test('a find is remembered for its folder, until it passes', () => {
  const folder = folderWith({});
  const tests = planRuns({ course, parts: ['3B'], pattern: undefined, seed: 1, seeds: 1 });
  const plannedRuns = withSearchRuns(tests, course, undefined, false);
  const find = parseToken(course, '3B/search@77~without.2-5');
  const remembered = (where: string) =>
    [...new RunHistory(where).remembered(plannedRuns, course).values()].map(tokenOf);
  new RunHistory(folder).note([{ plannedRun: find, run: failed('a'), isFind: true }]);
  expect(remembered(folder)).toEqual([tokenOf(find)]);
  expect(remembered(folderWith({}))).toEqual([]);
  new RunHistory(folder).note([{ plannedRun: find, run: passed() }]);
  expect(remembered(folder)).toEqual([]);
});

test('a note does not get the effort that was aimed at another rule', () => {
  const run = {
    ...passed(broken('raft.one-vote-per-term')),
    findings: [{ reason: 'suspicion', key: 'suspicion raft.leader-completeness/own-term' }],
  };
  expect(withEffort([{ run }])).toEqual([{ run }]);
});
