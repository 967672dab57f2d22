import { expect, test } from 'vitest';
import { valuesOfLine } from '../../../src/failures/excerpts/values-of-line.ts';
import { variablesRead } from '../../../src/failures/prints/variables-read.ts';
import { Program } from '../../../src/failures/source/program.ts';
import { inputsOf } from '../../../src/failures/source/syntax.ts';
import { describeValue } from '../../../src/testkit/lab-test/excerpt.ts';

const FUNCTIONS = {
  go: (code) => `package raft\nfunc f(log, sorted []int, votes, i int) {\n${code}\n}`,
  ts: (code) => `\nfunction f(log, sorted, votes, i) {\n${code}\n}`,
};

/** The words beside the last line of some code, if everything that it reads is 1. */
function wordsBeside(language, code) {
  const program = new Program(new Map([[`raft.${language}`, FUNCTIONS[language](code)]]));
  const stmt = program.stmts.findLast(({ line }) => line === 3);
  const reads = inputsOf(stmt).flatMap((input) => variablesRead(program, stmt, input));
  const values = reads.flatMap(({ text, nullTest }) => (nullTest ? [] : { expression: text, value: '1' }));
  const line = { text: code.split('\n').at(-1), isSubject: true };
  const setting = { trace: { writersIn: () => new Set() }, valuesAt: () => values };
  return valuesOfLine(line, { execution: { stmt }, isExact: true }, setting).map(describeValue);
}

test.each([
  ['ts', 'if (i > 0) votes++;', ['votes was 1']],
  ['ts', 'const n = ++votes + i;', ['votes was 1', 'i = 1']],
  ['go', 'votes++', ['votes was 1']],
  ['go', 'votes = max(votes, i)', ['votes was 1', 'i = 1']],
  ['go', 'log = log[:i]', ['i = 1', 'len(log) was 1']],
  ['go', 'n := votes + 1', ['votes = 1']],
  ['ts', 'const n = sorted[Math.floor(sorted.length / 2)];', ['sorted = 1', 'sorted.length = 1']],
  ['go', 'n := sorted[len(sorted)/2]', ['sorted[len(sorted)/2] = 1', 'sorted = 1', 'len(sorted) = 1']],
  ['go', 'n := log[i]', ['log[i] = 1', 'i = 1', 'len(log) = 1']],
  ['go', 'send(i,\nvotes+int(1))', ['votes = 1']],
  ['go', 'send(votes,\nlog[i])', ['log[i] = 1', 'i = 1', 'len(log) = 1']],
])('in %s, %j shows %j', (language, code, words) => {
  expect(wordsBeside(language, code)).toEqual(words);
});
