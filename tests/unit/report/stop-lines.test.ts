import { Chalk } from 'chalk';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fitScreen } from '../../../src/base/fit-screen.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { causesOf } from '../../../src/report/causes.ts';
import { stopLines } from '../../../src/report/closing-lines.ts';
import { makeDocument } from '../../../src/report/document.ts';
import { closingText } from '../../../src/report/formats/list.ts';
import { text } from '../../../src/report/formats/text.ts';
import { noteLastRun } from '../../../src/round/last-run.ts';
import { makePlan } from '../../../src/round/plan/make-plan.ts';
import { runContext } from '../../../src/round/plan/plan.ts';
import { schedule } from '../../../src/runner/execution/schedule/schedule.ts';
import { isPending, skippedResult } from '../../../src/runner/verdict/run-result.ts';
import { judgeOriginalRun } from '../../../src/runner/verdict/run-rulings.ts';
import { folderWith } from '../../cli/labs.ts';
import { checkProperty } from '../../property.ts';
import { nameOf, OURS, originals, PIPE, playAll, runWith, TERMINAL } from '../runner/execution/scheduled.ts';

const context = runContext(makePlan('list', [], { course: '2026', submission: packagePath('reference', 'labs') }));
const PLAIN = new Chalk({ level: 0 });
const CLOSING = {
  terminal: { columns: 80, labs: 'labs' },
  next: [{ command: 'labs explain', purpose: 'shows what led to this error' }],
};
const FAILS = runWith('failed');

/** The report on 3A if the runs with these names do not simply pass. */
function reportOn(runs, { handout = originals(), rules = { ...TERMINAL, addsSeeds: 'to all' } } = {}) {
  const runOf = (each) => judgeOriginalRun(each.test, runs[nameOf(each)] ?? runWith());
  return makeDocument(playAll([...OURS, ...handout], rules, runOf).results, context);
}

const linesOf = (document, closing = CLOSING) =>
  fitScreen(stopLines(document, causesOf(document), PLAIN, closing), { rows: 24, columns: closing.terminal?.columns });
const verdictOf = (document) => linesOf(document).slice(0, -2).join('').replace(/ {2}/g, ' ');

test('failures of the course’s tests give one verdict and one command, without points or skipped tests', () => {
  expect(linesOf(reportOn({ 'TestReElection3A 1': FAILS, 'TestManyElections3A 1': FAILS }))).toEqual([
    '✗ 3A: 2 of the course’s 3 tests fail: TestReElection3A, TestManyElections3A. Our',
    '  tests run once these pass.',
    '',
    'next: labs explain   # shows what led to this error',
  ]);
});

test.each([
  [
    { 'TestInitialElection3A 1': runWith('timeout') },
    '✗ 3A: TestInitialElection3A fails; 2 of the course’s 3 tests did not run.',
  ],
  [
    { 'TestReElection3A 3': FAILS },
    '✗ 3A: 1 of the course’s 3 tests fails: TestReElection3A, in 1 of 3 runs. Our tests run once it passes.',
  ],
  [{ 'two-candidates 1': FAILS }, '✗ 3A: the course’s 3 tests pass, but our stricter test 3A/two-candidates fails.'],
  [{ 're-election 1': FAILS }, '✗ 3A: the course’s 3 tests pass, but our test 3A/re-election fails.'],
])('verdict %# says what has failed', (runs, verdict) => {
  expect(verdictOf(reportOn(runs))).toBe(verdict);
});

test('an interruption gives no tick while seeds of the course’s tests are to come', () => {
  const handout = originals();
  const ended = handout.map((plannedRun) => [
    plannedRun,
    { plannedRun, run: judgeOriginalRun(plannedRun.test, runWith()), work: 1 },
  ]);
  const results = [
    ...schedule([...OURS, ...handout], new Map(ended), { ...TERMINAL, addsSeeds: 'to all' }).results.values(),
  ].map((each) => (isPending(each.run) ? skippedResult(each.plannedRun, 'interrupted') : each));
  expect(verdictOf(makeDocument(results, context))).toBe('– 3A: the course’s 3 tests pass so far.');
});

test('without the handout’s tests, no verdict speaks of our versions or of Go’s names', () => {
  const runs = { 're-election 1': { ...FAILS, courseStatus: 'passed' } };
  expect(verdictOf(reportOn(runs, { handout: [] }))).toBe(
    '✗ 3A: the course’s 3 tests pass so far, but 3A/re-election fails one of our stricter checks.',
  );
  const stopped = { 're-election 2': runWith('inconclusive', 1_000, { cause: 'repeats' }) };
  for (const each of [{}, { 're-election 1': FAILS }, stopped])
    expect(text.render(reportOn(each, { handout: [], rules: PIPE }))).not.toMatch(/our version|Test[A-Z]/);
});

test('the verdict on a single test names it once', () => {
  const runs = OURS.filter((each) => nameOf(each).startsWith('re-election '));
  const { results } = playAll(runs, TERMINAL, () => ({ ...FAILS, courseStatus: 'passed' }));
  expect(verdictOf(makeDocument(results, context))).toMatch(/3A\/re-election passes( so far)?, but it fails one of/);
});

test('the verdict of a pipe quotes the tester, unless the error above it has done so', () => {
  const runs = {
    'TestReElection3A 1': runWith('failed', 1_000, { message: 'no leader' }),
    'TestManyElections3A 1': runWith('failed', 1_000, { message: 'two leaders' }),
  };
  expect(text.render(reportOn(runs, { rules: PIPE }))).toContain(
    '    TestReElection3A fails 1 of 4 runs\n    TestManyElections3A fails 1 of 4 runs: two leaders\n',
  );
});

checkProperty(
  'the last rows are at most four, of 80 columns',
  fc.property(fc.array(fc.tuple(fc.integer({ min: 5, max: 70 }), fc.boolean()), { maxLength: 12 }), (drawn) => {
    const tests = [[70, true], ...drawn].map(([length, fails], at) => ({
      name: `Test${at}`.padEnd(length, 'x'),
      fails,
    }));
    const runs = Object.fromEntries(tests.flatMap(({ name, fails }) => (fails ? [[`${name} 1`, FAILS]] : [])));
    const document = reportOn(runs, { handout: originals(tests.map(({ name }) => name)) });
    const lines = linesOf(document, { ...CLOSING, changes: ['fixed: TestBackup3B'] });
    expect(lines.length).toBeLessThanOrEqual(4);
    expect(lines.filter(({ length }) => length > 80)).toEqual([]);
  }),
  30,
);

test('each test is called fixed once, when it has passed again', () => {
  const folder = folderWith({});
  const fixedIn = (document) => noteLastRun(folder, document, causesOf(document), {}).fixed;
  fixedIn(reportOn({ 'TestReElection3A 1': FAILS, 're-election 1': FAILS }, { rules: PIPE }));
  expect(fixedIn(reportOn({ 'TestManyElections3A 1': FAILS }))).toEqual(['TestReElection3A']);
  expect(fixedIn(reportOn({}))).toEqual(['3A/re-election', 'TestManyElections3A']);
});

test('the list of tests ends with the same verdict and command', () => {
  const document = reportOn({ 'TestReElection3A 1': FAILS });
  const lines = closingText(document, PLAIN, { ...CLOSING, hasStopped: true })
    .trimEnd()
    .split('\n');
  expect(lines.slice(-linesOf(document).length)).toEqual(linesOf(document));
});
