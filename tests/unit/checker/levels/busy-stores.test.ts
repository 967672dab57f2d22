import { expect, test } from 'vitest';
import type { Access, Operation, Value } from '../../../../src/checker/history.ts';
import { outcome, R, W } from '../told-history.ts';

const KEYS = ['u', 'v', 'w', 'x', 'y', 'z'];

/** Ten clients of a multi-version store, which checks writes or reads at each commit. A snapshot may be `lagMs` old. */
function historyOf(seed: number, validates: Access['op'], lagMs: number): Operation[] {
  let state = seed;
  const below = (limit: number) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % limit;
  };
  const delay = () => (below(7) === 0 ? 300 + below(900) : 1 + below(30));
  const clocks = Array<number>(10).fill(0);
  const times = Array.from({ length: 400 }, (_, at) => {
    const client = at % clocks.length;
    const callAt = clocks[client] + 1;
    const beginAt = callAt + delay();
    const commitAt = beginAt + delay() + delay();
    clocks[client] = commitAt + delay();
    return { client, callAt, beginAt, commitAt, returnAt: clocks[client] };
  });
  const log: { commitAt: number; writes: Record<string, Value> }[] = [];
  const history: Operation[] = [];
  for (const [at, { beginAt, commitAt, ...call }] of times.sort((a, b) => a.commitAt - b.commitAt).entries()) {
    const snapshotAt = beginAt - below(lagMs + 1);
    const snapshot = log.filter((entry) => entry.commitAt < snapshotAt);
    const writes: Record<string, Value> = {};
    const accesses = Array.from({ length: 1 + below(4) }, (_, step) => {
      const key = KEYS[below(KEYS.length)];
      if (below(2) === 0)
        return R(key, writes[key] ?? snapshot.findLast((old) => key in old.writes)?.writes[key] ?? null);
      writes[key] = `${at}.${step}`;
      return W(key, writes[key]);
    });
    const isStale = ({ op, key }: Access) =>
      op === validates && log.slice(snapshot.length).some((later) => key in later.writes);
    if (Object.keys(writes).length > 0 && accesses.some(isStale)) continue;
    log.push({ commitAt, writes });
    history.push({ ...call, accesses });
  }
  return history.sort((a, b) => a.callAt - b.callAt);
}

test.for([
  ['snapshot-isolation', 'write', 0],
  ['snapshot-isolation', 'write', 300],
  ['serializability', 'read', 2_000],
] as const)('a correct store with many blind writes gets a verdict: %s, %s, %i', ([level, validates, lagMs]) => {
  expect([1, 2, 3].map((seed) => outcome(level, historyOf(seed, validates, lagMs)))).toEqual(['ok', 'ok', 'ok']);
});
