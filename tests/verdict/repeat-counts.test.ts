import { expect, test } from 'vitest';
import { known } from '../../src/base/assert.ts';
import { replayOf } from '../../src/failures/explain/record-for.ts';
import { judgeRun } from '../../src/runner/verdict/run-rulings.ts';
import { naming } from '../../src/testkit/lab-test/failure.ts';
import type { RunFailure } from '../../src/testkit/lab-test/test-run.ts';
import { worded } from '../../src/testkit/lab-test/worded.ts';
import { electionSafety } from '../../src/testkit/raft/contract.ts';
import { ended, outcomeOf, PASSED, PORT } from './builders.ts';

const PLANNED = { test: PORT, seed: 1 };
const SLOW_CLOCK = { faults: [{ position: 0, atMs: 0, fault: { kind: 'clock', node: 0, rate: 0.4 } }] } as const;
const EXCUSABLE = ended('failed', {}, { faults: [...SLOW_CLOCK.faults], digest: 'with the fault' });

test.each<[string, Partial<RunFailure>]>([
  ['another rule', naming(electionSafety)],
  ['the same rule', {}],
])('a seed that breaks %s without its unusual faults is shown without them', async (_, facts) => {
  const repeat = ended('failed', { ...facts, message: 'the second failure' }, { digest: 'without the fault' });
  const run = await judgeRun(PLANNED, EXCUSABLE, async () => repeat);
  expect(run).toMatchObject({ digest: 'without the fault', faults: [], failure: repeat.failure });
  expect(run.failure?.conditions).toBeUndefined();
  expect(worded(known(run.failure ?? undefined, 'failure')).actual).toContain('this run repeats the seed without');
  expect(replayOf({ plannedRun: PLANNED, run }).variation).toMatchObject({ omittedKinds: ['clock'] });
});

test('the repeat is judged like any run, so a second unusual fault excuses its failure', async () => {
  const withCopies = ended('failed', {}, { hasOvertakenCopies: true });
  const run = await judgeRun(PLANNED, EXCUSABLE, async ({ variation }) => {
    expect(variation?.omittedKinds).toEqual(['clock']);
    return variation?.renewsCopies ? PASSED : withCopies;
  });
  expect(outcomeOf(run)).toBe('passed by fault-outside-contract, repeat-counts');
});
