import { expect, test } from 'vitest';
import { checkSettled } from '../../../src/lectures/compare/staleness.ts';

test('an old value is all right while clients write, and not afterwards or for its own writer', () => {
  const write = (client: number, value: string, at: number) => ({
    client,
    callAt: at,
    returnAt: at + 1,
    accesses: [{ op: 'write', key: 'k', value } as const],
  });
  const read = (client: number, value: string, at: number) => ({
    client,
    callAt: at,
    returnAt: at + 1,
    accesses: [{ op: 'read', key: 'k', value } as const],
  });
  const writes = [write(1, 'v1', 0), write(2, 'v2', 10)];
  const reasonOf = (...args: Parameters<typeof checkSettled>) => {
    const verdict = checkSettled(...args);
    return verdict.outcome === 'ok' ? 'ok' : verdict.reason;
  };
  expect({
    'another client, soon': reasonOf([...writes, read(3, 'v1', 20)], []),
    'the writer, soon': reasonOf([...writes, read(2, 'v1', 20)], []),
    'another client, in the end': reasonOf(writes, [read(3, 'v1', 2_000)]),
    'the last value, in the end': reasonOf(writes, [read(3, 'v2', 2_000)]),
  }).toMatchInlineSnapshot(`
    {
      "another client, in the end": "a read missed an acknowledged write: client 2 had written "v2" to k, and in the end client 3 reads the older "v1"",
      "another client, soon": "ok",
      "the last value, in the end": "ok",
      "the writer, soon": "client 2 had written "v2" to k, and later reads the older "v1"",
    }
  `);
});
