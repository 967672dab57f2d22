import { expect, test } from 'vitest';
import { taskAttemptsOf } from '../../../../src/labs/mapreduce/lemmas/task-attempts.ts';
import { RecordedRun } from '../../../../src/testkit/lab-test/observed-run/recorded-run.ts';

test('a reply from another worker gives no task', () => {
  const run = new RecordedRun({
    nodes: [{ name: 'coordinator' }, { name: 'worker 0' }, { name: 'worker 1' }],
    texts: ['{"reduce":0}', '[]', '"key"', '["mr-out-0","key 1"]'],
    messages: [
      { from: 1, to: 0, method: 'GetTask', args: 1, value: 0, sent: 1, returned: 2 },
      { from: 1, to: 2, method: 'GetValues', args: 1, value: 1, sent: 2, returned: 3 },
    ],
    steps: [
      { event: 2, node: 1, atMs: 2, told: 'reply', message: 0, sends: [1] },
      { event: 3, node: 1, atMs: 3, told: 'reply', message: 1, observes: [{ topic: 'reduce-begin', value: 2 }] },
      { event: 4, node: 1, atMs: 4, told: 'timer', requests: [{ operation: 'write', args: 3 }] },
    ],
  });
  expect(taskAttemptsOf(run).map(({ given }) => given.rpc.method)).toEqual(['GetTask']);
});

test('a reduce task that reads no file is not taken for the rest of a map task', () => {
  const run = new RecordedRun({
    nodes: [{ name: 'coordinator' }, { name: 'worker 0' }],
    texts: ['{"map":0}', '{"reduce":0}', '"key"', '["mr-out-0",""]'],
    messages: [
      { from: 1, to: 0, method: 'GetTask', args: 2, value: 0, sent: 1, returned: 2 },
      { from: 1, to: 0, method: 'GetTask', args: 2, value: 1, sent: 2, returned: 3 },
    ],
    steps: [
      {
        event: 2,
        node: 1,
        atMs: 2,
        told: 'reply',
        message: 0,
        observes: [{ topic: 'map-begin', value: 2 }],
        sends: [1],
      },
      { event: 3, node: 1, atMs: 3, told: 'reply', message: 1, requests: [{ operation: 'write', args: 3 }] },
      { event: 4, node: 1, atMs: 4, told: 'answer', observes: [{ topic: 'reduce-begin', value: 2 }] },
    ],
  });
  expect(taskAttemptsOf(run).map(({ kind }) => kind)).toEqual(['map', 'reduce']);
});

test.each([
  ['its reply is the report', ['map-begin', 'map-end'], 3],
  ['a reply from within the map function is none', ['map-begin'], undefined],
])('if the coordinator calls a worker with a task, %s', (_, topics, reportedIn) => {
  const run = new RecordedRun({
    nodes: [{ name: 'coordinator' }, { name: 'worker 0' }],
    texts: ['{"map":0}', '"a.txt"'],
    messages: [{ from: 0, to: 1, method: 'RunMap', args: 0, value: 0, sent: 1, arrived: 2, replied: 2, returned: 3 }],
    steps: [
      {
        event: 2,
        node: 1,
        atMs: 2,
        told: 'rpc',
        message: 0,
        observes: topics.map((topic) => ({ topic, value: 1 })),
        requests: [{ operation: 'list', args: 1 }],
        replies: [0],
      },
    ],
  });
  expect(taskAttemptsOf(run).map(({ given, report }) => [given.sent, report?.arrived])).toEqual([[1, reportedIn]]);
});
