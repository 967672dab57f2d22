import { Chalk } from 'chalk';
import { describe, expect, test } from 'vitest';
import { rootCauseOf } from '../../../src/failures/explain/root-cause-of.ts';
import { SourceFiles } from '../../../src/failures/own-code/source-files.ts';
import { causeRows, reachOf } from '../../../src/report/cause-text.ts';
import { causesOf } from '../../../src/report/causes.ts';
import { failureRows } from '../../../src/report/failure-rows.ts';
import { github } from '../../../src/report/formats/github.ts';
import { reportText } from '../../../src/report/formats/text.ts';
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

test('failures without a proof are listed together if they look alike, and join no proved cause', () => {
  const runs = [
    failed('2A/a', ['x']),
    failed('2A/b', ['y']),
    failed('2A/c', []),
    failed('2A/d', [], { property: 'p' }),
    failed('2A/e', []),
  ];
  expect(testsOf(part('2A', runs))).toEqual([['2A/a'], ['2A/b'], ['2A/c', '2A/e'], ['2A/d']]);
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

describe('failures without a proof that have the same guesses', () => {
  const guessing = (property, numbers, more = {}) => ({
    property,
    message: property,
    rootCause: { keys: [], lines: numbers.flatMap(at), ...more },
  });
  const testsWith = (...facts) =>
    testsOf(
      part(
        '1',
        facts.map((each, place) => failed(`1/${place}`, [], each)),
      ),
    );

  test('are one error, whatever their properties', () => {
    expect(testsWith(guessing('p', [1, 2]), guessing('q', [1, 3]), guessing('r', [2, 1]))).toEqual([
      ['1/0', '1/2'],
      ['1/1'],
    ]);
  });

  test('may have different reasons, unless they also look alike or share a proof', () => {
    const wordsWith = (one, other) => {
      const [cause] = causesOf(documentOf([part('1', [failed('1/a', [], one), failed('1/b', [], other)])]));
      return [reachOf(cause), new Map(causeRows(cause)).get('fails').split(';')[0]];
    };
    expect(wordsWith(guessing('p', [1, 2]), guessing('q', [1, 2]))).toEqual([
      'fails 2 tests, perhaps for different reasons',
      '1/a and 1 more test, perhaps for different reasons',
    ]);
    const plain = ['fails 2 tests', '1/a and 1 more test'];
    expect(wordsWith(guessing('p', [1, 2]), guessing('p', [1, 2]))).toEqual(plain);
    expect(wordsWith(guessing('p', [1, 2], { keys: ['x'] }), guessing('q', [1, 2], { keys: ['x'] }))).toEqual(plain);
  });

  test('stay apart if that is a single line, or the place of a stall', () => {
    expect(testsWith(guessing('p', [1]), guessing('q', [1]))).toHaveLength(2);
    expect(testsWith(guessing('p', [1, 2], { stall: [] }), guessing('q', [1, 2], { stall: [] }))).toHaveLength(2);
  });

  test('have the heading of the earlier one in a run, and no warning repeats them', () => {
    const both = { ...failed('1/a', [], guessing('early', [1, 2])), courseFailure: failure(guessing('late', [1, 2])) };
    const findings = [{ ...failure(guessing('early', [1, 2])), reason: 'advice', key: 'k' }];
    const causes = causesOf(documentOf([part('1', [both, run({ id: '1/b', findings })])]));
    expect(causes.map(({ failure: { message } }) => message)).toEqual(['early']);
  });

  test('hide no warning about another property', () => {
    const findings = [{ ...failure(guessing('q', [1, 2])), reason: 'advice', key: 'k' }];
    const runs = [failed('1/a', [], guessing('p', [1, 2])), run({ id: '1/b', findings })];
    expect(testsOf(part('1', runs))).toEqual([['1/a'], ['1/b']]);
  });

  test.each([
    ['p', 'the same'],
    ['q', 'perhaps the same'],
  ])('with the properties p and %s are “%s” in an annotation', (property, words) => {
    const runs = [failed('1/a', [], guessing('p', [1, 2])), failed('1/b', [], guessing(property, [1, 2]))];
    expect(github.render(documentOf([part('1', runs)]), {})).toContain(`%0A${words}: 1/b\n`);
  });
});

test('a further check gives no warning if its run goes on to fail for the same property', () => {
  const findings = ['p', 'q'].map((key) => ({ ...failure({ property: key }), reason: 'further check', key }));
  const causes = causesOf(documentOf([part('2', [{ ...failed('2/a', [], { property: 'p' }), findings }])]));
  expect(causes.map((cause) => `${cause.severity} ${cause.failure.property}`)).toEqual(['error p', 'warning q']);
});

test('a quoted line joins no failures', () => {
  const told = (id, keys, mistake) => failed(id, keys, { rootCause: { keys, lines: at(99), mistake } });
  expect(testsOf(part('2A', [told('2A/a', ['x'], 'votes twice'), told('2A/b', [])]))).toEqual([['2A/a'], ['2A/b']]);
});

const FIRST_STATEMENT = { stmt: { func: { file: 'raft.go' }, line: 1 } };

test('a broken rule without a place does not join the same rule at a place, which may be another mistake', () => {
  const files = new SourceFiles(folderWith({ 'raft.go': 'vote()\n' }));
  const wrongStep = { role: 'mistake', rule: 'one-vote' };
  const explanation = { keyEvents: [wrongStep], run: { record: {} } };
  const runs = [undefined, FIRST_STATEMENT, undefined].map((stepPlace, place) =>
    failed(
      `2A/${place}`,
      rootCauseOf({ kind: 'safety', stack: '' }, files, { stepPlace, wrongStep, explanation, stall: [] }).keys,
    ),
  );
  expect(testsOf(part('2A', runs))).toEqual([['2A/0', '2A/2'], ['2A/1']]);
});

test('only a run whose statements were searched counts as examined', () => {
  const explanation = { keyEvents: [], run: { record: {} } };
  const isExamined = (full) =>
    rootCauseOf({ kind: 'safety', stack: '' }, new SourceFiles(folderWith({})), full).isExamined;
  expect([undefined, { explanation, stall: [] }, { explanation, stall: [], code: {} }].map(isExamined)).toEqual([
    undefined,
    undefined,
    true,
  ]);
});

test('a crash stays apart from another error with the same wrong step', () => {
  const files = new SourceFiles(folderWith({ 'raft.go': 'truncate()\nsend()\n' }));
  const keyEvents = [{ role: 'mistake', rule: 'truncate-on-conflict', text: 'removes index 5' }];
  const full = {
    stepPlace: FIRST_STATEMENT,
    wrongStep: keyEvents[0],
    stall: [],
    explanation: { keyEvents, run: { record: {} } },
  };
  const crash = { kind: 'crash', thrown: 'panic', stack: `at send (${files.pathOf('raft.go')}:2)` };
  const runs = [{ kind: 'safety', stack: '' }, crash, crash].map((each, place) =>
    failed(`2A/${place}`, rootCauseOf(each, files, place < 2 ? full : undefined).keys),
  );
  expect(testsOf(part('2A', runs))).toEqual([['2A/0'], ['2A/1', '2A/2']]);
});

test('a wrong step replaces neither the heading nor the facts', () => {
  const rootCause = { keys: [], lines: [], mistake: 'server 1 votes twice', rule: 'vote once' };
  const facts = { message: 'two leaders were elected', expected: 'one leader', actual: 'servers 0 and 2', rootCause };
  const text = reportText(documentOf([part('2A', [failed('2A/a', [], facts)])]), new Chalk({ level: 0 }));
  expect(text).toMatch(
    /^error: two leaders were elected\n +step +server 1 votes twice\n +expected +one leader\n +actual/m,
  );
});

test('hangs that only look alike may have different reasons', () => {
  const runs = ['4B/a', '4B/b'].map((id) => failed(id, [], { kind: 'liveness', message: 'a clerk waits' }));
  expect(causesOf(documentOf([part('4B', runs)]))).toMatchObject([{ isJoinedByGuess: true }]);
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

test('only an error that nobody has examined is said to resemble another one', () => {
  const examined = (id, keys) => failed(id, keys, { rootCause: { keys, lines: [], isExamined: true } });
  const resembles = (other) =>
    reportText(documentOf([part('2A', [examined('2A/a', ['x']), other])]), new Chalk({ level: 0 })).includes(
      'perhaps the same bug as the error shown in full',
    );
  const others = [failed('2A/b', []), examined('2A/b', ['y']), failed('2A/b', [], { property: 'p' })];
  expect(others.map(resembles)).toEqual([true, false, false]);
});

test('general advice gives way to a hint about the run, and a long value is cut with a mark', () => {
  const hint = 'check and act in one critical section\nUsual causes: one thing\nUsual causes: another';
  const textWith = (lines, facts = {}) => {
    const actual = Array.from({ length: lines }, (_, line) => `fact ${line + 1}`).join('\n');
    return reportText(
      documentOf([part('2A', [failed('2A/a', [], { actual, hint, ...facts })])]),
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
  ['is from an earlier release', undefined, 'where raft.go:19'],
  ['has no room for code', [], 'where raft.go:19'],
  ['quotes the proved line', [IN_VOTE], 'code raft.go:19, in vote'],
  ['quotes what it has seen', [{ ...IN_VOTE, certainty: 'seen' }], 'code raft.go:19, in vote (may be correct)'],
  ['quotes a guess', [{ ...IN_VOTE, certainty: 'guess' }], 'code raft.go:19, in vote (a guess)'],
])('a report that %s names the line', (_, excerpts, expected) => {
  const place = { file: 'raft.go', line: 19, column: 1 };
  const rows = failureRows(failure({ stack: [], rootCause: { keys: [], lines: [], place, excerpts } }));
  const located = rows.filter(([name]) => name === 'where' || name === 'code');
  expect(located.map(([name, text]) => `${name} ${text.trim().split('\n')[0]}`)).toEqual([expected]);
});
