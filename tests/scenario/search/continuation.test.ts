import { expect, test } from 'vitest';
import type { Variation } from '../../../src/harness/variation.ts';
import { raftBundle, raftTest, runRaft } from '../harness/raft-run.ts';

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
