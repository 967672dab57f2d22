import stringWidth from 'string-width';
import { expect } from 'vitest';
import { nextCommand } from '../../../src/cli/screens/explanation/print-story.ts';
import { storyOf } from '../../../src/report/explanation/story-of.ts';
import { answerQuestion } from '../../../src/round/questions/answer-questions.ts';
import { textOf } from '../../scenario/search/explained.ts';

const WINDOW = { rows: 21, columns: 80 };

export async function answerTo(options, { code, explanation }): Promise<string> {
  const recorded = () => ({ observations: { record: explanation.run.record } });
  const sources = { files: { linesIn: () => [] } };
  return (await answerQuestion({ setting: { options }, recorded, code: () => code, sources })).join('\n');
}

/** The screens of `labs explain`, after a check of what holds for all that have a history. */
export async function checkedScreen(full) {
  const rows = textOf(full, WINDOW).split('\n');
  expect(rows.length).toBeLessThanOrEqual(WINDOW.rows);
  expect(rows.filter((row) => stringWidth(row) > WINDOW.columns && !row.includes(full.folder))).toEqual([]);
  const text = textOf(full);
  expect(text.split('\n')[0]).toContain(`error: ${full.failure.message}`);
  expect([...text.matchAll(/^ {2}\S+:\d+: /gm)].length).toBeLessThanOrEqual(3);
  const [next] = nextCommand('labs explain 1', storyOf(full.failure, full, full), false);
  const [, option, value] = /--(at|var) '?(.*?)'?$/.exec(next);
  const closer = await answerTo({ [option]: value }, full);
  const whole = textOf(full, { rows: Number.POSITIVE_INFINITY, columns: undefined }).replaceAll(/ +/g, ' ');
  return { history: full.history, screen: text.replaceAll(/ +/g, ' '), whole, next, closer };
}
