import { describe, expect, test } from 'vitest';
import { schedule } from '../../../src/execution/schedule/schedule.ts';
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

test('the port of a failed test runs first', () => {
  const made = madeWith({ 'TestManyElections3A 1': runWith('failed') }).filter((name) => !name.startsWith('Test'));
  expect(made.slice(0, 3)).toEqual(['many-elections 1', 'initial-election 1', 're-election 1']);
});

test('a passing test gets more seeds if its port fails the course’s checks, although another test has failed', () => {
  const seedsIf = (port) => {
    const made = madeWith({ 'TestInitialElection3A 1': runWith('failed'), 're-election 1': port });
    return made.filter((name) => name.startsWith('TestReElection3A')).length;
  };
  expect([runWith('crashed'), { ...runWith('failed'), courseStatus: 'passed' }].map(seedsIf)).toEqual([20, 1]);
});

test('in WebAssembly, each of Raft’s tests follows its port, before any stricter test', () => {
  const ports = ['initial-election 1', 're-election 1', 'many-elections 1'];
  const made = madeWith({}, PIPE, originals(COURSE_NAMES, 'wasm'));
  expect(made.slice(0, 6)).toEqual(ports.flatMap((port, at) => [port, FIRST_ROUND[at]]));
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

  test('an error without a place gets the port of the first failing test', () => {
    const both = { ...failing, 'TestManyElections3A 1': runWith('failed') };
    expect(madeWith(both, { ...TERMINAL, seeksPlace: true })).toEqual([...FIRST_ROUND, 're-election 1']);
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

  test('the port that looks for a place runs although the time is up', () => {
    const { due } = after(failing, { ...TERMINAL, isOutOfTime: true, seeksPlace: true });
    expect(due.map(nameOf)).toEqual(['re-election 1']);
  });

  test('no time runs out in a pipe, with --bail, or before the course’s verdict is in', () => {
    expect(after(failing, PIPE).isStopping).toBe(false);
    expect(after(failing, { stopsAt: 'any' }).isStopping).toBe(false);
    expect(after({ 'two-candidates 1': runWith('failed') }).isStopping).toBe(false);
  });

  test('an overdue native run is given up if its port only repeats itself, and otherwise goes on', () => {
    const handout = originals();
    const rules = { ...TERMINAL, overdue: new Set([handout[1]]) };
    const repeats = { 're-election 1': runWith('inconclusive', 1_000, { cause: 'repeats' }) };
    expect(madeWith(repeats, rules, handout)).toEqual([FIRST_ROUND[0], 're-election 1']);
    expect(madeWith({}, rules, handout).sort()).toEqual(madeWith({}).sort());
  });

  test('a stricter failure ends the command, after all seeds of the course’s tests', () => {
    const made = madeWith({ 'two-candidates 1': runWith('failed') }, TERMINAL);
    expect(made.filter((name) => name.startsWith('Test'))).toHaveLength(12);
    expect(made.at(-1)).toBe('two-candidates 1');
    expect(made).not.toContain('initial-election 1');
  });

  test('without the handout’s tests, a stricter check that fails leaves the first round', () => {
    const runs = { 'initial-election 1': { ...runWith('failed'), courseStatus: 'passed' } };
    expect(madeWith(runs, TERMINAL, [])).toEqual(['initial-election 1', 're-election 1', 'many-elections 1']);
  });

  test('a passing test still gets more seeds if its port fails the course’s checks', () => {
    const made = madeWith({ 're-election 1': runWith('failed') }, TERMINAL);
    expect(made.slice(made.indexOf('re-election 1') + 1)).toEqual(
      Array.from({ length: 16 }, (_, at) => `TestReElection3A ${at + 5}`),
    );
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
