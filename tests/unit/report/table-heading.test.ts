import { expect, test } from 'vitest';
import { formatExplanation } from '../../../src/cli/explain/format-explanation.ts';
import { findCourse } from '../../../src/labs/courses/registry.ts';
import { causesOf, sentenceOf } from '../../../src/report/causes.ts';
import { makeDocument } from '../../../src/report/document.ts';
import { EMPTY_RUN } from '../../../src/verdict/run-result.ts';

const LOST = 'an acknowledged write is missing';
const HELD = 'a get returned "", although server 2 holds "a"';
const TEXTS = { property: '', statement: '', expected: '', actual: '', hint: '', stack: '' };

test.each([
  [HELD, HELD],
  [undefined, LOST],
])('if a table proves %j, the document, the error and the explanation say %j', (heading, expected) => {
  const table = { title: 'The history', rows: [], position: 0, heading };
  const rootCause = { keys: [], lines: [], isExamined: true, table };
  const failure = { ...TEXTS, kind: 'safety', message: LOST, evidence: [], rootCause };
  const plannedRun = { test: findCourse('2022').tests.find(({ id }) => id === '3A/basic'), seed: 1 };
  const document = makeDocument([{ plannedRun, run: { ...EMPTY_RUN, status: 'failed', failure } }], {
    course: { parts: [{ id: '3A', tests: [] }], rule: { kind: 'all' }, hints: 'rule' },
    replay: { overrides: [] },
  });
  expect(document.parts[0].tests[0].failure.message).toBe(expected);
  expect(causesOf(document).map(sentenceOf)).toEqual([expected]);
  const story = { paragraphs: [], files: [], code: { cause: rootCause, excerpts: [], table } };
  expect(formatExplanation({ failure }, story, { rows: 24, columns: 80 }).at(-1)).toContain(expected);
});
