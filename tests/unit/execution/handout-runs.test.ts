import { describe, expect, test } from 'vitest';
import { untestedGoNote } from '../../../src/execution/seeking-races.ts';
import { COURSE_NAMES, nameOf, OURS, originals, PIPE, playAll, runWith, TERMINAL } from './scheduled.ts';

const FIRST_ROUND = COURSE_NAMES.map((name) => `${name} 1`);

/** The further seeds of tests whose runs all end in the given way. */
function bought(runs) {
  const { made } = playAll([OURS[0], ...originals(Object.keys(runs))], PIPE, ({ test }) => runs[test.title]);
  return made.filter(({ isAdded }) => isAdded).map(nameOf);
}

/** The runs of 3A in their order, if those with these names do not simply pass. */
function madeWith(runs, rules = PIPE, handout = originals()) {
  return playAll([...OURS, ...handout], rules, (each) => runs[nameOf(each)]).made.map(nameOf);
}

test('cheap tests get all their seeds beside one that is too dear, and a run on the real clock gets none', () => {
  const runs = { Dear: runWith('passed', 1e8), Cheap: runWith('passed', 100), Real: runWith('passed', 0) };
  expect(bought(runs)).toEqual(['Cheap 2', 'Cheap 3', 'Cheap 4']);
});

test('after a failure, only the failing tests get more seeds', () => {
  expect(bought({ Good: runWith(), Bad: runWith('failed') })).toEqual(['Bad 2', 'Bad 3', 'Bad 4']);
});

test('a test that hangs gets more seeds only if it is cheap', () => {
  const runs = { Good: runWith(), Blocks: runWith('timeout', 30), Polls: runWith('timeout', 1e6) };
  expect(bought(runs)).toEqual(['Blocks 2', 'Blocks 3', 'Blocks 4']);
});

test('the port of a failed test runs first and keeps its seeds, and the port of a passed one has only one', () => {
  const made = madeWith({ 'TestManyElections3A 1': runWith('failed') }).filter((name) => !name.startsWith('Test'));
  expect(made.slice(0, 3)).toEqual(['many-elections 1', 'initial-election 1', 're-election 1']);
  expect(made).toContain('many-elections 3');
  expect(made).not.toContain('initial-election 2');
});

test('a passing test gets more seeds if its port fails the course’s checks, although another test has failed', () => {
  const seedsIf = (port) => {
    const made = madeWith({ 'TestInitialElection3A 1': runWith('failed'), 're-election 1': port });
    return made.filter((name) => name.startsWith('TestReElection3A')).length;
  };
  expect([runWith('crashed'), { ...runWith('failed'), courseStatus: 'passed' }].map(seedsIf)).toEqual([20, 1]);
});

test('in WebAssembly, each test of the handout follows its port, before any stricter test', () => {
  const ports = ['initial-election 1', 're-election 1', 'many-elections 1'];
  const made = madeWith({}, PIPE, originals(COURSE_NAMES, 'wasm'));
  expect(made.slice(0, 6)).toEqual(ports.flatMap((port, at) => [port, FIRST_ROUND[at]]));
});

describe('in a terminal', () => {
  const failing = { 'TestReElection3A 1': runWith('failed') };

  test('a failure of the course’s test leaves the first round, and the port that may explain it', () => {
    expect(madeWith(failing, TERMINAL)).toEqual([...FIRST_ROUND, 're-election 1']);
  });

  test('an error without a place gets a small budget of stricter tests', () => {
    const runOf = (each) => failing[nameOf(each)] ?? runWith('passed', 10_000);
    const { made } = playAll([...OURS, ...originals()], { ...TERMINAL, seeksPlace: true }, runOf);
    expect(made.filter(({ test, seed }) => test.isExtra && seed === 1)).toHaveLength(3);
  });

  test('a panic needs no port, unless its stack gives no place', () => {
    const panics = { 'TestReElection3A 1': runWith('crashed', 1_000, { thrown: 'panic' }) };
    expect(madeWith(panics, TERMINAL)).toEqual(FIRST_ROUND);
    expect(madeWith(panics, { ...TERMINAL, seeksPlace: true })).toContain('re-election 1');
  });

  test('a hang ends the round', () => {
    expect(madeWith({ [FIRST_ROUND[0]]: runWith('timeout') }, TERMINAL)).toEqual([
      FIRST_ROUND[0],
      'initial-election 1',
    ]);
  });

  test('an overdue native run is given up if its port only repeats itself, and otherwise goes on', () => {
    const handout = originals();
    const rules = { ...TERMINAL, overdue: new Set([handout[1]]) };
    const repeats = { 're-election 1': runWith('inconclusive', 1_000, { cause: 'repeats' }) };
    expect(madeWith(repeats, rules, handout)).toEqual([FIRST_ROUND[0], 're-election 1']);
    expect(madeWith({}, rules, handout).sort()).toEqual(madeWith({}).sort());
  });

  test('an overdue native run whose port hangs is given up only after another test has failed', () => {
    const handout = originals();
    const rules = { ...TERMINAL, overdue: new Set([handout[1]]) };
    const hangs = { 're-election 1': runWith('timeout', 1_000, { kind: 'liveness' }) };
    expect(madeWith(hangs, rules, handout)).toContain(FIRST_ROUND[1]);
    expect(madeWith({ ...hangs, [FIRST_ROUND[0]]: runWith('failed') }, rules, handout)).not.toContain(FIRST_ROUND[1]);
  });

  test('an overdue native run goes on if its port has only missed a deadline that the tester has, too', () => {
    const handout = originals();
    const runs = {
      [FIRST_ROUND[0]]: runWith('failed'),
      're-election 1': runWith('failed', 1_000, { kind: 'liveness' }),
    };
    expect(madeWith(runs, { ...TERMINAL, overdue: new Set([handout[1]]) }, handout)).toContain(FIRST_ROUND[1]);
  });

  test('a stricter failure stops nothing', () => {
    const runs = { 'two-candidates 1': runWith('failed') };
    expect(madeWith(runs, TERMINAL)).toEqual(madeWith(runs, PIPE));
  });
});

test('the report says what an untested Go turns off', () => {
  expect(untestedGoNote('1.99rc1', OURS)).toEqual([expect.stringContaining('does not look for data races')]);
  expect([...untestedGoNote('1.22.1', OURS), ...untestedGoNote(undefined, OURS)]).toEqual([]);
});
