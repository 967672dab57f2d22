import { known } from '../../../../src/base/assert.ts';
import type { Replay } from '../../../../src/failures/prints/replay.ts';
import { findCourse } from '../../../../src/labs/courses/registry.ts';
import { findSubmission } from '../../../../src/languages/find-submission.ts';
import { findRun } from '../../../../src/round/find-run.ts';
import { findIsolation } from '../../../../src/runner/execution/isolation.ts';
import { TestRunner } from '../../../../src/runner/execution/test-runner.ts';
import type { ProbedFile } from '../../../../src/runner/submission/probed-file.ts';
import type { RunRecord } from '../../../../src/testkit/lab-test/observed-run/run-record.ts';
import { sharedWorkers } from '../../../shared-workers.ts';

const limits = { memoryMb: 1_024, stepCpuMs: 20_000, cpuS: 300 };

/** Records the run of a token with the code in a folder. */
export async function replayIn(folder: string, token: string, isSandboxed = false): Promise<Replay> {
  const plannedRun = findRun(findCourse('2022'), token);
  const { isolation } = isSandboxed ? findIsolation({ limits, isStrict: false }) : {};
  const play = async (probed?: readonly ProbedFile[]) => {
    const form = { probed, sandbox: isolation?.sandbox };
    const submission = await findSubmission(folder).load([plannedRun.test.entry], form);
    const runner = new TestRunner({ submission, limits, consoleFd: undefined, isolation, workers: sharedWorkers });
    return { submission, ...(await runner.run(plannedRun, 'steps').finally(() => runner.close())) };
  };
  const { submission, run, observations } = await play();
  return { run, record: known(observations.record, 'record'), submission, play };
}

export function addedLines({ steps }: RunRecord): string[] {
  return steps.flatMap(({ prints = [] }) => prints.flatMap(({ level, text }) => (level === 'added' ? text : [])));
}
