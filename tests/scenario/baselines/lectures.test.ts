import { describe, expect, test } from 'vitest';
import { playQuestion } from '../../../src/lectures/play-question.ts';
import { LECTURES } from '../../../src/lectures/registry.ts';

/** The first question of each lecture. `tests/long/release/lectures.test.ts` plays all of them, also without the rule that decides. */
for (const { number, title, questions } of LECTURES) {
  describe(`lecture ${number}, ${title}`, () => {
    test.each(questions.slice(0, 1).map((question) => [question.id, question.answer, question] as const))(
      '%s: %s',
      async (_, answer, question) => expect(await playQuestion(question)).toBe(answer),
    );
  });
}
