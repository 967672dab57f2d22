import { join } from 'node:path';
import { expect, test } from 'vitest';
import { AnalysisProcess } from '../../../../src/class/executors/analysis-process.ts';
import { folderWith } from '../../../cli/labs.ts';
import { run } from '../grades/small-class.ts';

const folder = folderWith({ 'raft.ts': 'export function vote() {\n  throw new Error();\n}\n' });
const failure = { ...run('crashed').failure, kind: 'crash', stack: `at vote (${join(folder, 'raft.ts')}:2:3)` };
const request = { failure, code: { sources: { folder, showFrom: folder } } };
const PATIENT = { timeMs: 600_000, memoryMb: 512 };

test('a failure is explained with the submission’s lines', async ({ onTestFinished }) => {
  const analysis = new AnalysisProcess(PATIENT);
  onTestFinished(() => analysis.close());
  expect(await analysis.analyse(request)).toMatchObject({ rootCause: { place: { file: 'raft.ts', line: 2 } } });
});

test.for([
  ['time', { timeMs: 1 }, {}],
  ['memory', { memoryMb: 48 }, { record: { steps: Array.from({ length: 2_000_000 }, (_, event) => ({ event })) } }],
])('an analysis that exceeds its %s ends only its own process', async ([, limits, more]) => {
  const analysis = new AnalysisProcess({ ...PATIENT, ...limits });
  expect([await analysis.analyse({ ...request, ...more }), analysis.hasEnded]).toEqual([undefined, true]);
});
