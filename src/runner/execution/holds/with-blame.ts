import { drawsHolds } from '../../../harness/holds.ts';
import type { Remark } from '../../../testkit/lab-test/remarks.ts';
import { endOf, type RunFailure } from '../../../testkit/lab-test/test-run.ts';
import { withRemark } from '../../../testkit/lab-test/worded.ts';
import type { PlannedRun, RunResult } from '../../verdict/run-result.ts';
import { blameInPort, blameOvertaking, type PortReplay } from './blame-in-port.ts';

interface Tools {
  replay(plannedRun: PlannedRun, workMax: number): ReturnType<PortReplay>;
  /** A remark with the places in the student's files. */
  shown(remark: Remark): Remark;
}

/** Adds to the failure of one of our tests which of its holds matter. */
export async function withBlame(plannedRun: PlannedRun, judged: RunResult, tools: Tools): Promise<RunResult> {
  const { holds, ...withoutHolds } = judged;
  if (holds === undefined) return judged;
  const { seed, variation = {} } = plannedRun;
  // The holds that a test draws by itself are part of its seed, like the delays of its messages.
  const isOfTest = variation.holds === undefined && !drawsHolds(variation);
  const run = isOfTest ? withoutHolds : judged;
  const failure = endOf(run);
  if (failure === undefined) return run;
  // Searches run many failing planned runs, and show none of them as it is.
  const isTrial = plannedRun.isTrial === true || variation.holds !== undefined;
  // The empty list tells whoever shows this run that it is worth judging in full.
  if (isOfTest && isTrial) return { ...run, holds: [] };
  const quiet = { ...plannedRun, isSilent: true, seeksRaces: false, stopsRepeats: false };
  const replay: PortReplay = (some, seedOffset, workMax) =>
    tools.replay({ ...quiet, seed: seed + seedOffset, variation: { ...variation, holds: some } }, workMax);
  const blame = isOfTest
    ? await blameOvertaking(holds, replay)
    : await blameInPort({ holds, nodes: run.nodes }, isTrial ? undefined : replay);
  if (blame === undefined) return run;
  const { remark, ...values } = blame;
  // A failure with a stack has a hint that fits it better.
  const shown = tools.shown(failure.stack === '' || remark.heading ? remark : { ...remark, hint: '', usualCauses: '' });
  const blamed = <Each extends RunFailure>(each: Each): Each =>
    each === failure ? withRemark({ ...each, ...values }, shown) : each;
  if (run.failure !== null) return { ...run, failure: blamed(run.failure) };
  return { ...run, findings: (run.findings ?? []).map(blamed) };
}
