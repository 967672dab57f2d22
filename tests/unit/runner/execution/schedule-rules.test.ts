import { expect, test } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { rulesFor } from '../../../../src/round/plan/schedule-rules.ts';
import { loadConfig } from '../../../../src/runner/config/load-config.ts';

const workspace = { config: loadConfig(packagePath()), submission: { slowness: 1 } };

test.for([
  ['labs test', true, {}],
  ['labs ui', true, { command: 'ui' }],
  ['labs ci', false, { command: 'ci' }],
  ['labs test --seeds 1', false, { seeds: { count: 1 } }],
  ['labs test --reporter json', false, { isOnlyForPeople: false }],
])('%s stops a run that only repeats itself: %s', ([, stops, request]) => {
  const rules = rulesFor({ command: 'test', seeds: {}, isOnlyForPeople: true, ...request }, workspace);
  expect(rules.stopsRepeats).toBe(stops);
});
