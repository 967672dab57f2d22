import { describe, expect, test } from 'vitest';
import { SYSTEM_BUGS } from '../../../reference/planted-bugs/systems/index.ts';
import { recordQuestion, ruleOffOf } from '../../../src/lectures/play-question.ts';
import { LECTURES } from '../../../src/lectures/registry.ts';
import { wordsOf } from '../../../src/lectures/scene/scene.ts';
import { sideBySide } from '../../../src/lectures/scene/side-by-side.ts';

const JSON_TEXT = /[[{]"|":/;

for (const { number, title, questions } of LECTURES) {
  describe(`lecture ${number}, ${title}`, () => {
    test.each(questions.map((question) => [question.id, question] as const))(
      '%s has its answer and its deciding step, with the rule and without',
      async (_, question) => {
        const kept = await recordQuestion(question);
        const broken = await recordQuestion(question, ruleOffOf(question, SYSTEM_BUGS));
        expect([kept.seen, broken.seen]).toEqual([question.answer, question.anomaly]);
        const scenes = sideBySide(question, kept.scene, broken.scene) ?? [];
        const deciding = scenes.map(({ rows }) => rows.filter(({ decides }) => decides).length);
        expect(deciding).toEqual(question.decidedBy === undefined ? [] : [1, 1]);
        const texts = scenes.flatMap(({ rows, lanes }) => [
          ...rows.map(wordsOf),
          ...lanes.flatMap(({ state }) => state),
        ]);
        expect(texts.filter((text) => JSON_TEXT.test(text))).toEqual([]);
      },
    );
  });
}
