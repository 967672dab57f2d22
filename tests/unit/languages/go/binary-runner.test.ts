import { expect, test } from 'vitest';
import { BinaryRunner } from '../../../../src/languages/go/go-test/binary-runner.ts';
import { judgeOriginal } from '../../../../src/languages/go/go-test/judge-original.ts';

const failed = { isDone: false, result: 'fail', failure: { message: 'wrong answer', stack: '', atMs: 5, event: 3 } };

test.each([
  ['memory', { isOutOfMemory: true }],
  ['CPU time', { report: { death: { kind: 'out-of-cpu-time' } } }],
])('a reported failure outlives a worker that runs out of %s', async (_, death) => {
  const answers = [{ message: { prints: [], failed } }, { death }];
  const runner = new BinaryRunner({ startWorker: () => ({ exchange: async () => answers.shift(), close() {} }) });
  const end = await runner.run({ run: { machine: 'wasm' } });
  expect(judgeOriginal(end, { name: 'TestA' })).toMatchObject({
    status: 'failed',
    failure: { message: 'wrong answer' },
  });
});
