import { expect, it } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { ClassResults } from '../../../../src/class/record/class-results.ts';
import { seedsOf, type Unit, unitsOf } from '../../../../src/class/record/units.ts';
import { makeSpec } from '../../../../src/class/run/make-spec.ts';
import { OPEN_SEED_MAX } from '../../../../src/harness/simulation/hidden-seed.ts';
import { loadConfig } from '../../../../src/runner/config/load-config.ts';
import { recordOf, run, SPEC } from '../grades/small-class.ts';

const TEST = '2A/re-election';
const UNIT = unitsOf(SPEC, [{ digest: 'a' }])[0] as Unit;

it('grading takes the seeds of labs test, by part and language', () => {
  const spec = makeSpec({ config: loadConfig(packagePath()), parts: ['2A', '2C'], host: 'process', secret: undefined });
  const seeds = (test: string, slowness: number) =>
    seedsOf(spec, test, { digest: 'a', slowness }).map(({ seed }) => seed);
  expect([seeds(TEST, 1), seeds(TEST, 2), seeds('2C/figure-8', 2)]).toEqual([[1, 2, 3, 4], [1, 2], [1]]);
});

it('other code has other held-out seeds', () => {
  const heldOut = (digest: string) => seedsOf(SPEC, TEST, { digest }).at(-1)?.seed;
  expect(new Set([heldOut('a'), heldOut('a'), heldOut('b')]).size).toBe(2);
  expect(heldOut('a')).toBeGreaterThan(OPEN_SEED_MAX);
});

it('a fault of the harness is tried again at the next start', () => {
  const results = new ClassResults([1, 2].map(() => recordOf(UNIT, run('harness-error'))));
  expect(results.verdictOf(UNIT.key)?.status).toBe('harness-error');
  results.record({ type: 'resume', version: 2, at: '', cutBytes: 0 });
  expect(results.runsOf(UNIT.key)).toEqual([]);
});
