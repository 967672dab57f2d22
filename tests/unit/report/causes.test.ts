import { Chalk } from 'chalk';
import { expect, test } from 'vitest';
import { SourceFiles } from '../../../src/failures/own-code/source-files.ts';
import { rootCauseOf } from '../../../src/failures/root-cause/root-cause-of.ts';
import { causesOf } from '../../../src/report/causes.ts';
import { github } from '../../../src/report/formats/github.ts';
import { reportText } from '../../../src/report/formats/text.ts';
import { NO_DATA_RACE } from '../../../src/testkit/lab-test/data-races.ts';
import { folderWith } from '../../cli/labs.ts';
import { documentOf, failure, part, run } from './nasty-document.ts';

const at = (line) => [{ file: 'raft.go', line, column: 2, text: 'x++', certainty: 'proved' }];
const places = [];
/** Each key has a line of its own. */
function lineOf([key]) {
  if (!places.includes(key)) places.push(key);
  return at(places.indexOf(key) + 1);
}

function failed(id, keys, facts = {}, { suite = 'course', courseStatus = 'failed' } = {}) {
  const rootCause = keys.length > 0 && { rootCause: { keys, lines: lineOf(keys), place: lineOf(keys)[0] } };
  return run({ id, status: 'failed', suite, courseStatus, failure: failure({ ...rootCause, ...facts }) });
}

function race(key, ...keys) {
  return {
    ...failure({ property: NO_DATA_RACE, message: `a data race ${keys[0]}`, rootCause: { keys, lines: lineOf(keys) } }),
    reason: 'data race',
    key,
  };
}

function testsOf(...parts) {
  return causesOf(documentOf(parts)).map((cause) => cause.tests ?? cause.outcomes.map(({ id }) => id));
}

const seen = (rule, observed, facts = {}) => ({ rule, observed, ...facts });
const placed = (line) => seen('r', 'o', { rootCause: { keys: [], lines: at(line), place: at(line)[0] } });
const GUESSES = { rootCause: { keys: [], lines: [1, 2].map((line) => ({ ...at(line)[0], certainty: 'guess' })) } };

test.each([
  ['one rule and observation', [seen('r', 'o'), seen('r', 'o', { stack: ['at f (raft.go:1)'] })], '01'],
  ['two rules', [seen('r', 'o'), seen('s', 'o')], '0 1'],
  ['two observations', [seen('r', 'o'), seen('r', 'p', { message: 'another title' })], '0 1'],
  ['no observations', [seen('r'), seen('r', undefined, { cause: 'deadlock' }), seen('r')], '02 1'],
  ['only their guesses in common', [seen('r', 'o', GUESSES), seen('s', 'p', GUESSES)], '0 1'],
  ['one proved place', [placed(1), seen('r', 'o'), placed(1)], '012'],
  ['two proved places', [placed(1), seen('r', 'o'), placed(2), placed(1)], '03 1 2'],
])('failures with %s', (_, failures, groups) => {
  const runs = failures.map((facts, number) => failed(`1/${number}`, [], facts));
  const numbers = testsOf(part('1', runs)).map((ids) => ids.join('').replaceAll('1/', ''));
  expect(numbers.join(' ')).toBe(groups);
});

test.each([
  ['repeats an error is left out', placed(1), 1],
  ['has another place stays', placed(2), 2],
  ['is about another rule stays', seen('s', 'o'), 2],
])('a warning that %s', (_, facts, count) => {
  const findings = [{ ...failure(facts), reason: 'advice', key: 'k' }];
  expect(testsOf(part('1', [failed('1/a', [], placed(1)), run({ id: '1/b', findings })]))).toHaveLength(count);
});

test('the warning for a waived rule names that rule', () => {
  const findings = [{ ...failure({ rule: 'raft.one-vote-per-term' }), reason: 'waived', key: 'k' }];
  const text = reportText(documentOf([part('1', [run({ findings })])]), new Chalk({ level: 0 }));
  expect(text).toContain('a warning (raft.one-vote-per-term)');
});

test('the line at which a goroutine was held does not tell failures apart, but that of a crash does', () => {
  const runsOf = (kind) =>
    [1, 2].map((line) => ({
      ...failed(`2A/${line}`, [], { kind, stack: [`at f (raft.go:${line})`] }),
      strategy: 'holds.1',
    }));
  expect(testsOf(part('2A', runsOf('safety')))).toEqual([['2A/1', '2A/2']]);
  expect(testsOf(part('2A', runsOf('crash')))).toEqual([['2A/1'], ['2A/2']]);
});

test('a further check gives no warning if its run goes on to fail for the same property', () => {
  const findings = ['p', 'q'].map((key) => ({ ...failure({ property: key }), reason: 'further check', key }));
  const causes = causesOf(documentOf([part('2', [{ ...failed('2/a', [], { property: 'p' }), findings }])]));
  expect(causes.map((cause) => `${cause.severity} ${cause.failure.property}`)).toEqual(['error p', 'warning q']);
});

test('only a run whose statements were searched counts as examined', () => {
  const explanation = { keyEvents: [], run: { record: {} } };
  const isExamined = (full) =>
    rootCauseOf({ kind: 'safety', stack: '' }, new SourceFiles(folderWith({})), full).isExamined;
  const full = { explanation, stall: [], lastMoments: [], hint: {} };
  expect([undefined, full, { ...full, code: {} }].map(isExamined)).toEqual([undefined, undefined, true]);
});

test('a wrong step replaces neither the heading nor the facts', () => {
  const rootCause = { keys: [], lines: [], mistake: 'server 1 votes twice', rule: 'vote once' };
  const facts = { message: 'two leaders were elected', expected: 'one leader', actual: 'servers 0 and 2', rootCause };
  const text = reportText(documentOf([part('2A', [failed('2A/a', [], facts)])]), new Chalk({ level: 0 }));
  expect(text).toMatch(
    /^error: two leaders were elected\n +step +server 1 votes twice\n +expected +one leader\n +actual/m,
  );
});

test.each([
  ['a line', { line: 7 }, /^raft\.go:7:1: error: it hangs$/m, /^::error file=raft\.go,line=7,.*::it hangs/],
  ['no place', undefined, /^error: it hangs$/m, /^::error title=/],
])('a heading and an annotation with %s take none from a guess or a warning', (_, place, heading, annotation) => {
  const lines = [{ ...at(99)[0], certainty: 'guess' }];
  const rootCause = { keys: [], lines, isExamined: true, place: place && { file: 'raft.go', column: 1, ...place } };
  const document = documentOf([
    part('2A', [failed('2A/a', [], { message: 'it hangs', stack: ['at g (raft.go:98)'], rootCause })]),
  ]);
  expect(reportText(document, new Chalk({ level: 0 }))).toMatch(heading);
  expect(github.render(document, {})).toMatch(annotation);
});

test('a run without a verdict is a note, and no error', () => {
  const runs = [run({ status: 'inconclusive', failure: failure({ message: 'too little has happened' }) })];
  const text = reportText(documentOf([part('2A', runs)]), new Chalk({ level: 0 }));
  expect(text).toContain('note: too little has happened');
  expect(text).not.toMatch(/error:|fails/);
});

test('a window has one error and counts the others, and an editor gets their headings below it', () => {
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
  expect(text.match(/error: server/g)).toHaveLength(1);
  expect(text).toContain('labs found 1 more error: see labs explain 2.');
  expect(reportText(document, new Chalk({ level: 0 }))).toMatch(
    new RegExp(`fails +2A/x.*\\n\\nlabs also found:\\n.*${message} \\(fails 1 test; labs explain 2\\)`),
  );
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
  expect(text).toContain('labs found 29 more warnings: see labs explain 2 to 30.');
});

test('general advice gives way to a hint about the run, and a long value is cut with a mark', () => {
  const specificHint = 'check and act in one critical section';
  const hint = `${specificHint}\nUsual causes: one thing\nUsual causes: another`;
  const textWith = (lines, facts = {}) => {
    const actual = Array.from({ length: lines }, (_, line) => `fact ${line + 1}`).join('\n');
    return reportText(
      documentOf([part('2A', [failed('2A/a', [], { actual, hint, specificHint, ...facts })])]),
      new Chalk({ level: 0 }),
    );
  };
  expect(textWith(6)).toMatch(/fact 6\n.*critical section/s);
  expect(textWith(7)).toMatch(/fact 6 …\n.*critical section/s);
  expect(textWith(4)).not.toContain('Usual causes');
  expect(textWith(9)).not.toContain('fact 9');
  expect(textWith(9, { cause: 'cpu-limit' })).toContain('fact 9');
});

const IN_VOTE = {
  file: 'raft.go',
  line: 19,
  function: 'vote',
  certainty: 'proved',
  lines: [{ line: 19, text: 'x++', isSubject: true }],
};

test.each([
  ['proved', undefined],
  ['seen', 'raft.go:19, in vote'],
  ['guess', 'raft.go:19, in vote (a guess)'],
])('only a guess has a mark of doubt: code that is %s', (certainty, title) => {
  const place = { file: 'raft.go', line: 19, column: 1 };
  const rootCause = { keys: [], lines: [], place, excerpts: [{ ...IN_VOTE, certainty }] };
  const text = reportText(documentOf([part('2A', [failed('2A/x', [], { rootCause })])]), new Chalk({ level: 0 }));
  expect(text).toMatch(/^raft.go:19:1: error: /);
  expect(/^ {2}(raft.go:19, .*)$/m.exec(text)?.[1]).toBe(title);
});
