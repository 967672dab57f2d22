import { expect, test } from 'vitest';
import { findCertainFrom } from '../../../src/failures/explain/certain-from.ts';
import type { Variation } from '../../../src/harness/variation.ts';
import { RunRecorder } from '../../../src/testkit/lab-test/observed-run/run-recorder.ts';
import { type Patch, raftBundle, raftTest, runRaft } from '../harness/raft-run.ts';

const COMMITS_OLD_TERMS: Patch = {
  file: 'raft/leader.ts',
  from: 'return server.log.termAt(index) === server.currentTerm;',
  to: 'return index > 0;',
};

const TEST = raftTest('raft/persistence/figure-8-commit');

test('a fault-free continuation leaves the past as it was, and has no new faults', async () => {
  const bundle = await raftBundle();
  const eventsOf = async (variation: Variation) => {
    const events: string[] = [];
    const { faults } = await runRaft(bundle, TEST, 1, {
      variation,
      onTrace: ({ atMs, node, effects }) => void events.push(`${atMs} ${node} ${effects}`),
    });
    return { events, faults };
  };
  const usual = await eventsOf({});
  const calm = await eventsOf({ calm: { afterEvent: 200, salt: 1 } });
  const other = await eventsOf({ calm: { afterEvent: 200, salt: 2 } });
  expect(calm.events.slice(0, 200)).toEqual(usual.events.slice(0, 200));
  expect(calm.events.slice(200)).not.toEqual(usual.events.slice(200));
  expect(calm.events).not.toEqual(other.events);
  expect(calm.faults.length).toBeLessThan(usual.faults.length);
});

test('Figure 8 is certain once the server with the old entry is on the side of the minority', async () => {
  const [buggy, correct] = [await raftBundle(COMMITS_OLD_TERMS), await raftBundle()];
  const runWith = async (bundle: typeof buggy, variation: Variation = {}) => ({
    ...(await runRaft(bundle, TEST, 1, { variation })),
    durationMs: 0,
  });
  const recorder = new RunRecorder();
  const run = { ...(await runRaft(buggy, TEST, 1, recorder.options)), durationMs: 0 };
  const event = await findCertainFrom(
    { run, faults: recorder.recordOf(run).faults },
    (calm) => runWith(buggy, { calm }),
    (calm) => runWith(correct, { calm }),
  );
  const before = run.faults.filter(({ atMs }) => atMs <= (run.failure?.atMs ?? 0)).at(-1);
  expect({ event, failsAt: run.failure?.event, last: before?.fault.kind }).toMatchInlineSnapshot(`
    {
      "event": 312,
      "failsAt": 363,
      "last": "partition",
    }
  `);
});
