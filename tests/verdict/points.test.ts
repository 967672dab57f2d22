import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { earnedShare, isDecided, type ScoringRule, VERDICTS } from '../../src/runner/verdict/points.ts';
import { checkProperty } from '../property.ts';
import { STATUSES, type Status } from './builders.ts';

const statuses = fc.array(fc.constantFrom(...STATUSES), { minLength: 1, maxLength: 8 });
const rule: fc.Arbitrary<ScoringRule> = fc.oneof(
  fc.constant({ kind: 'all' as const }),
  fc.constant({ kind: 'proportional' as const }),
  fc.integer({ min: 1, max: 8 }).map((k) => ({ kind: 'k-of-n' as const, k })),
);

describe('a rule', () => {
  it('all: every run has to pass', () => {
    const share = (...each: Status[]) => earnedShare(each, { kind: 'all' });
    expect([share('passed', 'passed'), share('passed', 'failed')]).toEqual([1, 0]);
  });

  it('k of n: so many have to pass, or all where there are fewer runs', () => {
    const share = (k: number) => earnedShare(['passed', 'failed', 'passed'], { kind: 'k-of-n', k });
    expect([share(1), share(2), share(3)]).toEqual([1, 1, 0]);
    expect(earnedShare(['passed'], { kind: 'k-of-n', k: 3 })).toBe(1);
  });

  it('proportional: points by the share that passes', () => {
    expect(earnedShare(['passed', 'oom', 'crashed'], { kind: 'proportional' })).toBe(1 / 3);
  });
});

checkProperty(
  'a failure never earns more than a pass in its place',
  fc.property(statuses, fc.nat(), rule, (list, at, rule) => {
    const known = list.map((status) => (isDecided(VERDICTS[status]) ? status : 'failed'));
    const better = known.with(at % known.length, 'passed');
    expect(earnedShare(better, rule)).toBeGreaterThanOrEqual(earnedShare(known, rule) ?? Number.NaN);
  }),
);

checkProperty(
  'a run that was not made leaves a test undecided: points are neither given nor taken',
  fc.property(statuses, rule, (list, rule) => {
    expect(earnedShare([...list, 'skipped'], rule)).toBeUndefined();
  }),
);

checkProperty(
  'a run without a verdict leaves a test undecided exactly if its verdict could change the points',
  fc.property(statuses, fc.constantFrom('inconclusive', 'harness-error'), rule, (list, unknown, rule) => {
    const ifPassed = earnedShare([...list, 'passed'], rule);
    const ifFailed = earnedShare([...list, 'failed'], rule);
    expect(earnedShare([...list, unknown], rule)).toBe(ifPassed === ifFailed ? ifPassed : undefined);
  }),
);

checkProperty(
  'the order of runs decides nothing',
  fc.property(statuses, rule, (list, rule) => {
    expect(earnedShare([...list].reverse(), rule)).toEqual(earnedShare(list, rule));
  }),
);
