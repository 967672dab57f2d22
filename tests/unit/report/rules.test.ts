// biome-ignore-all lint/suspicious/noControlCharactersInRegex: control characters are what it looks for
import { readdirSync } from 'node:fs';
import * as fc from 'fast-check';
import { XMLParser, XMLValidator } from 'fast-xml-parser';
import { describe, expect, it } from 'vitest';
import { parse as parseYaml } from 'yaml';
import { packagePath } from '../../../src/base/package-path.ts';
import { shownText } from '../../../src/base/shown-text.ts';
import { REPORTERS } from '../../../src/cli/options/report-options.ts';
import type { ReportDocument } from '../../../src/report/document.ts';
import type { ReportFacts } from '../../../src/report/format.ts';
import { wholePoints } from '../../../src/report/formats/classroom50.ts';
import { findFormat, REPORT_FORMATS, renderReport } from '../../../src/report/registry.ts';
import { parseSubmissionMetadata } from '../../../src/report/submission-metadata.ts';
import { checkProperty } from '../../property.ts';
import { documentOf, FACTS, failure, manyFailures, NASTY, part, run } from './nasty-document.ts';

const render = (name: string, document: ReportDocument = NASTY, facts: ReportFacts = FACTS) =>
  renderReport(findFormat(name), document, facts);

const parsed = (name: string, document: ReportDocument = NASTY, facts: ReportFacts = FACTS) =>
  JSON.parse(render(name, document, facts));

const withText = (text: string) =>
  documentOf([
    part('2A', [run({ id: '2A/a', status: 'failed', failure: failure({ message: text, actual: text, hint: text }) })]),
  ]);

const texts = fc.string({ unit: 'binary', maxLength: 60 });
const lone = fc.array(fc.integer({ min: 0, max: 0xffff }), { maxLength: 40 }).map((u) => String.fromCharCode(...u));
const hostileTexts = fc.oneof(
  texts,
  lone,
  fc.constantFrom('\n::error::x', '\u001b[2J\u009b31m', ']]>', '%0A::x', '\r::x', '---\n...', '"', "'", '\\', '#'),
);

describe('every format', () => {
  it('is in the list, in the folder, and in the help of --reporter', () => {
    const names = REPORT_FORMATS.map(({ name }) => name);
    expect([...REPORTERS]).toEqual(names);
    const files = readdirSync(packagePath('src', 'report', 'formats')).map((file) => file.slice(0, -3));
    expect(files.sort()).toEqual([...names].sort());
  });

  it.each(REPORT_FORMATS.filter(({ isExact }) => !isExact).map(({ name }) => name))(
    '%s holds nothing that a terminal or a parser obeys',
    (name) => {
      expect(render(name)).not.toMatch(
        /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u202a-\u202e\u2066-\u2069]|\p{Surrogate}/u,
      );
    },
  );

  it('stays as small as its reader wants it, whatever a submission says', () => {
    const document = manyFailures(160, 'x'.repeat(5_000_000));
    const sizes = REPORT_FORMATS.filter(({ maxBytes }) => maxBytes !== undefined).map(({ name, maxBytes = 0 }) => ({
      name,
      fits: Buffer.byteLength(render(name, document)) <= maxBytes,
    }));
    expect(sizes.length).toBeGreaterThan(4);
    expect(sizes.filter(({ fits }) => !fits)).toEqual([]);
  });
});

it('json gives the document back, hostile texts and all', () => {
  expect(parsed('json')).toEqual(NASTY);
});

it.each([
  [{ expected: 'a leader', actual: 'none' }, ['expected: ', 'actual: ']],
  [{ expected: '', actual: 'none' }, ['actual: ']],
  [{ expected: '', actual: '' }, []],
])('an annotation of %j has a label only where it has a value', (values, labels) => {
  const document = documentOf([part('2A', [run({ id: '2A/a', status: 'failed', failure: failure(values) })])]);
  const [annotation] = render('github', document).match(/^::error.*/m);
  expect(annotation.match(/(expected|actual): /g) ?? []).toEqual(labels);
});

describe('junit', () => {
  const parser = new XMLParser({
    ignoreAttributes: false,
    attributeNamePrefix: '',
    parseAttributeValue: false,
    trimValues: false,
    htmlEntities: true,
    isArray: (name) => ['testsuite', 'testcase', 'property'].includes(name),
  });
  const casesOf = (document: ReportDocument) =>
    parser
      .parse(render('junit', document))
      .testsuites.testsuite.flatMap((suite: { testcase: Record<string, unknown>[] }) => suite.testcase);

  it('is well-formed, and counts what it holds', () => {
    expect(XMLValidator.validate(render('junit'))).toBe(true);
    const { testsuites } = parser.parse(render('junit'));
    expect(testsuites).toMatchObject({ tests: '5', failures: '2', errors: '1', skipped: '1' });
    expect(testsuites.testsuite).toHaveLength(2);
  });

  it('has no two cases of the same class and name: only the first would count', () => {
    const names = casesOf(NASTY).map(({ classname, name }: Record<string, string>) => `${classname} ${name}`);
    expect(new Set(names).size).toBe(names.length);
  });

  it('says the reason in the text too, on its first line', () => {
    expect(casesOf(NASTY)[1].failure['#text']).toMatch(
      /^error: server 6 voted twice\n.*fails +2A\/second.*; costs 1.5 points\n/s,
    );
  });

  it('blames the submission in <failure> and the harness in <error>', () => {
    const elements = casesOf(NASTY).map((test: object) =>
      ['failure', 'error', 'skipped'].filter((name) => name in test).join(),
    );
    expect(elements).toEqual(['', 'failure', 'failure', 'error', 'skipped']);
  });

  checkProperty(
    'is well-formed and gives back any text',
    fc.property(hostileTexts, (text) => {
      const xml = render('junit', withText(text));
      expect(XMLValidator.validate(xml)).toBe(true);
      const inOneLine = (words: string) => words.replaceAll(/\s+/g, ' ').trim();
      expect(inOneLine(casesOf(withText(text))[0].failure['#text'])).toContain(inOneLine(shownText(text, 8_000)));
    }),
    100,
  );
});

describe('github', () => {
  const lines = (document: ReportDocument) => render('github', document).trimEnd().split('\n');

  it('an annotation names the line of Go code, whose stacks have no columns', () => {
    const stack = ['at raft.(*Raft).RequestVote (src/raft/election.go:96)'];
    const document = documentOf([part('2A', [run({ status: 'crashed', failure: failure({ stack }) })])]);
    expect(render('github', document)).toContain('::error file=src/raft/election.go,line=96,title=');
  });

  it('emits nine annotations and a pointer to the rest: more would be dropped silently', () => {
    const many = lines(manyFailures(12, 'bad'));
    expect(many).toHaveLength(10);
    expect(many.at(-1)).toBe('::error title=labs::and 3 more, see the summary: 2B/test-9, 2B/test-10, 2B/test-11');
    expect(lines(manyFailures(9, 'bad'))).toHaveLength(9);
  });

  it('points to the file from the root of the repository', () => {
    expect(
      render('github', NASTY, { ...FACTS, repository: { path: '/repo', workingFolder: '/repo/labs/raft' } }),
    ).toContain('::error file=labs/raft/my code/raft%2C v2%3A1.ts,line=87,col=12,');
  });

  it('points to a file of the repository that lies outside the working directory, and to none elsewhere', () => {
    const facts = { ...FACTS, repository: { path: '/repo', workingFolder: '/repo/src/raft' } };
    const fault = failure({ stack: ['at /other/a.go:1', 'at /repo/src/labgob/b.go:2'] });
    const document = documentOf([part('2A', [run({ status: 'failed', failure: fault })])]);
    expect(render('github', document, facts)).toContain('::error file=src/labgob/b.go,line=2,');
  });

  it('keeps replay and hint within the 4,096 characters that the runner shows', () => {
    const long = 'x'.repeat(9_000);
    const fault = failure({ message: long, expected: long, actual: long, hint: 'look at Figure 2' });
    const [line = ''] = lines(documentOf([part('2A', [run({ status: 'failed', failure: fault })])]));
    expect(line.slice(0, 4_096)).toMatch(/%0Areplay: labs replay .*%0Ahint: look at Figure 2$/);
  });

  it('is empty when all passed', () => {
    expect(render('github', documentOf([part('2A', [run({})])]))).toBe('');
  });

  checkProperty(
    'is one command for a test, whatever its text is',
    fc.property(hostileTexts, (text) => {
      const [line, ...others] = lines(withText(text));
      expect(line).toMatch(/^::error title=2A\/a \(costs 2 points\)::/);
      expect(others).toEqual([]);
    }),
  );
});

it('github-classroom fits into one environment variable of Linux', () => {
  expect(render('github-classroom', manyFailures(200, '語'.repeat(5_000))).length).toBeLessThan(131_000);
});

describe('markdown', () => {
  checkProperty(
    'keeps every text inside its HTML block',
    fc.property(fc.oneof(hostileTexts, fc.constantFrom('</pre>', '</summary>\n\n# x', '\n\n![](http://x)')), (text) => {
      const page = render('markdown', withText(text));
      expect(page.match(/<\/?pre>/g)).toEqual(['<pre>', '</pre>']);
      const outside = page.replace(/<pre>[\s\S]*<\/pre>/, '').replace(/<summary>.*<\/summary>/, '');
      expect(outside).toBe(
        render('markdown', withText('x'))
          .replace(/<pre>[\s\S]*<\/pre>/, '')
          .replace(/<summary>.*<\/summary>/, ''),
      );
    }),
  );
});

describe('gradescope', () => {
  it('hides no test that scores, and leaves the total to the tests', () => {
    const results = parsed('gradescope', manyFailures(3, 'bad'));
    expect(results).not.toHaveProperty('score');
    expect(results.tests.every(({ visibility }: { visibility: string }) => visibility === 'visible')).toBe(true);
    expect(results.visibility).toBe('visible');
    expect(results.stdout_visibility).toBe('hidden');
  });

  it('says neither passed nor failed of a test without a verdict, and says so at the top', () => {
    const results = parsed('gradescope');
    expect(results.tests.map(({ status }: { status?: string }) => status)).toEqual([
      'passed',
      'failed',
      'failed',
      undefined,
      undefined,
      undefined,
    ]);
    expect(
      results.tests.map(({ visibility }: { visibility: string }) => visibility),
      'a hidden test withholds the total',
    ).toEqual([...Array(5).fill('visible'), 'hidden']);
    expect(results.output).toContain('NO VERDICT on 2B/broken');
    expect(results.extra_data.is_complete).toBe(false);
  });

  it('tells lateness by the time of submission: a rerun next week says the same', () => {
    const metadata = parseSubmissionMetadata({
      created_at: '2026-11-22T14:30:00.000000-05:00',
      assignment: { due_date: '2026-11-22T17:00:00Z', late_due_date: '2026-11-22T19:00:00Z', total_points: '20.0' },
    });
    const results = parsed('gradescope', NASTY, { ...FACTS, metadata });
    expect(results.output).toContain('submitted 2 h 30 min after the due date, and after the late due date');
    expect(results.extra_data).toMatchObject({ late_by_ms: 9_000_000, is_after_late_due_date: true });
    const rerun = { ...FACTS, metadata, startedAtMs: FACTS.startedAtMs + 7e8, finishedAtMs: FACTS.finishedAtMs + 7e8 };
    expect(parsed('gradescope', NASTY, rerun)).toEqual(results);
  });

  it.each([
    ['an extension', [{ assignment: { due_date: '2026-11-23T00:00:00Z' } }], 'submitted on time'],
    ['a short extension', [{ assignment: { due_date: '2026-11-22T19:00:00Z' } }], '0 h 30 min after the due date'],
    ['an earlier section', [{ assignment: { due_date: '2026-11-22T16:00:00Z' } }], '3 h 30 min after the due date'],
    ['a partner with an extension', [{}, { assignment: { due_date: '2026-11-23T00:00:00Z' } }], 'submitted on time'],
    ['no dates of their own', [{ assignment: null }], '2 h 30 min after the due date, and after the late due date'],
  ])('tells lateness by the dates of a student with %s', (_, users, text) => {
    const assignment = { due_date: '2026-11-22T17:00:00Z', late_due_date: '2026-11-22T19:00:00Z' };
    const metadata = parseSubmissionMetadata({ created_at: '2026-11-22T19:30:00Z', assignment, users });
    expect(parsed('gradescope', NASTY, { ...FACTS, metadata }).output).toMatch(new RegExp(`${text}$`, 'm'));
  });

  it('says nothing of lateness where there is no due date', () => {
    for (const metadata of [{}, { created_at: 'soon', assignment: { due_date: null } }, { assignment: {} }]) {
      const facts = { ...FACTS, metadata: parseSubmissionMetadata(metadata) };
      expect(parsed('gradescope', NASTY, facts)).toEqual(parsed('gradescope'));
    }
  });
});

describe('classroom50', () => {
  it('has whole points, halves to the even number', () => {
    expect([0, 0.5, 1.5, 2.5, 0.49, 2.51, 3, 0.1 + 0.4].map(wholePoints)).toEqual([0, 0, 2, 2, 0, 3, 3, 0]);
  });

  checkProperty(
    'sums what it shows',
    fc.property(fc.array(fc.tuple(fc.integer({ min: 0, max: 40 }), fc.boolean()), { maxLength: 12 }), (tests) => {
      const runs = tests.map(([quarters, passes], i) =>
        run({ id: `2A/t${i}`, points: quarters / 4, status: passes ? 'passed' : 'failed' }),
      );
      const result = parsed('classroom50', documentOf([part('2A', runs)]));
      const sum = (key: string) => result.tests.reduce((total: number, test: never) => total + test[key], 0);
      expect(result.score).toBe(sum('score'));
      expect(result['max-score']).toBe(sum('max-score'));
      expect(Number.isInteger(result.score)).toBe(true);
    }),
  );

  it('has the exact points in the text of the release', () => {
    expect(render('classroom50-release')).toContain('Exact points: 2 of 8.');
  });
});

describe('ctrf', () => {
  it('has every required field with its type, counts that add up, and never calls a failure flaky', () => {
    const { results, reportFormat, specVersion } = parsed('ctrf');
    expect(reportFormat).toBe('CTRF');
    expect(specVersion).toMatch(/^\d+\.\d+\.\d+$/);
    const { tests, passed, failed, skipped, pending, other, start, stop } = results.summary;
    expect(passed + failed + skipped + pending + other).toBe(tests);
    expect(tests).toBe(results.tests.length);
    expect(start).toBeLessThanOrEqual(stop);
    for (const test of results.tests) {
      expect(['passed', 'failed', 'skipped', 'pending', 'other']).toContain(test.status);
      expect(Number.isInteger(test.duration)).toBe(true);
      expect(test.flaky).toBe(false);
    }
  });
});

describe('tap', () => {
  checkProperty(
    'has diagnostics that YAML gives back, and no line of its own from a text',
    fc.property(hostileTexts, (text) => {
      const lines = render('tap', withText(text)).split('\n');
      expect(lines.filter((line) => !line.startsWith('  '))).toEqual([
        'TAP version 14',
        '1..1',
        'not ok 1 - 2A/a: initial election',
        '',
      ]);
      const block = lines.filter((line) => line.startsWith('  ')).slice(1, -1);
      expect(parseYaml(block.join('\n')).actual).toBe(shownText(text, 8_000));
    }),
  );
});

describe('autolab', () => {
  it('ends with the scores, and gives none to a part without a verdict', () => {
    expect(render('autolab')).toMatch(/\n\{"scores":\{"2A":2,"2B":null\},"scoreboard":\[2,2,0\]\}\n$/);
  });
});

describe('prairielearn', () => {
  it('has a score from 0 to 1', () => {
    const document = documentOf([
      part('2A', [run({}), run({ id: '2A/b', points: 1, status: 'failed', failure: failure() })]),
    ]);
    expect(parsed('prairielearn', document)).toMatchObject({ gradable: true, score: 2 / 3 });
  });

  it('takes no attempt for what does not build', () => {
    const fault = failure({ kind: 'build', message: 'the submission does not build' });
    const document = documentOf([part('2A', [run({ status: 'build-error', failure: fault })])]);
    expect(parsed('prairielearn', document)).toMatchObject({
      gradable: false,
      score: 0,
      format_errors: ['the submission does not build'],
    });
  });
});

describe('check50', () => {
  it('has null for a check that could not be made', () => {
    const values = parsed('check50').results.map(({ passed }: { passed: boolean | null }) => passed);
    expect(values).toEqual([true, false, false, null, null]);
  });
});
