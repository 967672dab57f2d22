import { expect, test } from 'vitest';
import { IdleWaits } from '../../../src/testkit/lab-test/idle-waits.ts';

test.each([
  ['onArrival onRole', true],
  ['onArrival onApply onRole', true],
  ['onRole onArrival', false],
  ['onArrival onRole onApply', false],
  ['onArrival onRole onReply', false],
  ['onArrival onStop onRole', false],
])('after %s, a request waits for an entry that an idle group lacks: %s', (hooks, exist) => {
  const world = { nowMs: 0, pendingCalls: [] };
  const rpc = { to: {}, deliveredAtMs: hooks.split(' ').indexOf('onArrival') };
  const waits = new IdleWaits(world);
  for (const hook of hooks.split(' ')) {
    waits[hook](['onArrival', 'onReply'].includes(hook) ? rpc : rpc.to);
    world.nowMs++;
  }
  expect(waits.exist).toBe(exist);
});
