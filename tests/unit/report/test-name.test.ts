import { expect, test } from 'vitest';
import { kindOf } from '../../../src/report/outcome-text.ts';
import { testName } from '../../../src/report/test-name.ts';

const PORT = { id: '2B/backup', goName: 'TestBackup2B', suite: 'course' };

test.each([
  ['a port by itself', PORT, '2B/backup', '', ' [TestBackup2B]'],
  [
    'a port beside its original',
    { ...PORT, portOf: '2B/TestBackup2B' },
    'TestBackup2B',
    ' [TestBackup2B]',
    ' [TestBackup2B]',
  ],
  [
    'an original',
    { ...PORT, id: '2B/TestBackup2B', suite: 'handout' },
    'TestBackup2B',
    ' [TestBackup2B]',
    ' [TestBackup2B]',
  ],
  ['a stricter test', { id: '2A/swarm', suite: 'extra' }, '2A/swarm', ' [stricter]', ' [stricter]'],
  ['a scenario', { id: '2A/mine', suite: 'extra', isScenario: true }, '2A/mine', ' [scenario]', ' [scenario]'],
  ['a test of a course with one kind', { id: 'kv/TestPut' }, 'kv/TestPut', '', ''],
])('%s has a name, and its id has a suffix that depends on the language', (_, shown, name, suffix, suffixInGo) => {
  expect([testName(shown), kindOf({ shown }), kindOf({ shown }, true)]).toEqual([name, suffix, suffixInGo]);
});
