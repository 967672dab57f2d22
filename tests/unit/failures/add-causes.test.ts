import { expect, test } from 'vitest';
import { causeForClass } from '../../../src/failures/root-cause/add-causes.ts';

test.each([
  ['a configuration that moves too many shards', 'needless-moves', 'failed', 'steps'],
  ['tasks that run one after another', 'serial-tasks', 'failed', 'steps'],
  ['a task that is given out twice', 'task-repeated', 'failed', 'steps'],
  ['the same in a run that passes', 'task-repeated', 'passed', 'no repetition'],
  ['a cost that adds up over the run', undefined, 'failed', 'no repetition'],
])('a failure of performance is repeated only if one step has caused it: %s', async (_, observed, status, depth) => {
  const failure = { kind: 'performance', observed, property: 'thrift', event: 9, stack: '', evidence: [] };
  const result = { plannedRun: { test: {} }, run: { status, digest: 'a', bytes: 0, events: 9, failure } };
  expect(await causeForClass(result, async (_, asked = 'no repetition') => asked)).toBe(depth);
});
