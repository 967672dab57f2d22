import { Chalk } from 'chalk';
import { expect, test } from 'vitest';
import { causesOf } from '../../../src/report/causes.ts';
import { reportText } from '../../../src/report/formats/text.ts';
import { documentOf, failure, part, run } from './nasty-document.ts';

const at = (line) => [{ file: 'raft.go', line, column: 2, text: 'x++' }];
const places = [];
/** Each key has a line of its own. */
function lineOf([key]) {
  if (!places.includes(key)) places.push(key);
  return at(places.indexOf(key) + 1);
}

function failed(id, keys, facts = {}, { suite = 'course', courseStatus = 'failed' } = {}) {
  const rootCause = keys.length > 0 && { rootCause: { keys, lines: lineOf(keys) } };
  return run({ id, status: 'failed', suite, courseStatus, failure: failure({ ...rootCause, ...facts }) });
}

function race(key, ...keys) {
  return { ...failure({ rootCause: { keys, lines: lineOf(keys) } }), reason: 'data race', key };
}

function testsOf(...parts) {
  return causesOf(documentOf(parts)).map((cause) => cause.tests ?? cause.outcomes.map(({ id }) => id));
}

test('failures are one cause if they share a key, also through a third one', () => {
  const runs = [failed('2A/a', ['x']), failed('2A/b', ['y']), failed('2A/c', ['z']), failed('2A/d', ['y', 'x'])];
  expect(testsOf(part('2A', runs))).toEqual([['2A/a', '2A/b', '2A/d'], ['2A/c']]);
});

test('a failure of which nothing is known joins one with its signature, and does not join two causes', () => {
  const runs = [
    failed('2A/a', ['x']),
    failed('2A/b', ['y']),
    failed('2A/c', []),
    failed('2A/d', [], { property: 'p' }),
  ];
  expect(testsOf(part('2A', runs))).toEqual([['2A/a', '2A/c'], ['2A/b'], ['2A/d']]);
});

test('failures with the same line and sentence are one cause, whatever their keys', () => {
  const told = (id, key, message) => failed(id, [key], { message, rootCause: { keys: [key], lines: at(99) } });
  const runs = [told('2A/a', 'x', 'server 1 hangs'), told('2A/b', 'y', 'server 2 hangs'), told('2A/c', 'z', 'a panic')];
  expect(testsOf(part('2A', runs))).toEqual([['2A/a', '2A/b'], ['2A/c']]);
});

test('a failure without a wrong step joins the first cause that quotes one of its lines, unless it is a crash', () => {
  const told = (id, lines, mistake, kind = 'safety') =>
    failed(id, [id], { kind, rootCause: { keys: [id], lines: lines.flatMap(at), mistake } });
  const runs = [
    told('2A/a', [1, 2], 'commits too early'),
    told('2A/b', [3, 2], 'votes twice'),
    told('2A/c', [4, 2, 3]),
    told('2A/d', [5, 2], undefined, 'crash'),
  ];
  expect(testsOf(part('2A', runs))).toEqual([['2A/a', '2A/c'], ['2A/b'], ['2A/d']]);
});

test('a run without a verdict is a note, and no error', () => {
  const runs = [run({ status: 'inconclusive', failure: failure({ message: 'too little has happened' }) })];
  const text = reportText(documentOf([part('2A', runs)]), new Chalk({ level: 0 }));
  expect(text).toContain('note: too little has happened');
  expect(text).not.toMatch(/error:|fails/);
});

test('a window breaks headings between words, and an editor gets them whole', () => {
  const message = 'server 0 removes index 5 from its log because of an AppendEntries that ends at index 2';
  const document = documentOf([
    part(
      '2A',
      ['x', 'y'].map((key) => failed(`2A/${key}`, [key], { message })),
    ),
  ]);
  const terminal = { columns: 80, labs: 'labs', tokenWidth: 0, titleWidth: 0 };
  const text = reportText(document, new Chalk({ level: 0 }), { terminal });
  expect(text.split('\n').filter(({ length }) => length > 80)).toEqual([]);
  expect(text).toContain('(fails 1 test; labs explain 2)');
  expect(reportText(document, new Chalk({ level: 0 }))).toContain(`${message} (fails 1 test; labs explain 2)`);
});

test('the course’s tests come before further checks, and an earlier part before a later one', () => {
  const further = failed('2A/further', ['x'], {}, { courseStatus: 'passed' });
  const parts = [part('2A', [further]), part('2B', [failed('2B/a', ['y'])]), part('2C', [failed('2C/a', ['z'])])];
  expect(testsOf(...parts)).toEqual([['2B/a'], ['2C/a'], ['2A/further']]);
});

test('the races on one object are one warning, which comes after the errors', () => {
  const runs = [
    run({ id: '2A/a', findings: [race('in f', 'on log'), race('in g', 'on role')] }),
    run({ id: '2A/b', findings: [race('in h', 'on log')] }),
    failed('2A/c', ['x']),
  ];
  expect(testsOf(part('2A', runs))).toEqual([['2A/c'], ['2A/a', '2A/b'], ['2A/a']]);
});

test('a passing part with many warnings fits a screen, and says what it leaves out', () => {
  const findings = Array.from({ length: 30 }, (_, number) => race(`in f${number}`, `on v${number}`));
  const terminal = { columns: 80, labs: 'labs', tokenWidth: 0, titleWidth: 0 };
  const text = reportText(documentOf([part('2A', [run({ findings })])]), new Chalk({ level: 0 }), { terminal });
  expect(text.split('\n').length).toBeLessThanOrEqual(24);
  expect(text).toContain('and 26 more warnings');
});
