import { expect, test } from 'vitest';
import { isDue } from '../../.ci/is-due.mjs';
import { fileJob } from '../../.ci/jobs.mjs';

const FEATURE = 'tests/long/cli/demo.test.ts';
const SWEEP = 'tests/long/failures/corpus/1-of-10.test.ts';
const GATE = 'tests/long/sandbox/theft.test.ts';
const RELEASE = { release: '1.0.0' };

test.each([
  ['nothing has changed', false, FEATURE, [], {}, {}],
  ['only a page and another test have changed', false, FEATURE, ['README.md', GATE], {}, {}],
  ['any source has changed', true, FEATURE, ['src/class/a.ts'], {}, {}],
  ['it has failed', true, SWEEP, [], { result: 'failed' }, {}],
  ['Go has changed', true, SWEEP, [], {}, { tools: 'other' }],
  ['the clone lacks the commit of its pass', true, SWEEP, undefined, {}, {}],

  ['a sweep’s subject has changed', true, SWEEP, ['src/failures/a.ts'], {}, {}],
  ['a sweep’s suite has changed', true, SWEEP, ['tests/long/failures/corpus/suite.ts'], {}, {}],
  ['another suite of its area has changed', false, SWEEP, ['tests/long/failures/correct-code/suite.ts'], {}, {}],
  ['a sweep’s subject has not changed', false, SWEEP, ['src/class/a.ts'], {}, RELEASE],
  ['a sweep has not tried the other versions of Go', true, 'tests/long/sdk/library.test.ts', [], {}, RELEASE],
  ['it is the turn of a sweep’s file', true, SWEEP, ['src/class/a.ts'], {}, { sample: [SWEEP] }],
  ['a sweep’s file has ever failed', true, SWEEP, ['src/class/a.ts'], { lastFailure: 'abc' }, {}],

  ['its pass is from before the candidate', true, FEATURE, [], { release: '0.9.0' }, RELEASE],
  ['the candidate has a fix in another area', false, FEATURE, ['src/class/a.ts'], RELEASE, RELEASE],
  ['the candidate has a fix in its area', true, FEATURE, ['src/cli/a.ts'], RELEASE, RELEASE],
  ['the candidate has a fix in a folder that its area tests', true, FEATURE, ['src/plan/a.ts'], RELEASE, RELEASE],
  ['the candidate has a change outside of all areas', true, FEATURE, ['package-lock.json'], RELEASE, RELEASE],
  ['the candidate has a fix, and it is in the gate', true, GATE, ['src/class/a.ts'], RELEASE, RELEASE],
  [
    'the candidate has a fix, and it is named',
    true,
    FEATURE,
    ['src/class/a.ts'],
    RELEASE,
    { ...RELEASE, isNamed: true },
  ],
])('if %s, the file is due: %s', (_, expected, name, changes, row, run) => {
  const lastPass = { result: 'passed', tools: 'same', ...row };
  const today = { tools: 'same', release: '', sample: [], isNamed: false, changesSince: () => changes, ...run };
  expect(isDue(fileJob(name), lastPass, today)).toBe(expected);
});
