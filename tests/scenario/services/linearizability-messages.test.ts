import { expect, test } from 'vitest';
import { labBug } from '../../../reference/planted-bugs/labs/index.ts';
import { worded } from '../../../src/testkit/lab-test/worded.ts';
import { runScenario } from './run-scenario.ts';

/** The failure of a planted bug as a student reads it. */
async function failureOf(id: string) {
  const { failure } = await runScenario(labBug(id));
  const { message, expected, actual, hint } = worded(failure);
  return { message, expected, actual, hint };
}

test('a write that is applied twice: which one, which get shows it, and where to look', async () => {
  expect(await failureOf('K03')).toMatchInlineSnapshot(`
    {
      "actual": "append("k", "x 0 y") by clerk 0 [440.112, 1118.121] took effect more than once: get("k") → "x start yx 0 yx 0 y" by clerk 0 [1118.122, 1126.211] shows it again
    clerk 0: put("k", "x start y"), called at 0 ms, returned at 440.111 ms
    clerk 0: append("k", "x 0 y"), called at 440.112 ms, returned at 1118.121 ms
    clerk 0: get("k") → "x start yx 0 yx 0 y", called at 1118.122 ms, returned at 1126.211 ms",
      "expected": "each appended string appears in the value exactly once",
      "hint": "Usual causes: a retry gets a new request number; duplicates are detected when a request arrives, but not when its entry is applied; the duplicate table is missing from the snapshot",
      "message": "an append took effect twice",
    }
  `);
});

test('a stale read: what it missed, and where to look', async () => {
  expect(await failureOf('K01')).toMatchInlineSnapshot(`
    {
      "actual": "get("k") → "old 0" by clerk 0 [949.183, 953.092] returned the value of put("k", "old 0") by clerk 0 [0, 440.111], but put("k", "new 0") by clerk 1 [442.972, 949.182] had replaced it before that get was called
    clerk 0: put("k", "old 0"), called at 0 ms, returned at 440.111 ms
    clerk 1: put("k", "new 0"), called at 442.972 ms, returned at 949.182 ms
    clerk 0: get("k") → "old 0", called at 949.183 ms, returned at 953.092 ms",
      "expected": "every get reflects the writes that completed before it was called",
      "hint": "",
      "message": "a get returned a stale value",
    }
  `);
});

test('a lost write: which one, which get lacks it, and where to look', async () => {
  expect(await failureOf('K09')).toMatchInlineSnapshot(`
    {
      "actual": "get("key 0") → "" by clerk 0 [762.76, 1240.747] returned the initial value, but put("key 0", "x key 0 y") by clerk 0 [0, 440.111] had replaced it before that get was called
    clerk 0: put("key 0", "x key 0 y"), called at 0 ms, returned at 440.111 ms
    clerk 0: get("key 0") → "", called at 762.76 ms, returned at 1240.747 ms",
      "expected": "every get reflects the writes that completed before it was called",
      "hint": "",
      "message": "an acknowledged write is missing",
    }
  `);
});

test('a shard that changes hands without its duplicate detection: the hint is about shards', async () => {
  expect(await failureOf('S03')).toMatchInlineSnapshot(`
    {
      "actual": "append("2", "x retried 0 y") by clerk 1 [806.281, 1082.878] took effect more than once: get("2") → "zzx2yx retried 0 yx retried 0 y" by clerk 6 [3070.798, 3077.393] shows it again
    clerk 0: put("2", "zzx2y"), called at 666.87 ms, returned at 733.533 ms
    clerk 1: append("2", "x retried 0 y"), called at 806.281 ms, returned at 1082.878 ms
    clerk 6: get("2") → "zzx2yx retried 0 yx retried 0 y", called at 3070.798 ms, returned at 3077.393 ms",
      "expected": "each appended string appears in the value exactly once",
      "hint": "Usual causes: the duplicate table does not migrate with the shard; the clerk takes a new request number when it retries at another group",
      "message": "an append took effect twice",
    }
  `);
});

test('a malformed result of a get in the minority fails the test', async () => {
  const find = "servers.callUntilAnswered<KVReply>('Get', { ...id, op: 'get', key })";
  const replace = `Promise.race([${find}, new Promise((resolve) => setTimeout(() => resolve({ value: 0 }), 800))])`;
  const patches = [{ file: 'kvraft/clerk.ts', find, replace }];
  const { status, failure } = await runScenario({ ...labBug('K02'), patches });
  expect([status, failure.observed]).toEqual(['failed', 'malformed-result']);
});
