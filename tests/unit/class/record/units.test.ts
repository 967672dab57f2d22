import { expect, it } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { ClassResults } from '../../../../src/class/record/class-results.ts';
import { seedsOf, type Unit, unitsOf } from '../../../../src/class/record/units.ts';
import { makeSpec } from '../../../../src/class/run/make-spec.ts';
import { loadConfig } from '../../../../src/config/load-config.ts';
import { OPEN_SEED_MAX } from '../../../../src/harness/simulation/hidden-seed.ts';
import { recordOf, run, SPEC } from '../grades/small-class.ts';

const TEST = '2A/re-election';
const UNIT = unitsOf(SPEC, [{ digest: 'a' }])[0] as Unit;

it('grading takes the seeds of labs test, by part and language', () => {
  const spec = makeSpec({ config: loadConfig(packagePath()), parts: ['2A', '2C'], host: 'process', secret: undefined });
  const seeds = (test: string, slowness: number) =>
    seedsOf(spec, test, { digest: 'a', slowness }).map(({ seed }) => seed);
  expect([seeds(TEST, 1), seeds(TEST, 2), seeds('2C/figure-8', 2)]).toEqual([[1, 2, 3, 4], [1, 2], [1]]);
});

it('other code has other held-out seeds, except in runs of format 1', () => {
  const heldOut = (digest: string, version: 1 | 2 = 2) => seedsOf({ ...SPEC, version }, TEST, { digest }).at(-1)?.seed;
  expect(new Set([heldOut('a'), heldOut('a'), heldOut('b'), heldOut('a', 1)]).size).toBe(3);
  expect(heldOut('a')).toBeGreaterThan(OPEN_SEED_MAX);
  expect([heldOut('b', 1)]).toEqual(SPEC.heldOut.seeds[TEST]);
});

it('a fault of the harness is tried again at the next start', () => {
  const results = new ClassResults([1, 2].map(() => recordOf(UNIT, run('harness-error'))));
  expect(results.verdictOf(UNIT.key)?.status).toBe('harness-error');
  results.record({ type: 'resume', version: 2, at: '', cutBytes: 0 });
  expect(results.runsOf(UNIT.key)).toEqual([]);
});

it('runs of two versions do not count as code that ran differently', () => {
  const today = { ...recordOf(UNIT, run('failed', 'new')), labsVersion: '9.0.0' };
  const results = new ClassResults([recordOf(UNIT, run('failed', 'old')), today, today]);
  expect(results.verdictOf(UNIT.key)).toEqual(today.run);
});
