import { expect, test } from 'vitest';
import { framesIn, placesOfStack } from '../../../src/failures/explain/place-of-stack.ts';
import { judgeOriginal } from '../../../src/languages/go/go-test/judge-original.ts';
import { killed } from '../../../src/languages/go/go-test/messages.ts';
import { explainDeath } from '../../../src/testkit/lab-test/explain-death.ts';

test('a busy loop in a test that has failed is the place, and the tester’s line is none', () => {
  const said = { message: 'wrong value', stack: 'at check (test_test.go:257)', atMs: 5, event: 3 };
  const loop = { kind: 'standstill', message: 'a busy loop', actual: '', hint: '', stack: 'at Get (client.go:42)' };
  const end = { ...killed(1), report: { isDone: true, result: 'fail', failure: said }, diagnostics: [loop] };
  const { failure } = judgeOriginal(end, { name: 'TestA' });
  expect(placesOfStack(failure)).toMatchObject([{ file: 'client.go', line: 42 }]);
});

test('the busiest line of a step that never ends is no place, but the call in which it was stopped is', () => {
  const where = { stack: 'at MyRaft.sendAppend (raft.ts:95:43)', atMs: 0, event: 1, evidence: [] };
  const placesIf = (isInCall: boolean) =>
    placesOfStack(explainDeath({ kind: 'stuck', stepCpuMs: 3_000 }, { property: {} }, where, { isInCall })[1]);
  expect(placesIf(false)).toEqual([]);
  expect(placesIf(true)).toMatchObject([{ line: 95 }]);
});

test('inlined frames come before their caller again, without the accessors among them', () => {
  const stack = [
    'at raft.(*Raft).heartbeat (raft.go:10)',
    'at raft.(*Raft).args, called from the line above (raft.go:20)',
    'at raft.(*Log).at, called from the line above (log.go:30)',
    'started by raft.Make (raft.go:40)',
  ].join('\n');
  expect(framesIn(stack)[0].map(({ line }) => line)).toEqual([30, 20, 10, 40]);
  const linesOf = (isAccessor?) =>
    placesOfStack({ stack, thrown: 'panic' }, undefined, isAccessor).map(({ line }) => line);
  expect(linesOf(({ file }) => file === 'log.go')).toEqual([20, 10, 40]);
  expect(linesOf()).toEqual([10, 40]);
});
