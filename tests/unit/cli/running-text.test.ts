import { expect, test } from 'vitest';
import { interruptedText, runningText } from '../../../src/cli/screens/round/running-text.ts';

const RUNNING = { name: '4B/TestSnapshot', realMs: 5_000, virtualMs: 9_420 };

test.each([
  [{ realMs: 4_999 }, 60, ''],
  [{}, 60, '(4B/TestSnapshot is at 9.4 s of virtual time)'],
  [{ virtualMs: undefined }, 60, '(4B/TestSnapshot is still running)'],
  [{}, 41, '(4B/Te…pshot is at 9.4 s of virtual time)'],
  [{}, 20, ''],
])('with %o and %i columns, the spinner says "%s"', (changes, columns, text) => {
  expect(runningText({ ...RUNNING, ...changes }, columns)).toBe(text);
});

test('an interrupted run is described by what is known, and its call cannot control the terminal', () => {
  expect(interruptedText({ ...RUNNING, virtualMs: undefined })).toBe('4B/TestSnapshot was stopped.');
  expect(interruptedText({ ...RUNNING, openCall: 'get(\u001B[2J)' })).not.toContain('\u001B');
});
