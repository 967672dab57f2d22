import { expect, test } from 'vitest';
import { regradeSpec } from '../../../../src/class/plan/regrade-spec.ts';
import { SPEC } from '../grades/small-class.ts';

const today = { ...SPEC, handout: { digest: 'h', studentFiles: [], originals: [], hasHidden: true } };
const old = { ...today, withheld: ['kv/TestSecret'] };

test.each([
  [{ students: 'ann' }, old.withheld, 'the run keeps its own settings'],
  [{ recount: true }, undefined, 'pages now show them'],
  [{}, undefined, 'pages now show them'],
])('a regrade with %j reveals no withheld verdict without a warning', (options, withheld, warning) => {
  const { spec, warnings } = regradeSpec({ old, today, config: {} }, options);
  expect([spec.withheld, warnings]).toEqual([withheld, [expect.stringContaining(warning)]]);
});
