import { stripVTControlCharacters } from 'node:util';
import { Chalk } from 'chalk';
import * as fc from 'fast-check';
import stringWidth from 'string-width';
import { expect, test } from 'vitest';
import { causesAbove } from '../../../src/report/closing-lines.ts';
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
  hint: 'Usual causes: an index that counts from the snapshot',
  specificHint: '',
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
      raft.go:445, in onReply (may be correct)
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
      raft.go:445, in onReply (may be correct)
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
  expect(reportOn({ rootCause }, { rows: 60 })).not.toContain('...');
});

test.each([8, 12, 16, 24])('a statement and a hint are whole or absent in %i rows', (rows) => {
  const long = (name) => `${name}( ${'word '.repeat(60)})${name}`;
  const lines = code(1, long('around'), { text: long('main'), isSubject: true });
  const rootCause = { keys: [], lines: [], excerpts: [{ certainty: 'seen', file: 'raft.go', line: 2, lines }] };
  const report = reportOn({ rootCause, hint: long('advice') }, { rows });
  expect(report.match(/\w+(?=\( )/g)).toEqual(report.match(/(?<= \))\w+/g));
  if (rows === 24) expect(report).toContain(')advice');
});

test('the verdict counts the causes that have scrolled away', () => {
  const [error, warning] = [{ severity: 'error', outcomes: [] }, { severity: 'warning' }];
  expect(causesAbove([error])).toEqual([]);
  expect(causesAbove([error, error, warning, warning])).toEqual(['See 1 more error and 2 warnings above.']);
});

test('a report leaves room for the rows that --watch prints below it', () => {
  expect(reportOn(PANIC, { rows: 18, rowsBelow: 2 })).toBe(reportOn(PANIC, { rows: 16 }));
  expect(reportOn(PANIC, { rows: 18 })).not.toBe(reportOn(PANIC, { rows: 16 }));
});

test('general advice is shown only if there is no code to show', () => {
  expect(reportOn(PANIC)).not.toContain('Usual causes');
  expect(reportOn({ ...PANIC, rootCause: undefined })).toContain('Usual causes');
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
  'the heading and the verdict are in the window, together with the command’s time and the prompt',
  fc.property(drawnFacts, drawnWindow, (facts, window) => {
    const lines = stripVTControlCharacters(`${reportOn(facts, window)}   123.4 s`).split('\n');
    const fromHeading = lines.slice(lines.findLastIndex((line) => line.startsWith('error: HEADING')));
    const height = fromHeading.reduce(
      (sum, line) => sum + Math.max(1, Math.ceil(stringWidth(line) / window.columns)),
      0,
    );
    expect(fromHeading[0]).toMatch(/^error: HEADING/);
    expect(height).toBeLessThan(window.rows);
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

test('beside the history of a key, the code gets its rows before the observation does', () => {
  const texts = Array.from({ length: 3 }, (_, at) => `statement${at}()`);
  const lines = code(22, ...texts.slice(0, -1), { text: texts.at(-1), isSubject: true });
  const rows = Array.from({ length: 4 }, (_, event) => ({ event, who: 'server', text: 'writes' }));
  const rootCause = {
    keys: [],
    lines: [],
    table: { title: 'The history of key "k"', rows, position: 0 },
    excerpts: [{ file: 'kv.go', line: 24, certainty: 'seen', lines }],
  };
  const facts = { kind: 'safety', property: 'linearizability', expected: 'an order', actual: 'none', rootCause };
  const screens = Array.from({ length: 16 }, (_, more) => reportOn(facts, { rows: 9 + more }));
  const withObservation = screens.filter((screen) => screen.includes('an order'));
  expect(withObservation.length).toBeGreaterThan(0);
  for (const screen of withObservation) expect(screen).toContain('statement0()');
});
