import { stripVTControlCharacters } from 'node:util';
import { Chalk } from 'chalk';
import * as fc from 'fast-check';
import stringWidth from 'string-width';
import { expect, test } from 'vitest';
import { otherCauses } from '../../../src/report/closing-lines.ts';
import { reportText } from '../../../src/report/formats/text.ts';
import { TEST_PASSES } from '../../../src/testkit/lab-test/test-run.ts';
import { checkProperty } from '../../property.ts';
import { documentOf, failure, part, run } from './nasty-document.ts';

const PLAIN = new Chalk({ level: 0 });
const NEXT = [{ command: 'labs explain', purpose: 'shows what led to this error' }];

function reportOn(
  facts,
  { columns = 80, rows = 24, tests = 1, hasStopped = true, paint = PLAIN, changes = [], rowsBelow = 0 } = {},
) {
  const said = failure({ property: TEST_PASSES, hint: undefined, stack: [], ...facts });
  const failed = { status: 'failed', courseStatus: 'failed', suite: 'handout', failure: said };
  const runs = Array.from({ length: tests }, (_, at) => run({ ...failed, id: `3C/Test${at}`, goName: `Test${at}` }));
  const terminal = { columns, rows, labs: 'labs' };
  return reportText(documentOf([part('3C', runs)]), paint, { terminal, next: NEXT, hasStopped, changes, rowsBelow });
}

const code = (first, ...texts) => texts.map((text, at) => ({ line: first + at, ...(text.text ? text : { text }) }));
const value = (expression, text) => ({ expression, value: text });

const PANIC = {
  kind: 'crash',
  message: 'panic: index out of range [-1]',
  actual: 'panic: index out of range [-1]',
  rootCause: {
    keys: [],
    lines: [],
    place: { file: 'raft.go', line: 380, column: 2 },
    excerpts: [
      {
        file: 'raft.go',
        line: 380,
        function: 'replicate',
        certainty: 'proved',
        lines: code(
          378,
          { text: 'if rf.role == leader {', hasRun: true, note: 'yes' },
          {
            text: '  prev := rf.next[peer] - 1',
            isSubject: true,
            values: [value('rf.next[peer]', '0'), value('peer', '4')],
          },
          { text: '  term := rf.entries[prev].Term', isSubject: true, values: [value('prev', '-1')] },
          '}',
        ),
      },
      {
        lead: 'rf.next[4] last changed 33 ms earlier',
        file: 'raft.go',
        line: 445,
        function: 'onReply',
        certainty: 'seen',
        lines: code(
          444,
          { text: 'if !answer.OK {', hasRun: true, note: 'yes' },
          {
            text: '  rf.next[peer] = backUp(answer)',
            isSubject: true,
            values: [{ ...value('rf.next[peer]', '0'), isAssigned: true }],
          },
        ),
        context: 'on server 1 at 12,980 ms, after server 4’s reply {OK: false}',
      },
    ],
  },
};

test('a screen has the failure, its code with values, the last write, one verdict and one command', () => {
  expect(reportOn(PANIC)).toMatchInlineSnapshot(`
    "raft.go:380:2: error: panic: index out of range [-1]

      378 │ if rf.role == leader {  → yes
      379 │   prev := rf.next[peer] - 1  → rf.next[peer] = 0, peer = 4
    > 380 │   term := rf.entries[prev].Term
          │                      ^^^^ -1
      381 │ }

    rf.next[4] last changed 33 ms earlier:
      raft.go:445, in onReply
      444 │ if !answer.OK {  → yes
      445 │   rf.next[peer] = backUp(answer)
          │   ───────────── becomes 0
      on server 1 at 12,980 ms, after server 4’s reply {OK: false}

    ✗ 3C: Test0 fails.

    next: labs explain   # shows what led to this error"
  `);
});

test('a low window loses the lines around the subjects first', () => {
  expect(reportOn(PANIC, { rows: 16 })).toMatchInlineSnapshot(`
    "raft.go:380:2: error: panic: index out of range [-1]

      379 │   prev := rf.next[peer] - 1  → rf.next[peer] = 0, peer = 4
    > 380 │   term := rf.entries[prev].Term
          │                      ^^^^ -1
      381 │ }

    rf.next[4] last changed 33 ms earlier:
      raft.go:445, in onReply
      445 │   rf.next[peer] = backUp(answer)
          │   ───────────── becomes 0
      on server 1 at 12,980 ms, after server 4’s reply {OK: false}

    ✗ 3C: Test0 fails.
    next: labs explain   # shows what led to this error"
  `);
});

test('lines that are left out between two subjects get a mark', () => {
  const lines = code(1, { text: 'check()', isSubject: true }, ...Array(30).fill('x++'), {
    text: 'act()',
    isSubject: true,
  });
  const rootCause = { keys: [], lines: [], excerpts: [{ certainty: 'seen', file: 'raft.go', line: 32, lines }] };
  const [, above, below] = /^ +(\d+) │.*\n \.\.\.\n +(\d+) │/m.exec(reportOn({ rootCause }));
  expect(below - above).toBeGreaterThan(1);
  expect(reportOn({ rootCause }).match(/│/g)).toHaveLength(lines.length - (below - above - 1));
  const near = [
    {
      ...rootCause.excerpts[0],
      line: 8,
      lines: code(1, lines[0], ...Array(6).fill('x++'), { text: 'act()', isSubject: true }),
    },
  ];
  expect(reportOn({ rootCause: { ...rootCause, excerpts: near } })).not.toContain('...');
});

test.each([8, 12, 16, 24])('a statement is whole or absent in %i rows, and a hint is whole', (rows) => {
  const long = (name) => `${name}( ${'word '.repeat(60)})${name}`;
  const lines = code(1, long('around'), { text: long('main'), isSubject: true });
  const rootCause = { keys: [], lines: [], excerpts: [{ certainty: 'seen', file: 'raft.go', line: 2, lines }] };
  const report = reportOn({ rootCause, hint: long('advice') }, { rows });
  expect(report.match(/\w+(?=\( )/g)).toEqual(report.match(/(?<= \))\w+/g));
  expect(report).toContain(')advice');
});

test('one sentence counts the other causes, and tells how to see them', () => {
  const [error, warning] = [
    { severity: 'error', outcomes: [], run: {} },
    { severity: 'warning', run: {} },
  ];
  expect(otherCauses([error], {})).toEqual([]);
  expect(otherCauses([error, error, warning, warning], {})).toEqual([
    'labs found 1 more error and 2 warnings: see labs explain 2 to 4.',
  ]);
  expect(otherCauses([error, warning], { isKept: false })).toEqual(['labs found 1 warning: add --reporter list.']);
});

test('a report leaves room for the rows that --watch prints below it', () => {
  expect(reportOn(PANIC, { rows: 18, rowsBelow: 2 })).toBe(reportOn(PANIC, { rows: 16 }));
  expect(reportOn(PANIC, { rows: 18 })).not.toBe(reportOn(PANIC, { rows: 16 }));
});

test('a rule’s usual causes are shown beside code, too', () => {
  expect(reportOn({ ...PANIC, hint: 'Usual causes: a wrong index' })).toMatch(/│.*Usual causes/s);
});

test('the tester’s message is told once, also if it has several lines', () => {
  const facts = { message: 'wanted: x 1 y , got x 2 y', actual: 'wanted:\nx 1 y\n, got\nx 2 y' };
  expect(reportOn(facts).match(/x 2 y/g)).toHaveLength(1);
});

const word = fc.oneof(
  { weight: 9, arbitrary: fc.stringMatching(/^[a-z.()]{1,12}$/) },
  fc.stringMatching(/^[a-z/]{60,150}$/),
  fc.constant('领导者的日志'),
);
const words = (maxLength) => fc.array(word, { minLength: 1, maxLength, size: 'max' }).map((all) => all.join(' '));
const paragraph = fc.array(words(40), { maxLength: 8 }).map((all) => all.join('\n'));
const drawnLine = fc.record(
  {
    text: words(20),
    isSubject: fc.constant(true),
    hasRun: fc.constant(true),
    note: words(6),
    values: fc.array(fc.record({ expression: word, value: words(6) }), { maxLength: 5 }),
  },
  { requiredKeys: ['text'] },
);
const drawnExcerpt = fc
  .record(
    { lead: words(50), file: word, context: words(50), lines: fc.array(drawnLine, { minLength: 1, maxLength: 12 }) },
    { requiredKeys: ['file', 'lines'] },
  )
  .map(({ lines: [main, ...others], ...rest }) => {
    const middle = others.length >> 1;
    const lines = code(995, ...others.slice(0, middle), { ...main, isSubject: true }, ...others.slice(middle));
    return { ...rest, line: 995 + middle, lines };
  });
const drawnFacts = fc.record({
  kind: fc.constantFrom('safety', 'liveness', 'crash', 'build'),
  property: fc.constantFrom(TEST_PASSES, 'election safety'),
  message: words(60).map((text) => `HEADING ${text}`),
  expected: words(60),
  actual: paragraph,
  hint: paragraph,
  stack: fc.array(word.map((name) => `at ${name} (raft_test.go:5)`)),
  rootCause: fc.record({
    keys: fc.constant([]),
    lines: fc.constant([]),
    excerpts: fc.array(drawnExcerpt, { maxLength: 7 }),
  }),
});
const drawnWindow = fc.record({
  columns: fc.oneof(fc.constant(80), fc.integer({ min: 40, max: 200 })),
  rows: fc.oneof(fc.constant(24), fc.integer({ min: 6, max: 70 })),
  tests: fc.integer({ min: 1, max: 12 }),
  hasStopped: fc.boolean(),
  paint: fc.constantFrom(PLAIN, new Chalk({ level: 1 })),
  changes: fc.array(words(12), { maxLength: 2 }),
});

checkProperty(
  'the heading and the verdict are in the window with the command’s time and the prompt, unless the values and the hint need the room',
  fc.property(drawnFacts, drawnWindow, (facts, window) => {
    const lines = stripVTControlCharacters(`${reportOn(facts, window)}   123.4 s`).split('\n');
    const fromHeading = lines.slice(lines.findLastIndex((line) => line.startsWith('error: HEADING')));
    const heightOf = (some) =>
      some.reduce((sum, line) => sum + Math.max(1, Math.ceil(stringWidth(line) / window.columns)), 0);
    const known = fromHeading.join('\n').match(/^ {2}(expected|actual|details|hint) .*(\n {12}.*)*/gm) ?? [];
    const knownRows = heightOf(known.flatMap((row) => row.split('\n')));
    expect(fromHeading[0]).toMatch(/^error: HEADING/);
    expect(heightOf(fromHeading)).toBeLessThan(Math.max(window.rows, knownRows + Math.min(window.rows, 11)));
    expect(fromHeading.join('\n')).toMatch(/^ *✗ /m);
    if (window.rows >= 24) expect(fromHeading.join('\n')).toContain('next: labs explain');
  }),
  80,
);

test('a statement of several lines is shown whole or not at all, in a window of any height', () => {
  const rest = (text) => ({ text, continues: true });
  const lines = code(
    378,
    'above :=',
    rest('  a &&'),
    rest('  above'),
    { text: 'own :=', isSubject: true },
    rest('  own'),
    'below :=',
    rest('  below'),
  );
  const rootCause = { keys: [], lines: [], excerpts: [{ certainty: 'seen', file: 'raft.go', line: 381, lines }] };
  const screens = Array.from({ length: 16 }, (_, at) => reportOn({ ...PANIC, rootCause }, { rows: 4 + at }));
  for (const word of ['above', 'own', 'below'])
    expect(new Set(screens.map((screen) => screen.split(word).length - 1)), word).toEqual(new Set([0, 2]));
});

checkProperty(
  'no window and no excerpt takes a word from the expected value, the actual one or the hint of a pipe',
  fc.property(drawnFacts, drawnWindow, (drawn, window) => {
    const facts = { ...drawn, kind: 'safety' };
    const wordsOfRows = (report) =>
      (stripVTControlCharacters(report).match(/^ {2}(expected|actual|details|hint) .*(\n {12}.*)*/gm) ?? []).map(
        (row) => row.replaceAll(/\s/g, ''),
      );
    const piped = reportText(documentOf([part('3C', [run({ status: 'failed', failure: failure(facts) })])]), PLAIN);
    expect(wordsOfRows(reportOn(facts, window))).toEqual(wordsOfRows(piped));
  }),
  20,
);

test('a long error loses the code that only surrounds its evidence, however tall the window is', () => {
  const around = (name) => Array.from({ length: 4 }, (_, at) => `${name}${at}(with, five, more, of, these)`);
  const lines = code(1, ...around('far'), ...around('near'), { text: 'subject()', isSubject: true });
  const rootCause = { keys: [], lines: [], excerpts: [{ certainty: 'seen', file: 'raft.go', line: 9, lines }] };
  expect(reportOn({ rootCause }, { rows: 60 })).toContain('far1(');
  const long = reportOn({ rootCause, hint: 'word '.repeat(150) }, { rows: 60 });
  expect(long).toMatch(/near1\(.*subject\(/s);
  expect(long).not.toContain('far1(');
});
