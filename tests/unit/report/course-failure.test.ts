import { Chalk } from 'chalk';
import { describe, expect, test } from 'vitest';
import { causeText } from '../../../src/report/cause-text.ts';
import { causesOf } from '../../../src/report/causes.ts';
import type { FailureReport } from '../../../src/report/document.ts';
import { TEST_PASSES } from '../../../src/testkit/lab-test/test-run.ts';
import { documentOf, failure, part, run } from './nasty-document.ts';

type Facts = Partial<FailureReport>;

const PLAIN = new Chalk({ level: 0 });
const ORIGINAL = '3B/TestAgree';
const PORT = '3B/agree';

const lineAt = (line: number) => ({ file: 'raft.go', line, column: 2, text: 'x++', certainty: 'proved' });
const showing = (facts: Partial<FailureReport['rootCause']>): Facts => ({
  rootCause: { keys: [], lines: [], ...facts },
});
const breaking = (rule: string) => showing({ keys: [rule], rule, mistake: 'a wrong step', place: lineAt(7) });
const crashAt = (line: number): Facts => ({
  kind: 'crash',
  stack: [`at f (raft.go:${line})`],
  ...showing({ keys: [`crash at ${line}`], place: lineAt(line) }),
});

function causesWith(original: Facts, port: Facts) {
  const failed = { status: 'failed', courseStatus: 'failed', goName: 'TestAgree' } as const;
  const said = failure({ property: TEST_PASSES, message: 'no agreement', stack: ['at one (test.go:5)'], ...original });
  const runs = [
    run({ ...failed, id: ORIGINAL, suite: 'handout', points: 0, failure: said }),
    run({ ...failed, id: PORT, suite: 'course', portOf: ORIGINAL, failure: failure(port) }),
  ];
  return causesOf(documentOf([part('3B', runs)]));
}

describe('the failure of the course’s test', () => {
  test('keeps its message and stack, and takes nothing from our tests', () => {
    const causes = causesWith({}, breaking('vote once'));
    expect(causes.map((cause) => causeText(cause, { paint: PLAIN })).join('\n\n')).toMatchInlineSnapshot(`
      "error: no agreement
        details   two votes
        where     at one (test.go:5)
        hint      persist votedFor
        fails     TestAgree; the course’s checks fail

      raft.go:7:2: error: server 6 voted twice
        step      a wrong step
        expected  one vote
        actual    two votes
        hint      vote once
        fails     3B/agree; costs 2 points"
    `);
  });

  test.each<[string, Facts, Facts]>([
    ['does not build', {}, { kind: 'build' }],
    ['crashes', {}, crashAt(1)],
    ['crashes at another line', crashAt(1), crashAt(2)],
    ['gives a wrong result instead of hanging', { kind: 'liveness' }, breaking('vote once')],
    ['hangs instead of giving a wrong result', showing({ breaks: 'safety' }), { kind: 'liveness' }],
    ['breaks another rule', breaking('persist'), breaking('vote once')],
  ])('comes first and alone if its port %s', (_, original, port) => {
    expect(causesWith(original, port)).toMatchObject([
      { run: { id: ORIGINAL }, failsCourse: [ORIGINAL] },
      { run: { id: PORT }, failsCourse: undefined },
    ]);
  });

  test('is not blamed on a goroutine that is also stuck', () => {
    const [cause] = causesWith({ cause: 'deadlock', ...showing({ place: lineAt(9) }) }, {});
    expect(causeText(cause, { paint: PLAIN })).toContain(
      'raft.go:9:2: error: a goroutine hangs, and the test fails: no agreement',
    );
  });

  test('is one error with that of our test if both crash at the same line', () => {
    expect(causesWith(crashAt(1), crashAt(1))).toMatchObject([
      { run: { id: ORIGINAL }, outcomes: [{ points: 0 }, { points: 2 }] },
    ]);
  });
});

test('guesses and recent events are left to labs explain', () => {
  const lastMoments = [{ atMs: 5, who: '', text: 'crash server 1', lines: [] }];
  const lines = [1, 2, 3].map((line) => ({ ...lineAt(line), certainty: 'guess' as const }));
  const [, cause] = causesWith({}, showing({ lines, lastMoments }));
  expect(causeText(cause, { paint: PLAIN })).not.toMatch(/x\+\+|crash server/);
});

test('a report of an earlier release, which has no excerpts, still quotes its proved line', () => {
  const [, cause] = causesWith({}, showing({ lines: [lineAt(7)], place: lineAt(7) }));
  expect(causeText(cause, { paint: PLAIN })).toContain('> 7 │ x++');
});

test('races with the same title or the same line are one warning', () => {
  const races = [
    ['x', 1],
    ['x', 2],
    ['y', 3],
    ['z', 3],
  ] as const;
  const findings = races.map(([name, line], number) => ({
    ...failure({
      property: 'no data race',
      message: `a data race on ${name}`,
      stack: [`goroutine ${number} writes it`, `at f (raft.go:${line})`],
    }),
    reason: 'data race' as const,
    key: `race ${number}`,
  }));
  const causes = causesOf(documentOf([part('2A', [run({ findings })])]));
  expect(causes).toMatchObject([{ failure: { key: 'race 0' } }, { failure: { key: 'race 2' } }]);
});
