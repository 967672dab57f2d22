import { describe, expect, test } from 'vitest';
import { killed } from '../../../../src/languages/go/go-test/messages.ts';
import { blameNatively } from '../../../../src/languages/go/native/blame-natively.ts';
import { decodeHold, drawnHolds } from '../../../../src/languages/go/native/hold-plan.ts';
import { blameHold } from '../../../../src/runner/execution/holds/blame-hold.ts';
import { withHoldRuns } from '../../../../src/runner/execution/holds/hold-runs.ts';
import { isHeldOriginal } from '../../../../src/runner/verdict/run-result.ts';
import { judgeRun } from '../../../../src/runner/verdict/run-rulings.ts';
import { nameOf, OURS, originals, playAll, runWith, SEARCHING } from '../../runner/execution/scheduled.ts';

const HOLDS = Array.from({ length: 100 }, (_, at) => ({ hold: { at: `a.go:${at}`, ms: 5 }, atMs: at, after: '' }));

describe('the search for the deciding pause', () => {
  const replays = {
    withoutHolds: async () => false,
    holds: async () => HOLDS,
    withFirst: async (count) => count > 37,
    passings: async (taken) => [taken],
    withOnly: async () => true,
  };

  test.each([
    ['confirmed', 'it fails alone', {}],
    ['last needed', 'it passes alone', { withOnly: async () => false }],
    ['last needed', 'a longer one passes', { withOnly: async ({ hold }) => hold.ms === 5 }],
    ['last needed', 'another seed fails without holds', { withoutHolds: async (offset) => offset === 4 }],
    ['deadline', 'the test does not wait so long', { missesDeadline: async () => true }],
    ['sleep', 'the test passes if it sleeps longer', { outlastsSleep: async () => true }],
  ])('answers "%s" if %s', async (kind, _, changes) => {
    expect(await blameHold({ ...replays, ...changes })).toMatchObject({ kind, pause: HOLDS[37] });
  });

  test('names no pause if the run fails anyway, or a replay has no verdict', async () => {
    expect(await blameHold({ ...replays, withoutHolds: async () => true })).toEqual({ kind: 'needless' });
    expect(await blameHold({ ...replays, withFirst: async () => undefined })).toEqual({ kind: 'unknown' });
  });

  test('lets only one replay of a hang reach the test’s timeout', async () => {
    const timeoutMs = 600_000;
    const hangsMs = [];
    const failed = {
      plan: { kind: 'pauses' },
      end: { ...killed('timeout'), nowMs: timeoutMs },
      hasKnownDeadlines: true,
    };
    const blame = await blameNatively(failed, async ({ holds, trial }) => {
      if (holds.holdsMax <= 37 || holds.kind === 'passings') return { ...killed(0), nowMs: 1_000, holds: HOLDS };
      hangsMs.push(trial.limitMs ?? timeoutMs);
      return { ...killed('timeout'), holds: HOLDS };
    });
    expect(blame.kind).toBe('confirmed');
    expect(hangsMs.filter((ms) => ms > 20_000)).toEqual([timeoutMs]);
  });
});

describe('the course’s tests with holds', () => {
  const plan = [...OURS, ...withHoldRuns(originals(), () => 1)];
  const others = ({ made }) => made.filter((each) => !isHeldOriginal(each)).map(nameOf);

  test('share the budget of the further seeds', () => {
    const { made } = playAll(plan, SEARCHING, ({ test }) => test.original && runWith('passed', 50_000));
    const further = made.filter(({ test, seed }) => test.original && seed > 1);
    expect(further.map(isHeldOriginal)).toEqual([false, false, false, true, true]);
  });

  test('end at a test’s first failure, which changes no other run', () => {
    const failing = playAll(plan, SEARCHING, (each) => (isHeldOriginal(each) ? runWith('failed') : undefined));
    expect(failing.made.filter(isHeldOriginal)).toHaveLength(originals().length);
    expect(others(failing)).toEqual(others(playAll(plan, SEARCHING, () => undefined)));
  });

  test('do not run while one of them fails without holds', () => {
    const { made } = playAll(plan, SEARCHING, (each) =>
      nameOf(each) === 'TestReElection3A 2' ? runWith('failed') : undefined,
    );
    expect(made.filter(isHeldOriginal)).toEqual([]);
  });

  test.each([runWith('oom', 0), { ...runWith('failed', 0), realClock: 'the test used a signal' }])(
    'do not fail by a run that cannot be replayed ($status)',
    async (run) => {
      const judged = await judgeRun(plan.find(isHeldOriginal), run);
      expect(judged).toMatchObject({ status: 'passed', failure: null, uncounted: 'undecided' });
    },
  );

  test.each([
    ['yields', '/src/kvraft1', 'TestSpeed4B'],
    ['yields', '/src/raft1', 'TestBasicAgree3B'],
    ['short pauses', '/src/kvraft1/rsm', 'TestBasic4A'],
    ['pauses', '/src/kvraft', 'TestBasic4A'],
  ])('get %s in %s/%s', (kind, folder, name) => {
    expect(drawnHolds({ folder, name, seed: 1 }, []).kind).toBe(kind);
  });

  test('ignore a report that is too short', () => {
    expect(decodeHold(Buffer.alloc(3), 0)).toBeUndefined();
  });
});
