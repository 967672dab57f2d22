import { uniqueBy } from '../../base/group-by.ts';
import { findReference } from '../../base/reference-path.ts';
import { RAFT_ENTRY } from '../../labs/raft/entry.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import type { ProcessIsolation } from '../../runner/execution/messages.ts';
import { runPlan } from '../../runner/execution/run-plan.ts';
import { loadVersion } from '../../runner/submission/load-version.ts';
import type { Snapshot } from '../../runner/submission/snapshot.ts';
import type { Submission } from '../../runner/submission/submission.ts';
import type { FinishedRun, PlannedRun, RunResult } from '../../runner/verdict/run-result.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import { stuckIn } from '../../testkit/lab-test/test-run.ts';

/** Number of seeds with which each layer is tried. A single run may pass with other code by chance. */
const SEEDS = 2;

export interface LayerSearch {
  results: readonly FinishedRun[];
  submission: Submission;
  /** The version that has failed. */
  snapshot?: Snapshot;
  limits: LoadedConfig['limits'];
  jobs: number;
  /** The isolation of the nodes in the failing runs. */
  isolation: ProcessIsolation | undefined;
  signal?: AbortSignal | undefined;
}

/**
 * Finds the layer to which failing runs of a service point: its Raft or the service itself. Each layer in turn is
 * replaced by the reference's. The answer is clear when all runs pass with one replacement, and the same property is
 * broken with the other. Any other failure may come from the replacement itself: a service that calls a method which
 * only its own Raft has crashes on the reference's. Without the references, which students do not have, there is no
 * answer.
 *
 * @returns sentences for people, by planned run. Of the first failing runs of its tests, only the quickest of each lab is examined, and has a sentence if
 * the answer is clear.
 */
export async function whichLayer({ results, ...search }: LayerSearch): Promise<Map<PlannedRun, string>> {
  const found = new Map<PlannedRun, string>();
  const failing = results.filter(
    ({ plannedRun, run }) =>
      plannedRun.test.entry.observesRaft && breaksProperty(run) && stuckIn(run.failure)?.loop !== 'endless',
  );
  const firsts = uniqueBy(failing, ({ plannedRun }) => plannedRun.test).sort((a, b) => a.run.events - b.run.events);
  for (const { plannedRun, run } of uniqueBy(firsts, (each) => each.plannedRun.test.entry)) {
    const sentence = await layerOf(plannedRun, run, search);
    if (sentence !== undefined) found.set(plannedRun, sentence);
  }
  return found;
}

async function layerOf(
  plannedRun: PlannedRun,
  original: RunResult,
  { submission, snapshot, limits, jobs, isolation, signal }: Omit<LayerSearch, 'results'>,
): Promise<string | undefined> {
  const { test, seed } = plannedRun;
  const reference = findReference('labs');
  if (reference === undefined || test.entry.lacksReference) return undefined;
  if (submission.language !== 'TypeScript' || submission.folder.startsWith(reference)) return undefined;
  const outcomeWith = async (replaced: LabEntry): Promise<'passes' | 'fails alike' | 'unclear'> => {
    const substitutes = new Map([[replaced, reference]]);
    const plannedRuns = Array.from({ length: SEEDS }, (_, i) => ({ ...plannedRun, seed: seed + i }));
    const options = { snapshot, substitutes, sandbox: isolation?.sandbox, signal };
    const mixed = await loadVersion(submission, [test.entry], options);
    const results = await runPlan({
      submission: mixed,
      plannedRuns,
      jobs,
      limits,
      consoleFd: undefined,
      isolation,
      signal,
    });
    if (results.every(({ run }) => run.status === 'passed')) return 'passes';
    const others = results.filter(({ run }) => run.status !== 'passed');
    return others.every(({ run }) => failsAlike(run, original)) ? 'fails alike' : 'unclear';
  };
  const withReferenceRaft = await outcomeWith(RAFT_ENTRY);
  if (withReferenceRaft === 'unclear') return undefined;
  const withReferenceService = await outcomeWith(test.entry);
  if (withReferenceRaft === 'passes' && withReferenceService === 'fails alike') {
    return 'the same runs pass with the reference Raft, and fail with the reference service on top of your Raft: look at your Raft first';
  }
  if (withReferenceRaft === 'fails alike' && withReferenceService === 'passes') {
    return 'the same runs fail with the reference Raft, too, and pass with the reference service: your Raft is not to blame';
  }
  return undefined;
}

/** Tells whether a run shows a fault of the submission's protocol. A crash names the line to look at by itself. */
function breaksProperty({ status, failure }: RunResult): boolean {
  const saysNothing = ['skipped', 'inconclusive', 'harness-error', 'build-error'];
  return failure !== null && failure.kind !== 'crash' && !saysNothing.includes(status);
}

function failsAlike(run: RunResult, original: RunResult): boolean {
  return (
    breaksProperty(run) &&
    run.failure?.property === original.failure?.property &&
    run.failure?.kind === original.failure?.kind
  );
}
