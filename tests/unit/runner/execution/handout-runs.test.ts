import { describe, expect, test } from 'vitest';
import { untestedGoNote } from '../../../../src/round/plan/seeking-races.ts';
import { schedule } from '../../../../src/runner/execution/schedule/schedule.ts';
import { COURSE_NAMES, nameOf, OURS, originals, PIPE, playAll, runWith, SEARCHING, TERMINAL } from './scheduled.ts';

const FIRST_ROUND = COURSE_NAMES.map((name) => `${name} 1`);

/** The further seeds of tests whose runs all end in the given way. */
function bought(runs, rules = PIPE) {
  const { made } = playAll([OURS[0], ...originals(Object.keys(runs))], rules, ({ test }) => runs[test.title]);
  return made.filter(({ isAdded }) => isAdded).map(nameOf);
}

/** The runs of 3A in their order, if those with these names do not simply pass. */
function madeWith(runs, rules = PIPE, handout = originals()) {
  return playAll([...OURS, ...handout], rules, (each) => runs[nameOf(each)]).made.map(nameOf);
}

test('passing tests get further seeds only with --search', () => {
  expect(bought({ Good: runWith() })).toEqual([]);
  expect(bought({ Good: runWith() }, SEARCHING)).toEqual(['Good 2', 'Good 3', 'Good 4']);
});

test('cheap tests get all their seeds beside one that is too dear, and a run on the real clock gets none', () => {
  const runs = { Dear: runWith('passed', 1e8), Cheap: runWith('passed', 100), Real: runWith('passed', 0) };
  expect(bought(runs, SEARCHING)).toEqual(['Cheap 2', 'Cheap 3', 'Cheap 4']);
});

test('after a failure, only the failing tests get more seeds', () => {
  for (const rules of [PIPE, SEARCHING])
    expect(bought({ Good: runWith(), Bad: runWith('failed') }, rules)).toEqual(['Bad 2', 'Bad 3', 'Bad 4']);
});

test('a test that hangs gets more seeds only if it is cheap', () => {
  const runs = { Good: runWith(), Blocks: runWith('timeout', 30), Polls: runWith('timeout', 1e6) };
  expect(bought(runs)).toEqual(['Blocks 2', 'Blocks 3', 'Blocks 4']);
});

test.each(['native', 'wasm'])('on the machine "%s", the course’s tests come before all of ours', (machine) => {
  expect(madeWith({}, PIPE, originals(COURSE_NAMES, machine))).toEqual([...FIRST_ROUND, ...madeWith({}, PIPE, [])]);
});

test.each([
  ['one of the course’s tests', { 'TestManyElections3A 1': runWith('failed') }, false],
  ['one of our tests', { 're-election 1': runWith('crashed') }, true],
])('a failure of %s changes no run of the other suite', (_, runs, isOfCourse) => {
  const ofOther = (made) => made.filter((name) => name.startsWith('Test') === isOfCourse);
  expect(ofOther(madeWith(runs))).toEqual(ofOther(madeWith({})));
});

describe('in a terminal', () => {
  const failing = { 'TestReElection3A 1': runWith('failed') };

  const plan = [...OURS, ...originals()];
  const named = (name: string) => plan.find((each) => nameOf(each) === name);
  /** The schedule after only these runs have ended. */
  const after = (runs, rules = TERMINAL) => {
    const ended = Object.entries(runs).map(([name, run]) => [named(name), { plannedRun: named(name), run, work: 1 }]);
    return schedule(plan, new Map(ended), rules);
  };

  test('a failure of the course’s test leaves only the first round', () => {
    expect(madeWith(failing, TERMINAL)).toEqual(FIRST_ROUND);
  });

  test('a hang ends the round', () => {
    expect(madeWith({ [FIRST_ROUND[0]]: runWith('timeout') }, TERMINAL)).toEqual([FIRST_ROUND[0]]);
  });

  test('when the time is up, the runs that have ended count, and even an earlier test is given up', () => {
    expect(after(failing)).toMatchObject({ isStopping: true, due: [named(FIRST_ROUND[0]), named(FIRST_ROUND[2])] });
    const { due, results } = after({ ...failing, [FIRST_ROUND[2]]: runWith() }, { ...TERMINAL, isOutOfTime: true });
    expect(due).toEqual([]);
    expect(FIRST_ROUND.map((name) => results.get(named(name)).run.status)).toEqual(['skipped', 'failed', 'passed']);
  });

  test('no time runs out in a pipe, with --bail, or before the course’s verdict is in', () => {
    expect(after(failing, PIPE).isStopping).toBe(false);
    expect(after(failing, { stopsAt: 'any' }).isStopping).toBe(false);
    expect(after({ 'two-candidates 1': runWith('failed') }).isStopping).toBe(false);
  });

  test('a stricter failure ends the command, after the course’s tests', () => {
    const made = madeWith({ 'two-candidates 1': runWith('failed') }, TERMINAL);
    expect(made.filter((name) => name.startsWith('Test'))).toEqual(FIRST_ROUND);
    expect(made.at(-1)).toBe('two-candidates 1');
    expect(made).not.toContain('initial-election 1');
  });

  test('without the handout’s tests, a stricter check that fails leaves the first round', () => {
    const runs = { 'initial-election 1': { ...runWith('failed'), courseStatus: 'passed' } };
    expect(madeWith(runs, TERMINAL, [])).toEqual(['initial-election 1', 're-election 1', 'many-elections 1']);
  });

  test('a passing part gets the runs of a pipe, with the ports after the stricter tests', () => {
    const made = madeWith({}, TERMINAL);
    expect(made.toSorted()).toEqual(madeWith({}).toSorted());
    const lastStricter = OURS.findLast(({ test, seed }) => test.isExtra && test.kind !== 'search' && seed === 1);
    expect(made.indexOf('initial-election 1')).toBeGreaterThan(made.indexOf(nameOf(lastStricter)));
  });
});

test('the report says what an untested Go turns off, and how to get another', () => {
  expect(untestedGoNote('1.99rc1', OURS)).toEqual([
    expect.stringMatching(/not look for data races.*`go env -w GOTOOLCHAIN=go1/),
  ]);
  expect([...untestedGoNote('1.27.1', OURS), ...untestedGoNote(undefined, OURS)]).toEqual([]);
});
