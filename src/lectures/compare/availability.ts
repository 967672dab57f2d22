import type { RunPlan } from './run-plan.ts';
import type { SystemRun } from './system-run.ts';

export interface Availability {
  /**
   * Share of the requests that were due during the fault and were answered before it ended; null without a fault, and
   * if the load cannot measure it. A comparison shows it {@link relativeTo} a run in which the fault does nothing.
   */
  availability: number | null;
  /**
   * Why the load cannot measure it. A short load misses the rest of the fault, such as a second crash. In a closed loop,
   * clients that wait send nothing, so an outage of any length would cost only one request for each client.
   */
  availabilityUnknown: 'short-load' | 'closed-loop' | null;
}

export function availabilityOf(run: SystemRun, { ratePerS }: Pick<RunPlan, 'ratePerS'>): Availability {
  const { faultPeriodMs, measured } = run;
  if (faultPeriodMs === null) return { availability: null, availabilityUnknown: null };
  const [startMs, endMs] = faultPeriodMs;
  // The last requests would miss the end even without a fault. The slowest earlier request tells how many to leave out.
  const usualMs = measured.reduce(
    (most, { dueAtMs, returnAtMs = Infinity }) => (returnAtMs <= startMs ? Math.max(most, returnAtMs - dueAtMs) : most),
    0,
  );
  const lastDueMs = endMs - Math.min(usualMs, (endMs - startMs) / 2);
  const during = measured.filter(({ dueAtMs }) => dueAtMs >= startMs && dueAtMs < lastDueMs);
  const returned = during.filter(({ returnAtMs = Infinity }) => returnAtMs <= endMs);
  // If every request waits until the end, any load has seen the whole fault.
  if (during.length > 0 && returned.length === 0) return { availability: 0, availabilityUnknown: null };

  const isClosed = ratePerS === undefined;
  const outlastsFault = isClosed
    ? measured.some(({ dueAtMs }) => dueAtMs >= endMs)
    : run.startMs + run.setting.loadMs >= endMs;
  if (!outlastsFault) return { availability: null, availabilityUnknown: 'short-load' };
  if (isClosed && (during.length === 0 || returned.length < during.length))
    return { availability: null, availabilityUnknown: 'closed-loop' };
  const answered = returned.filter(({ outcome }) => outcome?.status === 'done');
  return { availability: during.length === 0 ? null : answered.length / during.length, availabilityUnknown: null };
}

/** The share that a fault leaves of the answers without it. Requests that queue up or conflict anyway are not its doing. */
export function relativeTo(struck: number, unharmed: number | null): number | null {
  if (unharmed === 0) return null;
  return Math.min(1, struck / (unharmed ?? 1));
}
