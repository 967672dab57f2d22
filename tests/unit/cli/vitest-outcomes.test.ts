import { expect, test } from 'vitest';
import { outcomesFor } from '../../../src/cli/vitest/run-chosen.ts';
import { causesOf } from '../../../src/report/causes.ts';
import { documentOf, failure, part, run } from '../report/nasty-document.ts';

const PASSED = { status: 'passed' };
const FAILED = { status: 'failed', failure: failure() };
const UNDECIDED = { status: 'inconclusive', failure: failure({ kind: 'vacuous' }) };
const unmade = (skipReason) => ({ status: 'skipped', skipReason });

/** @param tests the runs of each test of one part. */
function verdictsOn(tests) {
  const ids = tests.map((_, place) => `2A/test-${place}`);
  const runs = tests.flatMap((seeds, place) => seeds.map((facts, seed) => run({ id: ids[place], seed, ...facts })));
  const document = documentOf([part('2A', runs)]);
  return Object.values(outcomesFor(ids, document, causesOf(document))).map(({ verdict }) => verdict);
}

test.for([
  ['passes with each seed', 'passed', [PASSED, PASSED]],
  ['fails with one seed', 'failed', [PASSED, FAILED]],
  ['has no verdict for one seed', 'failed', [PASSED, UNDECIDED]],
  ['has had no run', 'skipped', [unmade('stall')]],
  ['has passed so far, but lacks a run', 'skipped', [PASSED, unmade('stall')]],
  ['lacks only a run that costs no points', 'passed', [PASSED, unmade('budget')]],
])('beside a failure, a test that %s counts as %s in Vitest', ([, verdict, seeds]) => {
  expect(verdictsOn([[FAILED], seeds])).toEqual(['failed', verdict]);
});

test('Vitest fails if labs test would, although no test has failed', () => {
  expect(verdictsOn([[PASSED], [unmade('stall')]])).toEqual(['passed', 'failed']);
});
