import { expect, test } from 'vitest';
import { waitingGoroutines } from '../../../src/execution/go-test/waiting-goroutines.ts';

const DUMP = `goroutine 7 [chan receive]:
6.5840/shardkv.awaitConfig(...)
\t6.5840/shardkv/config.go:12 +0x1d
6.5840/shardkv.TestJoin(0xc000102000)
\t6.5840/shardkv/shardkv_test.go:30 +0x2f`;

test('config.go counts as the tester’s file, unless it is known to be the student’s', () => {
  expect(waitingGoroutines(DUMP, () => false)).toEqual([]);
  expect(waitingGoroutines(DUMP, (frame) => frame.includes('/config.go:'))).toEqual([
    {
      text: 'at the end, a goroutine waits to receive from a channel',
      stack: '    at shardkv.awaitConfig (6.5840/shardkv/config.go:12)',
      isWait: true,
    },
  ]);
});
