import { known } from '../../../../../src/base/assert.ts';
import { accusationsIn } from '../../../../../src/failures/explain/accusations.ts';
import { explainRun, type Sources } from '../../../../../src/failures/explain/explain-run.ts';
import { makeDocument, type ReportDocument } from '../../../../../src/report/document.ts';
import { findRun } from '../../../../../src/round/find-run.ts';
import { loadCode } from '../../../../../src/round/load-code.ts';
import { runContext } from '../../../../../src/round/plan/plan.ts';
import { openWorkspace } from '../../../../../src/round/plan/workspace.ts';
import { TestRunner } from '../../../../../src/runner/execution/test-runner.ts';
import type { FinishedRun, RunResult } from '../../../../../src/runner/verdict/run-result.ts';
import { judgeRun } from '../../../../../src/runner/verdict/run-rulings.ts';
import type { RunRecord } from '../../../../../src/testkit/lab-test/observed-run/run-record.ts';
import type { Design, Play } from './designs.ts';

export interface Played extends Play, FinishedRun {
  /** The run before any ruling has excused a failure. */
  ended: RunResult;
  accusations: string[];
}

const SETTINGS = { style: 'text', reports: { files: [] }, code: {} };

/** Makes each run of a design once, and scores the runs as `labs test` does. */
export async function playDesign(design: Design): Promise<{ played: Played[]; report: ReportDocument }> {
  const { year, isGo, plays, substitutes } = design;
  const looks = plays.some(({ isExamined }) => isExamined);
  const options = { submission: design.folder(), course: year, with: substitutes, looks, originals: false };
  const workspace = openWorkspace(options);
  const plannedRuns = plays.map(({ token, isExamined }) => {
    const plannedRun = findRun(workspace.config.course, token);
    // The race detector doubles the cost of a run, so only the second group lets it watch the long tests.
    const seeksRaces = isGo && !plannedRun.test.isLong && plannedRun.variation?.strategy === undefined;
    return { ...plannedRun, seeksRaces, stopsRepeats: isExamined };
  });
  const submission = await loadCode(plannedRuns, options, workspace);
  // The record of a whole run needs more memory than the run itself.
  const limits = { ...workspace.config.limits, memoryMb: (looks ? 4 : 1) * workspace.config.limits.memoryMb };
  const runner = new TestRunner({ submission, limits, consoleFd: undefined });
  try {
    const played: Played[] = [];
    for (const [at, plannedRun] of plannedRuns.entries()) {
      const play = plays[at];
      const { run: ended, observations } = await runner.run(plannedRun, play.isExamined ? 'steps' : undefined);
      const run = await judgeRun(plannedRun, ended, async (again) => (await runner.run(again)).run);
      const sources = { submission, map: submission.sourceMap(plannedRun.test.entry.name) };
      const accusations = play.isExamined && ended.failure === null ? accusedIn(observations.record, sources) : [];
      played.push({ ...play, plannedRun, ended, run, accusations });
    }
    return { played, report: makeDocument(played, runContext({ settings: SETTINGS, workspace })) };
  } finally {
    runner.close();
  }
}

function accusedIn(record: RunRecord | undefined, sources: Sources): string[] {
  const { explanation, code } = known(explainRun(known(record, 'record'), null, sources), 'explanation');
  return accusationsIn(explanation.run, known(code, 'code')).map(({ by, text }) => `${by}: ${text}`);
}
