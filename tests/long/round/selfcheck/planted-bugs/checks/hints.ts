import { expect } from 'vitest';
import { formatExplanation } from '../../../../../../src/report/explanation/format-explanation.ts';
import { storyOf } from '../../../../../../src/report/explanation/story-of.ts';
import type { Hint } from '../../../../../../src/testkit/lab-test/worded.ts';
import { check } from './check.ts';

export const HINTS = [
  check('a clerk is not said to have got a reply that it no longer waited for', ['Q08'], ({ hint }) => {
    expect(hint.text).toContain('although an earlier attempt has reached a server');
  }),

  check('a full screen keeps a hint, and the usual causes unless they give way to that hint', ['S13'], (full) => {
    const usual = { text: 'Usual causes: one; two', isGeneral: true };
    const specific = { text: 'check and act in one critical section', isGeneral: false };
    const screen = (rows: number, ...hints: Hint[]) =>
      formatExplanation({ failure: full.failure, hints }, storyOf(full.failure, full, full), {
        rows,
        columns: 80,
      }).join('\n');
    expect(screen(12, usual)).toContain(usual.text);
    expect(screen(12, usual, specific)).toContain(specific.text);
    for (const { text } of [usual, specific]) expect(screen(100, usual, specific)).toContain(text);
  }),
];
