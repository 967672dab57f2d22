import { expect, test } from 'vitest';
import type { Access, Operation } from '../../../../src/checker/history.ts';
import { DEFINITIONS } from '../definitions/definitions.ts';
import { outcome } from '../told-history.ts';

const OPS = { r: 'read', w: 'write', a: 'append' } as const;

/** `1: wx1 ry2` is a transaction of client 1. One that ends with `!` is aborted, and one with `?` has no end. */
function transaction(text: string, at: number): Operation {
  const accesses = [...text.matchAll(/([rwa])([xy])([^ !?]+)/g)].map(
    ([, op, key, value = '']) => ({ op: OPS[op as keyof typeof OPS], key, value: JSON.parse(value) }) as Access,
  );
  const returnAt = text.endsWith('?') ? undefined : 2 * at + 1;
  return { client: /^\d/.exec(text)?.[0] ?? `c${at}`, accesses, callAt: 2 * at, returnAt, aborted: text.endsWith('!') };
}

test.each([
  ['read-uncommitted', 'ax1 ay1 ry[2,1] | ay2 ax2 rx[1,2]', 'illegal: G0'],
  ['read-uncommitted', 'ax9! | ax1 ay1 | ax2 ay2 | rx[9,1,2] ry[2,1]', 'illegal: G0'],
  ['read-uncommitted', 'ax1 ay1? | ax2 ay2 | rx[1,2] ry[2,1]', 'ok'],
  ['read-uncommitted', 'ax1! | ax1 | rx[1]', 'ok'],
  ['read-committed', 'ax1 ay1? | ax2 ay2 | rx[1,2] ry[2,1]', 'illegal: G0'],
  ['read-committed', 'ax1! | ax2 rx[1,2]', 'illegal: G1a'],
  ['read-committed', 'wx1! | wx2 rx1', 'illegal: G1a'],
  ['read-committed', 'wx1 wx2 | wx3 rx1', 'illegal: G1b'],
  ['read-committed', 'wx1 rx2 | wx2 rx1', 'illegal: G1c'],
  ['read-committed', 'wx1 | wx2 rx1', 'ok'],
  ['read-committed', 'ry2 wx1 | ry2 wx1 | rx1 wy2', 'illegal: G1c'],
  ['read-committed', 'ry2 wx1 | wx1 | rx1 wy2', 'ok'],
  ['serializability', 'ax1 ax2 | rx[2]', 'illegal: incompatible-order'],
  ['serializability', 'ax1 ax2 | ax3 | rx[2,1,3]', 'illegal: incompatible-order'],
  ['repeatable-read', 'rx[] ay1 | ry[] ax1', 'illegal: G2-item'],
  ['strong-session-snapshot-isolation', '1: wx1 | 1: rxnull', 'illegal: G-single-process'],
  ['strong-session-snapshot-isolation', '1: wx1 | 2: rxnull', 'ok'],
  ['strong-snapshot-isolation', '1: wx1 | 2: rxnull', 'illegal: G-single-realtime'],
  ['strong-session-read-committed', '1: rx1 | 1: wx1', 'illegal: G1c-process'],
  ['strong-read-uncommitted', 'ax1 | ax2 | rx[2,1]', 'illegal: G0-realtime'],
  ['monotonic-writes', '1: wx1 | 1: wx2 | 1: wx1', 'ok'],
  ['monotonic-writes', '1: ax1 | 1: ax2? | rx[2,1]', 'illegal: monotonic-writes'],
  ['monotonic-reads', '1: wx1 rx1 | 1: rxnull', 'illegal: monotonic-reads'],
  ['monotonic-reads', 'wx1 | wx2 | rx1 rx2 rx1', 'illegal: monotonic-reads'],
  ['writes-follow-reads', '1: rx1 | 1: wx1', 'illegal: writes-follow-reads'],
  ['read-your-writes', 'ax1 ax3 | ax2 | rx[1,2,3]', 'illegal: G0'],
  ['read-your-writes', 'ax1 | rx[2,1] ax2', 'illegal: internal'],
])('%s: %s is %s', (level, text, expected) => {
  const history = text.split(' | ').map(transaction);
  expect(outcome(level, history)).toBe(expected);
  expect(DEFINITIONS[level]?.(history)).toBe(expected === 'ok');
});
