import { expect, test } from 'vitest';
import { shortSentence } from '../../../src/report/cause-text.ts';

test('a long sentence loses the middle of its strings and its end, so that no two clauses are joined', () => {
  const text = `get("k") → "" lacks "a${'x'.repeat(300)}z"; ${'another get has it, '.repeat(20)}`;
  expect(shortSentence(text)).toMatch(/^get\("k"\) → "" lacks "ax+…x+z"; another get has it, [^…]*…$/);
});
