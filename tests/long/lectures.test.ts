import { describe, expect, test } from 'vitest';
import { SYSTEM_BUGS } from '../../reference/planted-bugs/systems/index.ts';
import { playQuestion, ruleOffOf } from '../../src/lectures/play-question.ts';
import { LECTURES } from '../../src/lectures/registry.ts';
import { sampled } from '../gate.ts';

for (const { number, title, questions } of LECTURES) {
  // The quick tests play the first question, so the sample begins with the last.
  const chosen = sampled(questions, (_, index) => (questions.length - 1 - index) % 10 === 0);

  describe(`lecture ${number}, ${title}`, () => {
    test.each(chosen.map((question) => [question.id, question.answer, question] as const))(
      '%s: %s',
      async (_, answer, question) => expect(await playQuestion(question)).toBe(answer),
    );
  });

  describe(`lecture ${number}, ${title}, without the rule that decides`, () => {
    test.each(chosen.map((question) => [question.id, question.anomaly, question] as const))(
      '%s: %s',
      async (_, anomaly, question) =>
        expect(await playQuestion(question, ruleOffOf(question, SYSTEM_BUGS))).toBe(anomaly),
    );
  });
}
