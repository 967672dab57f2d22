import { expect, test } from 'vitest';
import type { Access, Operation } from '../../src/checker/history.ts';
import { levelCalled } from '../../src/checker/registry.ts';

const OPS = { r: 'read', w: 'write', a: 'append' } as const;

/** `wx1 ry2` writes 1 to x, and reads 2 from y. A transaction that ends with `!` is aborted. */
function transaction(text: string, client: number): Operation {
  const accesses = [...text.matchAll(/([rwa])(\w)([^ !]+)/g)].map(
    ([, op, key, value = '']) => ({ op: OPS[op as keyof typeof OPS], key, value: JSON.parse(value) }) as Access,
  );
  return { client, accesses, callAt: 0, returnAt: 1, aborted: text.endsWith('!') };
}

test.each([
  ['a lost update', 'rxnull wx1 | rxnull wx2', 'ok ok'],
  ['a read of half a transaction', 'wx1 wy1 | rx1 rynull', 'ok ok'],
  ['an aborted read', 'wx1! | rx1', 'ok G1a'],
  ['an intermediate read', 'wx1 wx2 | rx1', 'ok G1b'],
  ['reads in a circle', 'wx1 ry1 | wy1 rx1', 'ok G1c'],
  ['reads of lists in a circle', 'ax1 ry[1] | ay1 rx[1]', 'ok G1c'],
  ['writes in a circle', 'wx1 ry1 wy2 | wy1 rx1 wx2', 'G0 G1c'],
  ['appends in a circle', 'ax1 ay1 | ax2 ay2 | rx[1,2] ry[2,1]', 'G0 G0'],
  ['the same behind an aborted read', 'wz1! | rz1 | ax1 ay1 | ax2 ay2 | rx[1,2] ry[2,1]', 'G0 G1a'],
  ['a value that nobody wrote', 'wx1 | rx7', 'phantom phantom'],
])('read uncommitted and read committed judge %s', (_, text, expected) => {
  const verdicts = [levelCalled('read-uncommitted'), levelCalled('read-committed')].map((level) =>
    level.check(text.split(' | ').map(transaction)),
  );
  expect(verdicts.map((each) => (each.outcome === 'illegal' ? each.anomaly : each.outcome)).join(' ')).toBe(expected);
});
