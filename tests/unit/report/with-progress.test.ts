import { expect, onTestFinished, test, vi } from 'vitest';
import { withProgress } from '../../../src/report/with-progress.ts';

test.each([
  [100, []],
  [3_000, ['2 done', '4 done']],
])('five items of %i ms each print %j', (itemMs, lines) => {
  onTestFinished(() => void vi.restoreAllMocks());
  let nowMs = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  const printed = vi.spyOn(console, 'error').mockImplementation(() => {});
  for (const _ of withProgress('abcde', (done) => `${done} done`)) nowMs += itemMs;
  expect(printed.mock.calls.flat()).toEqual(lines);
});
