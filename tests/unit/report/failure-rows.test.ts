import { expect, test } from 'vitest';
import { ownHints } from '../../../src/failures/explain/hint-for.ts';
import { causeText } from '../../../src/report/cause-text.ts';
import { causesOf } from '../../../src/report/causes.ts';
import { failureReport } from '../../../src/report/document.ts';
import { formatExplanation } from '../../../src/report/explanation/format-explanation.ts';
import { failureRows } from '../../../src/report/failure-rows.ts';
import { list } from '../../../src/report/formats/list.ts';
import { text } from '../../../src/report/formats/text.ts';
import { accountOf } from '../../../src/report/losses.ts';
import { PLAIN } from '../../../src/report/quoted-code.ts';
import { worded } from '../../../src/testkit/lab-test/worded.ts';
import { documentOf, failure, part, run } from './nasty-document.ts';

const rowsOf = (facts, detail = 'brief') => Object.fromEntries(failureRows(failure({ stack: [], ...facts }), detail));
const CIRCUMSTANCES = { conditions: 'the network duplicates requests', shortRun: 'two candidates ask one voter' };
const WRONG_STEP = { keys: [], lines: [], mistake: 'server 1 votes again' };

test.each([
  ['an error with a wrong step', { rootCause: WRONG_STEP }, 'brief', []],
  ['an error of which nothing else is known', {}, 'brief', ['short run']],
  ['a warning that depends on its conditions', { rootCause: WRONG_STEP, reason: 'advice' }, 'brief', ['when']],
  ['an explanation', { rootCause: WRONG_STEP }, 'explained', ['short run', 'when']],
])('the circumstances are told where they are needed: %s', (_, facts, detail, names) => {
  const rows = rowsOf({ ...CIRCUMSTANCES, ...facts }, detail);
  expect(['short run', 'when'].filter((name) => name in rows)).toEqual(names);
});

test('the checker’s sentence is whole, and only an explanation lists its operations once more', () => {
  const sentence = `get("k") → "old" returned the value of put("k", "old"), ${'and '.repeat(40)}another put had replaced it`;
  const facts = { observed: 'not-linearizable', actual: `${sentence}\nclerk 0: put("k", "old"), called at 0 ms` };
  expect(rowsOf(facts).actual).toBe(sentence);
  expect(rowsOf(facts, 'explained').actual).toBe(facts.actual);
});

test('operations without a sentence are all shown', () => {
  const actual = 'clerk 0: append("k", "x"), called at 0 ms\nclerk 0: get("k") → "", called at 7 ms';
  expect(rowsOf({ observed: 'not-linearizable', actual }).actual).toBe(actual);
});

test('a hint about the run comes before the usual causes, which a small window cuts off', () => {
  const facts = { hint: 'Usual causes: many\nunlock first', specificHint: 'unlock first' };
  expect([rowsOf(facts).hint, rowsOf(facts, 'explained').hint]).toEqual([
    'unlock first',
    'unlock first\nUsual causes: many',
  ]);
});

test('a long sentence loses the middle of its strings and its end, so that no two clauses are joined', () => {
  const actual = `get("k") → "" lacks "a${'x'.repeat(300)}z"; ${'another get has it, '.repeat(20)}`;
  expect(rowsOf({ actual }).actual).toMatch(/^get\("k"\) → "" lacks "ax+…x+z"; another get has it, [^…]*…$/);
});

test('two long values keep their difference', () => {
  const [expected, actual] = ['A', 'B'].map((letter) => `[${'1, '.repeat(300)}${letter}${', 1'.repeat(300)}]`);
  expect(rowsOf({ expected, actual })).toMatchObject({
    expected: expect.stringMatching(/^\[….{100,400}A.*…\]$/),
    actual: expect.stringMatching(/^\[….{100,400}B.*…\]$/),
  });
});

test.each([
  ['a window that has room for only one of them', {}, 80, 13, [true, false]],
  ['a window that is too small for the table', {}, 80, 9, [false, true]],
  ['a pipe', {}, undefined, 100, [true, true]],
  ['a failure with a remark', { actual: 'no answer\nits server has thrown' }, 80, 100, [true, true]],
  ['a wrong value', { observed: 'not-linearizable' }, 80, 100, [true, true]],
])('the values of a hang give way only to a table that tells them: %s', (_, facts, columns, room, shown) => {
  const rows = Array.from({ length: 10 }, (_, event) => ({ event, who: 'clerk 0', text: 'is refused' }));
  const table = { title: 'a get, still waiting', rows, position: 0, showsFailure: true };
  const values = { observed: 'call-waits', expected: 'an answer', actual: 'no answer', hint: undefined, stack: [] };
  const hang = failure({ ...values, rootCause: { keys: [], lines: [], table }, ...facts });
  const [cause] = causesOf(documentOf([part('4B', [run({ status: 'failed', failure: hang })])]));
  const told = causeText(cause, { paint: PLAIN, columns, namesTests: false }, room);
  expect([table.title, 'no answer'].map((words) => told.includes(words))).toEqual(shown);
});

const OF_LECTURER = {
  kind: 'safety',
  rule: 'snapshot.conserved',
  property: 'conserved',
  statement: 'a snapshot contains all money exactly once',
  message: 'the snapshot lacks 5 coins',
  expected: '400',
  actual: '395',
  courseHint: 'send markers before anything else',
  hint: 'at 5 ms, bank 1 replies',
  atMs: 5,
  event: 4,
  stack: '',
  evidence: [],
};
const reportOf = (seen, level) => failureReport(seen, { replay: '', hintOf: (each) => ownHints(each, level) });

test('the report, the list and the explanation tell a failure in the same lines, with the lecturer’s hint', () => {
  const document = documentOf([part('cuts', [run({ status: 'failed', failure: reportOf(OF_LECTURER, 'rule') })])]);
  const verdict = { failure: OF_LECTURER, hints: ownHints(OF_LECTURER, 'rule') };
  const told = formatExplanation(verdict, { paragraphs: [], files: [] }, { rows: 24, columns: 80 }).join('\n');
  expect(told).toMatchInlineSnapshot(`
    "error: the snapshot lacks 5 coins
      rule      a snapshot contains all money exactly once
      expected  400
      actual    395
      hint      send markers before anything else
                at 5 ms, bank 1 replies"
  `);
  for (const format of [text, list]) expect(format.render(document)).toContain(told);
});

test.each([
  ['rule', ['send markers before anything else']],
  ['off', []],
])('a mark has the lecturer’s hint, and none of ours, if the course allows hints: %s', (level, hints) => {
  const stored = reportOf(worded(OF_LECTURER), level);
  const { facts } = accountOf(run({ status: 'failed' }), stored);
  expect(facts.flatMap(([name, words]) => (name === 'hint' ? words : []))).toEqual(hints);
  expect(stored.hint?.match(/markers/g) ?? []).toHaveLength(hints.length);
});
