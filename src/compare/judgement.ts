import { checkClaim, claimsAbout } from './claims.ts';
import { historyOf } from './measurements.ts';
import type { RunPlan } from './run-plan.ts';
import { oldValueIn } from './staleness.ts';
import type { System } from './system.ts';
import type { SystemRun } from './system-run.ts';

/** The fate of a system's promises in one run. */
export interface Judgement {
  /** The promises that hold under the faults of the run; none when the system does not bear them. */
  claims: readonly string[];
  /** `none`: nothing was promised. */
  verdict: 'ok' | 'illegal' | 'unknown' | 'none';
  /** The claim that does not hold or cannot be decided; `progress` for a system that has stopped answering. */
  broken: string | null;
  /** A usual promise that does not hold, under faults for which it was never made. */
  lostUnpromised: string | null;
  /** In words: why the claim does not hold, or what else is to be known. */
  reason: string | null;
}

export function judgeRun(
  system: System,
  { faults, workload }: Pick<RunPlan, 'faults' | 'workload'>,
  run: SystemRun,
): Judgement {
  const isTouched = run.faultPeriodMs !== null;
  const isBorne = faults.kind === undefined || !isTouched || faults.judgesAll || system.tolerates.includes(faults.kind);
  const usual = claimsAbout(system, workload);
  const claims = isBorne ? usual : [];
  const broken = firstBroken(usual, run);
  if (broken !== null && claims.length > 0) return { claims, ...broken, lostUnpromised: null };
  if (broken?.verdict === 'illegal') {
    const reason = `with its assumptions violated, ${broken.broken} is lost: ${broken.reason}`;
    return { claims, verdict: 'none', broken: null, reason, lostUnpromised: broken.broken };
  }
  const verdict = claims.length > 0 ? 'ok' : 'none';
  const silence =
    run.spinning === null ? silenceAtEnd(run) : `the system is livelocked, so the run was stopped: ${run.spinning}`;
  if (silence !== null) {
    return verdict === 'ok'
      ? { claims, verdict: 'illegal', broken: 'progress', reason: silence, lostUnpromised: null }
      : { claims, verdict, broken: null, reason: silence, lostUnpromised: null };
  }
  const reason = faults.inject !== undefined && !isTouched ? 'the faults did not affect this system' : null;
  return { claims, verdict, broken: null, reason, lostUnpromised: null };
}

function firstBroken(
  claims: readonly string[],
  run: SystemRun,
): Pick<Judgement, 'verdict' | 'broken' | 'reason'> | null {
  for (const claim of claims) {
    const verdict = checkClaim(claim, run);
    if (verdict.outcome === 'ok') continue;
    const { outcome, reason } = verdict;
    const inWords =
      outcome === 'illegal' ? oldValueIn(historyOf([...run.setUp, ...run.measured]), historyOf(run.finalReads)) : null;
    return { verdict: outcome, broken: claim, reason: inWords ?? reason };
  }
  return null;
}

/**
 * Tells that a system has gone silent: requests waited in vain for most of the time that the clients had left. Null when
 * it has gone on answering, or nobody waited.
 */
function silenceAtEnd({ measured, startMs, endMs, faultPeriodMs }: SystemRun): string | null {
  const unanswered = measured.filter(({ outcome }) => outcome === undefined).length;
  if (unanswered === 0) return null;
  const lastMs = measured.reduce((last, { returnAtMs = startMs }) => Math.max(last, returnAtMs), startMs);
  const [, healedMs] = faultPeriodMs ?? [startMs, startMs];
  // A load ends before its fault only if no client waits any more.
  if (endMs <= healedMs || lastMs > healedMs + (endMs - healedMs) / 2) return null;
  const lastS = ((lastMs - startMs) / 1_000).toFixed(1);
  return `${unanswered} requests were never answered; the last answer came after ${lastS} s`;
}
