import { describe, expect, it } from 'vitest';
import { lossesOf } from '../../../../src/class/grades/adjusted-points.ts';
import { judge } from '../../../../src/report/judgement.ts';
import { outcomesOf, undecidedNote } from '../../../../src/report/test-outcome.ts';
import { gradeOf, SPEC } from './small-class.ts';

const DEADLINE = '2026-10-01T23:59:00Z';
const HOUR_MS = 3_600_000;

describe('the grade of a submission', () => {
  it('has the points of the tests that pass with every seed, by the rule of the class', () => {
    const fate = ({ testId, seed }: { testId: string; seed: number }) =>
      testId === '2A/re-election' && seed === 2 ? ('failed' as const) : ('passed' as const);
    expect(gradeOf({ fate })).toMatchObject({ status: 'graded', earned: 2, points: 3, score: 2 });
    expect(gradeOf({ fate }, { ...SPEC, rule: { kind: 'proportional' } })).toMatchObject({ earned: 2.67, score: 2.67 });
    expect(gradeOf({ fate }).tests.map(({ status, passed, runs }) => [status, passed, runs])).toEqual([
      ['passed', 3, 3],
      ['failed', 1, 2],
    ]);
  });

  it('is multiplied by what lateness leaves of it', () => {
    const latePolicy = { deadline: DEADLINE, graceMinutes: 0, lateDays: 0, penaltyPerDay: 0.25 };
    const late = { fate: () => 'passed' as const, submittedAtMs: Date.parse(DEADLINE) + HOUR_MS };
    expect(gradeOf(late, { ...SPEC, latePolicy })).toMatchObject({ earned: 3, score: 2.25, late: { factor: 0.75 } });
    expect(gradeOf(late)).toMatchObject({ earned: 3, score: 3, late: null });
  });

  it('is open while a run is missing or the harness was at fault, and no score is given or taken', () => {
    const open = { status: 'incomplete', score: null };
    expect(gradeOf({ fate: ({ seed }) => (seed === 1 ? undefined : 'passed') })).toMatchObject(open);
    expect(gradeOf({ fate: ({ seed }) => (seed === 1 ? 'harness-error' : 'passed') })).toMatchObject(open);
    expect(gradeOf({})).toMatchObject({ status: 'missing', score: null, earned: 0 });
  });

  const ALL = { kind: 'all' };
  const TWO = { kind: 'k-of-n', k: 2 };
  it.each([
    [ALL, ['inconclusive', 'inconclusive', 'failed'], 2, 1, ['error']],
    [ALL, ['failed', 'inconclusive', 'inconclusive'], 2, 1, ['error']],
    [ALL, ['harness-error', 'failed', 'passed'], 2, 1, ['error']],
    [ALL, ['passed', 'inconclusive', 'passed'], null, 4, ['undecided']],
    [TWO, ['failed', 'inconclusive', 'failed'], 2, 1, ['error']],
    [TWO, ['passed', 'inconclusive', 'passed'], 3, 0, []],
    [TWO, ['failed', 'inconclusive', 'passed'], null, 4, ['undecided']],
    [{ kind: 'proportional' }, ['failed', 'inconclusive', 'passed'], null, 4, ['undecided']],
  ])('by the rule %j, with seeds that end as %j, is %s, as in CI and autograders', (rule, ends, score, code, kinds) => {
    const fate = ({ testId, seed, isHeldOut }) =>
      testId === '2A/re-election' ? ends[isHeldOut ? 2 : seed - 1] : 'passed';
    const grade = gradeOf({ fate }, { ...SPEC, rule });
    expect(grade.score).toBe(score);
    expect(lossesOf(grade).map(({ kind }) => kind)).toEqual(kinds);
    expect(judge(grade.report).exitCode).toBe(code);
    expect(undecidedNote(outcomesOf(grade.report)) !== undefined).toBe(score === null);
  });

  it.each([
    ['graded', 'has no verdict', 'inconclusive', 'passed'],
    ['incomplete', 'has not run', undefined, 'passed'],
    ['incomplete', 'has no verdict, and the other test has not run', 'inconclusive', undefined],
  ])('is %s, and has no problem, if a test without points %s', (status, _, ofFree, ofOther) => {
    const [other, free] = SPEC.parts[0].tests;
    const spec = { ...SPEC, parts: [{ ...SPEC.parts[0], points: 2, tests: [other, { ...free, points: 0 }] }] };
    const fate = ({ testId }) => (testId === free.id ? ofFree : ofOther);
    expect(gradeOf({ fate }, spec)).toMatchObject({ status, problem: null });
  });

  it('says which held-out seed a run had, but not its number', () => {
    const { report } = gradeOf({ fate: ({ isHeldOut }) => (isHeldOut ? 'failed' : 'passed') });
    const runs = report.parts.flatMap(({ tests }) => tests);
    expect(runs.map(({ seed, heldOut, failure }) => [seed, heldOut, failure?.replay])).toEqual([
      [1, undefined, undefined],
      [2, undefined, undefined],
      [0, 1, ''],
      [1, undefined, undefined],
      [2, undefined, undefined],
      [0, 1, ''],
    ]);
    const secret = Object.values(SPEC.heldOut.seeds).flat().map(String);
    expect(secret.filter((seed) => JSON.stringify(report).includes(seed))).toEqual([]);
  });
});

describe('lateness in doubt', () => {
  const latePolicy = { deadline: '2026-10-31T23:59:00-04:00', graceMinutes: 0, lateDays: 0, penaltyPerDay: 0.25 };
  const fate = () => 'passed' as const;

  it('the day on which summer time ends has 25 hours, and without a time zone that is a question', () => {
    const ann = { fate, submittedAtMs: Date.parse('2026-11-01T23:30:00-05:00'), extension: { days: 1 } };
    const inBoston = { ...SPEC, latePolicy: { ...latePolicy, timeZone: 'America/New_York' } };
    expect(gradeOf(ann, inBoston).score).toBe(3);
    expect(gradeOf({ ...ann, extension: null }, inBoston).score).toBe(2.25);
    expect(gradeOf(ann, { ...SPEC, latePolicy })).toMatchObject({
      score: null,
      question: expect.stringContaining('timeZone'),
    });
  });

  it('late work without a time has no score', () => {
    const score = (isLate: boolean) => gradeOf({ fate, upload: { isLate } }, { ...SPEC, latePolicy }).score;
    expect([score(true), score(false)]).toEqual([null, 3]);
  });
});
