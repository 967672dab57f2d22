import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { causesOf } from '../../../src/report/causes.ts';
import { makeDocument } from '../../../src/report/document.ts';
import { markdown } from '../../../src/report/formats/markdown.ts';
import { text } from '../../../src/report/formats/text.ts';
import { judge } from '../../../src/report/judgement.ts';
import { reportSchema, STATUSES } from '../../../src/report/schema.ts';
import { VERDICT_MARKS, verdictLines } from '../../../src/report/verdict-lines.ts';
import { ResultGrid } from '../../../src/round/live/result-grid.ts';
import { studentVerdicts } from '../../../src/round/live/student-verdicts.ts';
import { makePlan } from '../../../src/round/plan/make-plan.ts';
import { runContext } from '../../../src/round/plan/plan.ts';
import { judgeOriginalRun } from '../../../src/runner/verdict/run-rulings.ts';
import { headlineOf } from '../../../src/testkit/lab-test/headline-of.ts';
import { checkProperty } from '../../property.ts';
import {
  COURSE_NAMES,
  OURS,
  originals,
  PIPE,
  playAll,
  runWith,
  SEARCHING,
  TERMINAL,
} from '../runner/execution/scheduled.ts';

const options = { course: '2026', reporter: 'text', submission: packagePath('reference', 'labs') };
const listing = makePlan('list', [], options);
const context = runContext(listing);

const linesOf = (document) => verdictLines(document.parts, causesOf(document));

/** `stricter` fails only our checks, and `stopped` only repeats itself. */
function endOf(plannedRun, kind: string, events = 1_000) {
  const isPort = !plannedRun.test.original && !plannedRun.test.isExtra;
  const run = {
    stricter: { ...runWith('failed', events), ...(isPort && { courseStatus: 'passed' }) },
    stopped: { ...runWith('inconclusive', events, { cause: 'repeats' }), ...(isPort && { courseStatus: 'skipped' }) },
  }[kind];
  return judgeOriginalRun(plannedRun.test, run ?? runWith(kind, events));
}

/** The tally as a reader works it out from the two verdicts. */
function tallyFrom(lines) {
  const tally = { passed: 0, failed: 0, skipped: 0 };
  const move = (count, from, to) => {
    tally[from] -= Number(count);
    tally[to] += Number(count);
  };
  const kindOf = (word) => (/^pass/.test(word) ? 'passed' : /^(skipped|was|were)/.test(word) ? 'skipped' : 'failed');
  for (const line of lines.flatMap(({ text, details }) => [text, ...details])) {
    const [, passed = 0, all = 0] = /: (\d+) of (\d+) pass/.exec(line) ?? [];
    tally.failed += Number(all);
    tally.skipped += Number(/: (\d+) skipped$/.exec(line)?.[1] ?? 0);
    move(passed, 'failed', 'passed');
    move(/; (\d+) skipped/.exec(line)?.[1] ?? 0, 'failed', 'skipped');
    move(
      /^(\d+) tests? pass\w* the course’s checks and fails? our stricter ones/.exec(line)?.[1] ?? 0,
      'passed',
      'failed',
    );
    const [, count = 0, from, to] = /^(\d+) (\w+) tests? (\w+)/.exec(line) ?? [];
    move(count, kindOf(from), kindOf(to));
  }
  return tally;
}

describe('a test of the course and our version of it count apart', () => {
  const FAILING = ['failed', 'timeout', 'livelock', 'crashed', 'build-error'];
  /** The ends of a test, its place in the tally, and its exit code. */
  const OF_COURSE = [
    [['passed'], 'passed', 0],
    [FAILING, 'failed', 1],
    [['oom', 'inconclusive', 'harness-error'], 'skipped', 0],
    [['skipped'], 'skipped', 4],
  ];
  const OF_OURS = [
    [['passed'], 'passed', 0],
    [[...FAILING, 'oom', 'stricter'], 'failed', 1],
    [['inconclusive'], 'failed', 4],
    [['harness-error'], 'failed', 3],
    [['stopped', 'skipped'], 'skipped', 4],
  ];
  const pairs = STATUSES.flatMap((own) => [...STATUSES, 'stricter', 'stopped'].map((port) => [own, port]));

  test.each(pairs)('if the test is %s and our version is %s', (own, port) => {
    const results = [
      [OURS[0], port],
      [originals()[0], own],
    ].map(([plannedRun, kind]) => ({ plannedRun, run: endOf(plannedRun, kind) }));
    const document = makeDocument(results, context);
    const rows = [OF_COURSE.find(([ends]) => ends.includes(own)), OF_OURS.find(([ends]) => ends.includes(port))];
    const tally = { passed: 0, failed: 0, skipped: 0 };
    for (const [, counted] of rows) tally[counted]++;
    const exitCode = [3, 1, 4, 0].find((code) => rows.some((row) => row[2] === code));
    expect(judge(document)).toMatchObject({ tally, exitCode });
    expect(linesOf(document)[0].state).toBe(rows[0][1] === 'skipped' ? 'open' : rows[0][1]);
    expect(tallyFrom(linesOf(document))).toEqual(tally);
    expect(text.render(document)).not.toContain('costs no points');
    expect(text.render(document).includes('differ from the course’s verdict')).toBe(
      FAILING.includes(own) && port === 'passed',
    );
  });

  test('a test of the course that labs cannot judge has no verdict if it runs alone', () => {
    const [plannedRun] = originals();
    expect(judge(makeDocument([{ plannedRun, run: endOf(plannedRun, 'oom') }], context)).exitCode).toBe(4);
  });
});

test('a port that does not build does not hide the failure of the course’s test', () => {
  const results = [
    { plannedRun: OURS[0], run: runWith('build-error', 0, { kind: 'build' }) },
    { plannedRun: originals()[0], run: runWith('timeout') },
  ];
  expect(causesOf(makeDocument(results, context)).map(({ run }) => run.status)).toEqual(['timeout', 'build-error']);
});

const NAMES = [...COURSE_NAMES.slice(0, 2), 'TestWithoutPort3A'];
const ENDS = fc.oneof(
  { arbitrary: fc.constant('passed'), weight: 8 },
  fc.constantFrom('failed', 'failed', 'stricter', 'stricter', 'timeout', 'oom', 'inconclusive', 'stopped'),
);
const COMMANDS = fc
  .record({
    handout: fc.constantFrom(originals(NAMES), originals(NAMES, 'wasm'), []),
    ends: fc.array(fc.tuple(ENDS, fc.integer({ min: 2_000, max: 40_000 })), { minLength: 41, maxLength: 41 }),
    picks: fc.array(fc.nat(), { minLength: 20, maxLength: 20 }),
  })
  .map(({ handout, ends, picks }) => {
    // The page has a search of its own, which goes on while it is idle.
    const plan = [...OURS.filter(({ test }) => test.kind !== 'search'), ...handout];
    const runOf = (each) =>
      endOf(each, ...ends[(7 * plan.findIndex(({ test }) => test === each.test) + each.seed) % ends.length]);
    return { plan, runOf, picks };
  });

checkProperty(
  'the terminal, CI and JSON agree in any order of arrival, their counts add up, and a tick is final',
  fc.property(
    COMMANDS,
    fc.constantFrom(PIPE, SEARCHING, TERMINAL, { stopsAt: 'any', addsSeeds: 'to all' }, {}),
    ({ plan, runOf, picks }, rules) => {
      const ticked = new Set();
      const pick = ({ due, results }) => {
        for (const { state, text } of linesOf(makeDocument([...results.values()], context)))
          if (state === 'passed') ticked.add(text);
        return due[picks[due.length % picks.length] % due.length];
      };
      const { results } = playAll(plan, rules, runOf, pick);
      const document = makeDocument(results, context);
      expect(document).toEqual(makeDocument(playAll(plan, rules, runOf).results, context));
      const lines = linesOf(document);
      expect(lines.flatMap(({ state, text }) => (state === 'passed' ? text : []))).toEqual(
        expect.arrayContaining([...ticked]),
      );

      const json = reportSchema.parse(JSON.parse(JSON.stringify(document)));
      const { tally, exitCode } = judge(json);
      expect(tallyFrom(lines)).toEqual(tally);
      const undecided = judge(document).tests.filter(({ verdict }) => verdict === 'undecided').length;
      const open = undecided === 0 ? '' : `, ${undecided} without a verdict`;
      expect(text.render(document)).toContain(`\n${tally.passed} passed, ${tally.failed - undecided} failed${open}`);
      for (const report of [text.render(document), markdown.render(document, { course: '' })])
        for (const line of lines) expect(report).toContain(`${VERDICT_MARKS[line.state]} ${line.text}`);
      const { handout, course } = json.summary.verdicts;
      const { passed, tests } = handout ?? course;
      expect(lines[0].text.replace(/: (\d+) skipped$/, ': 0 of $1 pass')).toContain(`: ${passed} of ${tests} pass`);
      expect(results.filter(({ run }) => run.status === 'skipped' && run.skipReason === undefined)).toEqual([]);
      const failsFirstSeed = plan.some(
        (each) => !each.test.isExtra && each.seed === 1 && runOf(each).status === 'failed',
      );
      if (failsFirstSeed || lines[0].state === 'failed' || tally.failed > 0) expect(exitCode).not.toBe(0);
    },
  ),
  100,
);

checkProperty(
  'the page makes the runs of a pipe, and gives the same verdicts',
  fc.property(COMMANDS, ({ plan, runOf }) => {
    const grid = new ResultGrid(plan, ['3A'], PIPE);
    for (const lab of grid.labs) Object.assign(lab, { isStale: false, build: { id: 'sources', code: 'code' } });
    const next = () => {
      grid.reschedule();
      return grid.due()[0];
    };
    for (let slot = next(); slot !== undefined; slot = next())
      grid.note(slot, slot.row.lab.build, runOf({ ...slot, test: slot.row.test }));
    const onPage = studentVerdicts({ grid, project: { context } });
    expect(onPage.get('3A')).toEqual(linesOf(makeDocument(playAll(plan, PIPE, runOf).results, context)));
  }),
  100,
);

test('the tester’s message keeps the values that it puts on lines of their own', () => {
  expect(headlineOf('get wrong value, key 0, wanted:\nx 0 1 y\n, got\nx 0 2 y\n')).toBe(
    'get wrong value, key 0, wanted: x 0 1 y , got x 0 2 y',
  );
  expect(headlineOf(`wanted:\n${'x'.repeat(900)}1\n, got\n${'x'.repeat(900)}2`)).toMatch(/^wanted: …x+1 , got …x+2$/);
});
