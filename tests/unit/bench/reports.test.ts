import { Chalk } from 'chalk';
import { describe, expect, it } from 'vitest';
import { failedTokenIn, isAmong, reportsIn } from '../../../bench/bugs/reports.mjs';
import { testLine } from '../../../src/report/test-line.ts';
import type { TestOutcome } from '../../../src/report/test-outcome.ts';

const FAILURE = { kind: 'safety', property: 'log matching', replay: 'labs replay 3B/backup@1 --go 1.26.8', stack: [] };

const passed = (more = {}) => ({ id: '3B/backup', title: 'backup', seed: 1, status: 'passed', failure: null, ...more });
const failed = (failure = {}, more = {}) => passed({ status: 'failed', failure: { ...FAILURE, ...failure }, ...more });
const found = (reason: string, key: string, more = {}) => passed({ findings: [{ ...FAILURE, reason, key }], ...more });
const crashed = (frame: string) => failed({ kind: 'crash', property: 'no crash', stack: [frame] });

const reportsOf = (...tests: object[]) => reportsIn({ parts: [{ tests }] });
const isNew = (buggy: object, correct: object) => !isAmong(reportsOf(buggy)[0], reportsOf(correct));

describe('a report', () => {
  it('is a failure, a race or advice, and failures come first', () => {
    const reports = reportsOf(found('data race', 'a'), found('advice', 'b'), failed({}, { status: 'livelock' }));
    expect(reports.map(({ kind }) => kind)).toEqual(['failure', 'data race', 'advice']);
  });

  it('is neither a suspicion nor a run without a verdict', () => {
    const undecided = ['inconclusive', 'harness-error'].map((status) => failed({}, { status }));
    expect(reportsOf(passed(), found('suspicion', 'a'), ...undecided)).toEqual([]);
  });

  it('keeps the edition of its test in the tokens', () => {
    expect(reportsOf(failed({}, { edition: 4 }))[0].tokens).toEqual([
      '3B/backup@1v4',
      '3B/backup@2v4',
      '3B/backup@3v4',
      '3B/backup@4v4',
      '3B/backup@5v4',
    ]);
  });

  it('names its run and the next seeds, which keep the strategy but omit no faults', () => {
    const tokensOf = (strategy: string) => reportsOf(failed({}, { id: '3B/search', strategy }))[0].tokens;
    expect(tokensOf('holds.1~without.2-9')).toEqual([
      '3B/search@1~holds.1~without.2-9',
      '3B/search@2~holds.1',
      '3B/search@3~holds.1',
      '3B/search@4~holds.1',
      '3B/search@5~holds.1',
    ]);
    expect(tokensOf('without.4')).toEqual([
      '3B/search@1~without.4',
      ...[2, 3, 4, 5].map((seed) => `3B/search@${seed}`),
    ]);
  });
});

describe('a failure is new', () => {
  it('unless the code without the bug violates the same property in the same test, with any seed', () => {
    expect(isNew(failed(), passed())).toBe(true);
    expect(isNew(failed(), failed({ property: 'election safety' }))).toBe(true);
    expect(isNew(failed(), failed({}, { id: '3B/rejoin' }))).toBe(true);
    expect(isNew(failed(), failed({}, { seed: 2 }))).toBe(false);
  });

  it('if it is a crash in another function, but not if the line has only moved', () => {
    const crash = crashed('at raft.(*Raft).Start (src/raft/raft.go:10)');
    expect(isNew(crash, crashed('at raft.(*Raft).ticker (src/raft/raft.go:10)'))).toBe(true);
    expect(isNew(crash, crashed('at raft.(*Raft).Start (src/raft/raft.go:12)'))).toBe(false);
  });

  it('if the code without the bug gets only advice', () => {
    expect(isNew(failed(), found('advice', 'a'))).toBe(true);
    expect(isNew(found('advice', 'a'), failed())).toBe(false);
  });
});

it('a finding is new unless the code without the bug has its key, in any test', () => {
  expect(isNew(found('data race', 'a'), found('data race', 'b'))).toBe(true);
  expect(isNew(found('data race', 'a'), found('data race', 'a', { id: '3B/rejoin' }))).toBe(false);
});

it('the line of a failed test gives its token, and the closing text gives none', () => {
  const outcome = { title: 'backup', shown: failed({}, { suite: 'extra' }) } as unknown as TestOutcome;
  expect(failedTokenIn(testLine(outcome, new Chalk({ level: 0 })))).toBe('3B/backup@1');
  expect(failedTokenIn(`  replay     ${FAILURE.replay}`)).toBeUndefined();
});
