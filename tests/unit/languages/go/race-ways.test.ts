import { expect, test } from 'vitest';
import { WAYS } from '../../../../src/harness/nodes/data-race.ts';
import { wayOf } from '../../../../src/languages/go/release/instrument/race-hooks.ts';

test.each([
  ['sync.__Mutex_.Lock', 'sync'],
  ['github.com_sasha_s_go_deadlock.__RWMutex_.RLock', 'sync'],
  ['github.com_sasha_s_go_deadlock.lock', 'sync'],
  ['crypto_sha256.block', 'itself'],
  ['log.Printf', 'print'],
])('a call of %s has the way %s, and only a lock taken by way of sync is the student’s', (name, way) => {
  expect(WAYS[wayOf({ name })]).toBe(way);
});
