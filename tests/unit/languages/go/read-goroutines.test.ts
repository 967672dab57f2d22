import { expect, test } from 'vitest';
import { waitingGoroutines } from '../../../../src/languages/go/wasm/read-goroutines.ts';
import { describeWaiting } from '../../../../src/testkit/lab-test/waiting-goroutines.ts';

/** A goroutine as Go prints it. A frame is a function and its place, with a space between them. */
function goroutine(state: string, ...frames: string[]): string {
  return [`goroutine 7 [${state}]:`, ...frames.map((frame) => `${frame.replace(' ', '(0x1)\n\t')} +0x1d`)].join('\n');
}

const SLEEP = 'time.Sleep runtime/time.go:363';
const REFLECT = 'reflect.Value.call reflect/value.go:586';
const TEST = '6.5840/kvraft.TestBasic 6.5840/kvraft/test_test.go:30';
const PUT = '6.5840/kvraft.(*Clerk).Put 6.5840/kvraft/client.go:109';

const told = (...goroutines: string[]) => waitingGoroutines(goroutines.join('\n\n')).map(describeWaiting);

test('equal stacks are one, and the test’s call, its handler and the service come before Raft', () => {
  const ticker = goroutine('sleep', SLEEP, '6.5840/raft.(*Raft).ticker 6.5840/raft/raft.go:9');
  const applier = goroutine('chan send', '6.5840/kvraft.(*KVServer).apply 6.5840/kvraft/server.go:80');
  const handler = goroutine('sync.Mutex.Lock', '6.5840/kvraft.(*KVServer).Put 6.5840/kvraft/server.go:40', REFLECT);
  expect(told(ticker, ticker, ticker, applier, handler, handler, goroutine('select', PUT, TEST))).toEqual([
    'at the end, the test’s call waits in a select',
    'at the end, 2 RPC handlers wait for a lock',
    'at the end, a goroutine waits to send on a channel',
    'at the end, 3 goroutines wait in time.Sleep',
  ]);
});

test('a goroutine that labs has paused is not said to sleep', () => {
  const paused = goroutine('sleep', SLEEP, '6.5840/labsnode.rest 6.5840/labsnode/tick.go:5', PUT, TEST);
  expect(told(paused)).toEqual(['at the end, the test’s call waits for its turn to run']);
});

test('a call that the tester makes through an RPC of its own is the test’s', () => {
  const start = '6.5840/raft1.(*Raft).Start 6.5840/raft1/raft.go:5';
  const proxy = '6.5840/raft1.(*rfsrv).StartRPC 6.5840/raft1/server.go:9';
  expect(told(goroutine('chan send', start, proxy, REFLECT))).toEqual([
    'at the end, the test’s call waits to send on a channel',
  ]);
});

test('config.go counts as the tester’s file, unless it is known to be the student’s', () => {
  const dump = goroutine('chan receive', '6.5840/shardkv.awaitConfig 6.5840/shardkv/config.go:12', TEST);
  expect(waitingGoroutines(dump)).toEqual([]);
  expect(waitingGoroutines(dump, (frame) => frame.includes('/config.go:'))).toMatchObject([
    { waits: 'to receive from a channel', stack: '    at shardkv.awaitConfig (6.5840/shardkv/config.go:12)' },
  ]);
});
