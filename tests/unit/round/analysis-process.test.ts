import { join } from 'node:path';
import { expect, test } from 'vitest';
import { pageWithinLimits } from '../../../src/class/live/sandboxed-run.ts';
import { AnalysisProcess } from '../../../src/round/analysis-process.ts';
import { folderWith } from '../../cli/labs.ts';
import { run } from '../class/grades/small-class.ts';

const folder = folderWith({ 'raft.ts': 'export function vote() {\n  throw new Error();\n}\n' });
const failure = { ...run('crashed').failure, kind: 'crash', stack: `at vote (${join(folder, 'raft.ts')}:2:3)` };
const sources = { folder, showFrom: folder };
const request = { failures: [failure], sources };
const PATIENT = { timeS: 600, memoryMb: 512 };

test('a failure is explained with the submission’s lines, also after an error', async ({ onTestFinished }) => {
  const analysis = new AnalysisProcess(PATIENT);
  onTestFinished(() => analysis.close());
  await expect(analysis.analyse('ownCauses', { sources })).rejects.toThrow();
  expect(await analysis.analyse('ownCauses', request)).toMatchObject([{ place: { file: 'raft.ts', line: 2 } }]);
});

test.for([
  [{ timeS: 0.001 }, {}],
  [{ memoryMb: 48 }, { record: { steps: Array.from({ length: 2_000_000 }, (_, event) => ({ event })) } }],
])('an analysis that exceeds %j ends only its own process, and names that limit', async ([limit, more]) => {
  const analysis = new AnalysisProcess({ ...PATIENT, ...limit });
  await expect(analysis.analyse('ownCauses', { ...request, ...more })).rejects.toMatchObject({ limit });
  expect(analysis.hasEnded).toBe(true);
});

test('the class’s view draws a run without the explanation that meets a limit', async ({ onTestFinished }) => {
  const record = { endMs: 1, nodes: [], steps: [], messages: [], faults: [], stops: [], texts: [], stacks: [] };
  const hasty = () => new AnalysisProcess({ ...PATIENT, timeS: 0 });
  const patient = new AnalysisProcess(PATIENT);
  onTestFinished(() => patient.close());
  const draw = (...processes: AnalysisProcess[]) =>
    pageWithinLimits(
      { token: '2A/x@1', title: 'x', failure, record, sources },
      { replay: 'labs replay 2A/x@1', signal: new AbortController().signal, open: () => processes.shift() },
    );
  const note = 'the explanation was left out, because it met its limit of 0 s; to see it, run `labs replay 2A/x@1`';
  expect(await draw(hasty(), patient)).toEqual({ html: expect.stringContaining('<h1>two leaders</h1>'), note });
  await expect(draw(hasty(), hasty())).rejects.toThrow(note);
});
