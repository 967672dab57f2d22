/** Records the statements and variables of a native run with a traced build. */

import { wrongResultIn } from '../../../testkit/key-value/wrong-result.ts';
import { endOfHangWindow } from '../../../testkit/lab-test/hang-window.ts';
import { clientOperations } from '../../../testkit/lab-test/observations/queries.ts';
import type { RunRecord } from '../../../testkit/lab-test/observed-run/run-record.ts';
import { thrownIn } from '../../../testkit/lab-test/test-run.ts';
import type { Originals } from '../build/go-test/originals.ts';
import type { OriginalRun } from './judge-original.ts';
import type { BinaryRun } from './messages.ts';

/** Makes the run once, with a build and a kind of record, and perhaps only up to a virtual time. */
export type RunOnce = (build: Originals, changes: Pick<BinaryRun, 'records' | 'trial'>) => Promise<OriginalRun>;

/** What the usual build has made of the run. */
type KnownRun = Pick<OriginalRun, 'digest' | 'events'>;

/** The beginning of a run that has all the reasons of its failure. */
interface Window {
  endMs: number;
  isShownIn(record: RunRecord): boolean;
}

/** A shorter run is traced whole, in about a second. */
const LONG_RUN_EVENTS = 10_000;
const AFTER_FAILURE_MS = 1;
/** After a wrong result, the operations that were concurrent with it get so long to end. */
const AFTER_WRONG_MS = 200;

/**
 * A trace takes about thirty times as long as the run. So a long run is first surveyed for the calls of its clients, which is
 * cheap, and is then traced only until these have gone wrong.
 *
 * @returns undefined if the traced build makes another run.
 */
export async function traceNatively(
  { usual, traced }: Record<'usual' | 'traced', Originals>,
  {
    known,
    mayEndEarly,
    tracedEventsMax = Number.POSITIVE_INFINITY,
  }: { known: KnownRun; mayEndEarly: boolean; tracedEventsMax: number | undefined },
  runOnce: RunOnce,
): Promise<OriginalRun | undefined> {
  // A build with added prints is traced itself. Whoever has added them compares the digests.
  const isSame = (run: OriginalRun, { digest }: KnownRun) => usual === traced || run.digest === digest;
  if (mayEndEarly && known.events > LONG_RUN_EVENTS) {
    const survey = await runOnce(traced, { records: 'calls' });
    if (!isSame(survey, known)) return undefined;
    // A record ends at the first failure, but the test may go on for long.
    const { failedAtMs = survey.virtualMs } = survey.end;
    const window = windowOf(survey);
    const endsEarly = window !== undefined && window.endMs < failedAtMs;
    const trial = { listsHolds: false, limitMs: endsEarly ? window.endMs : failedAtMs + AFTER_FAILURE_MS };
    const events = known.events * Math.min(1, trial.limitMs / survey.virtualMs);
    const unrecorded = { ...survey, end: { ...survey.end, record: undefined } };
    if (events > tracedEventsMax) return unrecorded;
    if (trial.limitMs < survey.virtualMs) {
      const part = await runOnce(traced, { records: 'steps', trial });
      if (usual !== traced && !isSame(part, await runOnce(usual, { records: undefined, trial }))) return undefined;
      const { record } = part.end;
      const stop = { limitMs: trial.limitMs, digest: part.digest };
      if (record !== undefined && (!endsEarly || window.isShownIn(record)))
        return { ...survey, end: { ...survey.end, record: endsEarly ? endingEarly(record, survey, stop) : record } };
    }
    if (known.events > tracedEventsMax) return unrecorded;
  }
  const whole = await runOnce(traced, { records: 'steps' });
  return isSame(whole, known) ? whole : undefined;
}

function windowOf({ failure, end: { record } }: OriginalRun): Window | undefined {
  // A panic happens at the end, whatever has gone wrong before.
  if (failure === null || thrownIn(failure) !== undefined || record === undefined) return undefined;
  // A survey takes some calls within servers for the tester's. The trace will tell them apart.
  const evidence = wrongResultIn({ ...record, original: {} })?.evidence ?? [];
  if (evidence.length > 0) {
    const last = Math.max(...evidence.map(({ event }) => event));
    const wrongAtMs = record.steps.findLast(({ event }) => event <= last)?.atMs ?? record.endMs;
    return {
      endMs: wrongAtMs + AFTER_WRONG_MS,
      isShownIn: (part) => wrongResultIn(part) !== undefined,
    };
  }
  const calls = clientOperations(record).map(({ called, returned }) => ({
    calledMs: called.atMs,
    returnedMs: returned?.atMs,
  }));
  const endMs =
    failure.kind === 'liveness' ? endOfHangWindow(calls, record.faults.at(-1)?.atMs ?? 0, record.endMs) : undefined;
  return endMs === undefined ? undefined : { endMs, isShownIn: hasPendingCall };
}

function hasPendingCall(record: RunRecord): boolean {
  return clientOperations(record).some(({ returned }) => returned === undefined);
}

/** Goroutines stand anywhere at the end of a window, which matters only if the run hangs. */
function endingEarly(
  record: RunRecord,
  { failure, virtualMs: runEndMs }: OriginalRun,
  window: { limitMs: number; digest: string },
): RunRecord {
  if (failure?.kind === 'liveness') return { ...record, runEndMs, original: { ...record.original, window } };
  return { ...record, runEndMs, goroutines: [], original: { window } };
}
