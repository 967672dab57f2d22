/** Records the statements and variables of a native run with a traced build. */

import { optimiseEarly } from '../../base/engine-options.ts';
import type { Originals } from '../../submission/go/go-test/originals.ts';
import { wrongResultIn } from '../../testkit/key-value/wrong-result.ts';
import type { RunRecord } from '../../testkit/lab-test/observed-run/run-record.ts';
import { clientOperations } from '../../testkit/servers/noted-run/client-operations.ts';
import type { BinaryRun } from './messages.ts';
import type { OriginalRun } from './original-run.ts';

/** Makes the run once, with a build and a kind of record, and perhaps only up to a virtual time. */
export type RunOnce = (build: Originals, changes: Pick<BinaryRun, 'records' | 'trial'>) => Promise<OriginalRun>;

/** What the usual build has made of the run. */
type KnownRun = Pick<OriginalRun, 'digest' | 'events'>;

/** The beginning of a run that has all the reasons of its failure. */
interface Window {
  endMs: number;
  hasWrongResult?: true;
  isShownIn(record: RunRecord): boolean;
}

/** A shorter run is traced whole, in about a second. */
const LONG_RUN_EVENTS = 10_000;
/** Tracing a service for longer costs more than building its port, whose checks also notice a wrong result sooner. */
const LATE_RESULT_EVENTS = 15_000;
const AFTER_FAILURE_MS = 1;
/** After a wrong result, the operations that were concurrent with it get so long to end. */
const AFTER_WRONG_MS = 200;
/** After the last progress, the window has room for the period in which a hang's RPCs are looked at (`call-waits.ts`). */
const AFTER_PROGRESS_MS = 16_000;
/** A call that takes longer could pass for one that hangs (`PATIENCE_MS`). */
const SLOW_CALL_MS = 1_000;

/**
 * A trace takes about thirty times as long as the run. So a long run is first surveyed for the calls of its clients, which is
 * cheap, and is then traced only until these have gone wrong.
 *
 * @returns undefined if the traced build makes another run.
 */
export async function traceNatively(
  { usual, traced }: Record<'usual' | 'traced', Originals>,
  { known, mayEndEarly, hasFallback }: { known: KnownRun; mayEndEarly: boolean; hasFallback: boolean | undefined },
  runOnce: RunOnce,
): Promise<OriginalRun | undefined> {
  // A build with added prints is traced itself. Whoever has added them compares the digests.
  const isSame = (run: OriginalRun, { digest }: KnownRun) => usual === traced || run.digest === digest;
  optimiseEarly();
  if (mayEndEarly && known.events > LONG_RUN_EVENTS) {
    const survey = await runOnce(traced, { records: 'calls' });
    if (!isSame(survey, known)) return undefined;
    // A record ends at the first failure, but the test may go on for long.
    const { failedAtMs = survey.virtualMs } = survey.end;
    const window = windowOf(survey);
    const endsEarly = window !== undefined && window.endMs < failedAtMs;
    const trial = { listsHolds: false, limitMs: endsEarly ? window.endMs : failedAtMs + AFTER_FAILURE_MS };
    const events = known.events * Math.min(1, trial.limitMs / survey.virtualMs);
    if (hasFallback && window?.hasWrongResult && events > LATE_RESULT_EVENTS)
      return { ...survey, end: { ...survey.end, record: undefined } };
    if (trial.limitMs < survey.virtualMs) {
      const part = await runOnce(traced, { records: 'steps', trial });
      if (usual !== traced && !isSame(part, await runOnce(usual, { records: undefined, trial }))) return undefined;
      const { record } = part.end;
      if (record !== undefined && (!endsEarly || window.isShownIn(record)))
        return { ...survey, end: { ...survey.end, record: endsEarly ? endingEarly(record, survey) : record } };
    }
  }
  const whole = await runOnce(traced, { records: 'steps' });
  return isSame(whole, known) ? whole : undefined;
}

function windowOf({ failure, end: { record } }: OriginalRun): Window | undefined {
  // A panic happens at the end, whatever has gone wrong before.
  if (failure === null || failure.thrown !== undefined || record === undefined) return undefined;
  // A survey takes some calls within servers for the tester's. The trace will tell them apart.
  const evidence = wrongResultIn({ ...record, original: {} })?.evidence ?? [];
  if (evidence.length > 0) {
    const last = Math.max(...evidence.map(({ event }) => event));
    const wrongAtMs = record.steps.findLast(({ event }) => event <= last)?.atMs ?? record.endMs;
    return {
      endMs: wrongAtMs + AFTER_WRONG_MS,
      hasWrongResult: true,
      isShownIn: (part) => wrongResultIn(part) !== undefined,
    };
  }
  if (failure.kind !== 'liveness' || !hasPendingCall(record)) return undefined;
  // From then on, every call that takes long is known never to return.
  const lastProgressMs = clientOperations(record).reduce((latest, { called, returned }) => {
    const isQuick = returned !== undefined && returned.atMs - called.atMs < SLOW_CALL_MS;
    return isQuick ? latest : Math.max(latest, (returned ?? called).atMs);
  }, 0);
  return { endMs: lastProgressMs + AFTER_PROGRESS_MS, isShownIn: hasPendingCall };
}

function hasPendingCall(record: RunRecord): boolean {
  return clientOperations(record).some(({ returned }) => returned === undefined);
}

/** Goroutines stand anywhere at the end of a window, which matters only if the run hangs. */
function endingEarly(record: RunRecord, { failure, virtualMs }: OriginalRun): RunRecord {
  if (failure?.kind === 'liveness') return { ...record, original: { ...record.original, runEndMs: virtualMs } };
  return { ...record, goroutines: [], original: { runEndMs: virtualMs } };
}
