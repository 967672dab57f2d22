import inspector from 'node:inspector';
import { pathToFileURL } from 'node:url';
import { known } from '../base/assert.ts';
import { LabsError } from '../base/errors.ts';
import { BUNDLE_NAME } from '../harness/nodes/bundle.ts';
import { hostFor } from '../languages/hosts.ts';
import { type Player, playTest } from '../runner/execution/play-test.ts';
import { ScheduledRuns } from '../runner/execution/schedule/scheduled-runs.ts';
import type { LoadedSubmission } from '../runner/submission/loaded-submission.ts';
import { readBundle } from '../runner/submission/read-bundle.ts';
import type { FinishedRun, PlannedRun } from '../runner/verdict/run-result.ts';
import { playableTest } from '../scenarios/play/playable-test.ts';
import { observedRun } from '../testkit/lab-test/observed-run/observed-run.ts';
import { runsOf } from './plan/plan.ts';
import type { RoundListener, TestRound } from './test-round.ts';

/** Waits for a debugger and makes the runs in this process, where breakpoints in the student's files are hit. */
export async function runInspected(round: TestRound, address: string, listener: RoundListener): Promise<FinishedRun[]> {
  const { settings, workspace } = round.plan;
  if (workspace.submission.language === 'Go') {
    throw new LabsError('bad-option', '--inspect cannot debug a submission in Go', {
      hint: '`labs explain TOKEN --line FILE:LINE` lists the events that ran a line, and `--at EVENT` shows the variables',
    });
  }
  if (settings.checksDeterminism) {
    throw new LabsError('bad-option', '--check-determinism cannot be combined with --inspect', {
      hint: 'run --check-determinism alone first, then debug the test that it names',
    });
  }
  const { host, port } = parseAddress(address);
  process.env.TZ = 'UTC';
  inspector.open(port, host, true);
  const play = async (plannedRun: PlannedRun) => {
    const code = await round.builds.codeFor(plannedRun);
    return code === undefined ? round.builds.unbuiltResult(plannedRun) : runHere(plannedRun, code);
  };
  const runs = new ScheduledRuns(runsOf(round.plan), {
    jobs: 1,
    play,
    onSchedule: listener.onSchedule,
    keepsOrder: true,
  });
  return runs.run({}).finally(() => inspector.close());
}

async function runHere(plannedRun: PlannedRun, submission: LoadedSubmission): Promise<FinishedRun> {
  const entry = plannedRun.test.entry.name;
  const bundle = {
    code: debuggableCode(submission, entry),
    fileName: BUNDLE_NAME,
    env: submission.bundleFiles[entry]?.env,
  };
  const startMs = performance.now();
  const test = playableTest(plannedRun.test);
  const play: Player['play'] = async ({ test: single, seed, variation }, isShown) => {
    // The runs that only look for the failing one have another name, so that no breakpoint stops them.
    const code = isShown
      ? bundle
      : { ...bundle, code: bundle.code.slice(0, bundle.code.lastIndexOf('//#')), fileName: 'unwatched.js' };
    return { ...(await observedRun(single, undefined, () => ({ seed, variation, host: hostFor(code) }))), work: 0 };
  };
  const main = { test, seed: plannedRun.seed, variation: { ...test.variation, ...plannedRun.variation } };
  const { run } = await playTest(main, true, { bundle, play });
  return {
    plannedRun,
    run: submission.explainFailure(entry, { ...run, durationMs: performance.now() - startMs }),
  };
}

/** The bundle with an inline source map, which debuggers need to find the source. */
function debuggableCode(submission: LoadedSubmission, entry: string): string {
  const { code } = readBundle(known(submission.bundleFiles[entry], `bundle for '${entry}'`));
  const map = JSON.parse(submission.mapText(entry)) as { sources: string[] };
  map.sources = map.sources.map((source) => pathToFileURL(source).href);
  const encoded = Buffer.from(JSON.stringify(map)).toString('base64');
  return `${code}\n//# sourceMappingURL=data:application/json;base64,${encoded}\n`;
}

function parseAddress(text: string): { host: string; port: number } {
  const colon = text.lastIndexOf(':');
  const port = Number(text.slice(colon + 1));
  if (!Number.isInteger(port) || port < 0 || port > 65_535) {
    throw new LabsError('bad-option', `--inspect expects PORT or HOST:PORT, such as 127.0.0.1:9229, but got '${text}'`);
  }
  return { host: colon < 0 ? '127.0.0.1' : text.slice(0, colon), port };
}
