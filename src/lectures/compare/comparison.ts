import { type Availability, availabilityOf } from './availability.ts';
import type { BlockTree } from './block-tree.ts';
import { checkClaim, claimsAbout, wordsOf } from './claims.ts';
import { hasOnlyRead, historyOf, type Latencies, latenciesOf, type Measured } from './measurements.ts';
import type { Costs } from './probe.ts';
import type { RunPlan } from './run-plan.ts';
import { oldValueIn, type Staleness, stalenessOf } from './staleness.ts';
import { type StrongestLevel, strongestLevelOf } from './strongest-level.ts';
import type { System } from './system.ts';
import type { Setting, SystemRun } from './system-run.ts';

/** One system's row in a comparison. Times are virtual, in ms. */
export interface ComparedSystem extends Judgement, Availability {
  id: string;
  title: string;
  /** True for a system that runs the user's code. */
  isOwn: boolean;
  /** What the design gains and what it pays for that; null for most systems. */
  tradeOff: string | null;
  /** The strongest consistency that the clients saw, promised or not; null for a workload of objects. */
  seen: StrongestLevel | null;
  operations: number;
  /** Share of the requests that the system refused, with no effect. */
  abortedShare: number;
  /** The reason for the first refusal; null without one. */
  firstRefusal: string | null;
  /** Number of times that a transaction began anew, per request. */
  repeatsPerOp: number;
  staleReads: Staleness | null;
  /** Answers per second. Below the system's limit, this is only the offered load. */
  throughputPerS: number;
  readMs: Latencies | null;
  writeMs: Latencies | null;
  /** These three divide all traffic of the run, idle traffic included, by the answers. They count RPCs, not replies. */
  messagesPerOp: number;
  bytesPerOp: number;
  diskWritesPerOp: number;
  /** Share of the time in which the CPU of the busiest machine worked. */
  busyShare: number;
  /**
   * The longest time without an answer to any client, from the fault to the last answer, or to the end of the run if
   * requests still wait then; null without a fault.
   */
  recoveryMs: number | null;
  /** Null without a fault. */
  answersOverTime: AnswersOverTime | null;
  digest: string;
  setting: Setting;
  /** What a single request causes, and what the system does without any; null with a fault, and in a sweep. */
  costs: Costs | null;
  /** Time from a crash or a partition until writes succeed again; null for other faults, and if they never do. */
  recoveredAfterMs: number | null;
  /** The second half of the load, when the first answers have long arrived. */
  steady: SteadyState;
  /** The blocks of a system with a chain, after a fault; else null. */
  chain: BlockTree | null;
}

interface SteadyState {
  offeredPerS: number;
  answeredPerS: number;
  /** Mean time from a client's call to its answer, without the wait for a free client; null without answers. */
  serviceMs: number | null;
}

/**
 * Answers in equal stretches of time, beginning with the first request. Times are divided by the system's time scale, so
 * that the fault is at the same place for all systems.
 */
interface AnswersOverTime {
  stretchS: number;
  /** Answers of each stretch over the requests that come in on average; more than 1 when a system catches up. */
  shares: readonly number[];
  /** Beginning and end of the fault, s. */
  faultS: readonly [number, number];
}

const STRETCHES = 60;

export function compareSystem(
  system: System,
  plan: Pick<RunPlan, 'faults' | 'workload' | 'topology' | 'ratePerS'>,
  run: SystemRun,
  recoveredAfterMs: number | null = null,
): ComparedSystem {
  const { measured, setUp, finalReads } = run;
  const outcomes = measured.flatMap(({ outcome }) => outcome ?? []);
  const done = measured.filter(({ outcome }) => outcome?.status === 'done');
  const perOperation = (count: number) => (done.length === 0 ? 0 : count / done.length);
  const judgement = judgeRun(system, plan, run);
  const kept = judgement.verdict === 'ok' ? judgement.claims : [];
  return {
    id: system.id,
    title: system.title,
    isOwn: 'entry' in system.programs,
    tradeOff: system.tradeOff?.(plan.topology) ?? null,
    ...judgement,
    seen: strongestLevelOf(historyOf([...setUp, ...measured, ...finalReads]), wordsOf(plan.workload), kept),
    operations: done.length,
    abortedShare: outcomes.filter(({ status }) => status === 'aborted').length / Math.max(1, outcomes.length),
    firstRefusal: outcomes.find((outcome) => outcome.status === 'aborted')?.reason ?? null,
    repeatsPerOp: perOperation(
      done.reduce((sum, { outcome }) => sum + (outcome?.status === 'done' ? (outcome.repeats ?? 0) : 0), 0),
    ),
    staleReads: stalenessOf(historyOf([...setUp, ...measured])),
    throughputPerS: done.length / (run.durationMs / 1_000),
    readMs: latenciesOf(done.filter(hasOnlyRead)),
    writeMs: latenciesOf(done.filter((each) => !hasOnlyRead(each))),
    messagesPerOp: perOperation(run.messages),
    bytesPerOp: perOperation(run.bytes),
    diskWritesPerOp: perOperation(run.diskWrites),
    busyShare: run.busiestCpuMs / run.durationMs,
    ...availabilityOf(run, plan),
    recoveryMs: recoveryMs(run, done),
    answersOverTime: answersOverTime(run, system.timeScale ?? 1),
    digest: run.digest,
    setting: run.setting,
    costs: run.costs,
    recoveredAfterMs,
    steady: steadyState(run, done),
    chain: run.chain,
  };
}

/** The figures of a steady run, with the judgement of the run with bursts if only that one has found something. */
export function withVerdictOf(steady: ComparedSystem, burst: ComparedSystem): ComparedSystem {
  if (gravityOf(burst) <= gravityOf(steady)) return steady;
  const { claims, verdict, broken, lostUnpromised, seen, chain } = burst;
  const reason = `in a second run, with pauses and a burst of requests: ${burst.reason}`;
  return { ...steady, claims, verdict, broken, lostUnpromised, reason, seen, chain };
}

function gravityOf({ verdict, lostUnpromised }: Judgement): number {
  if (verdict === 'illegal' || lostUnpromised !== null) return 2;
  return verdict === 'unknown' ? 1 : 0;
}

function steadyState({ measured, startMs, setting }: SystemRun, done: readonly Measured[]): SteadyState {
  const halfMs = setting.loadMs / 2;
  const isWithin = (atMs = Infinity) => atMs >= startMs + halfMs && atMs <= startMs + 2 * halfMs;
  const perS = ({ length }: readonly Measured[]) => (length === 0 ? 0 : length / (halfMs / 1_000));
  const answered = done.filter(({ returnAtMs }) => isWithin(returnAtMs));
  const busyMs = answered.reduce((sum, { callAtMs = 0, returnAtMs = 0 }) => sum + returnAtMs - callAtMs, 0);
  return {
    offeredPerS: perS(measured.filter(({ dueAtMs }) => isWithin(dueAtMs))),
    answeredPerS: perS(answered),
    serviceMs: answered.length === 0 ? null : busyMs / answered.length,
  };
}

function recoveryMs({ faultPeriodMs, measured, endMs }: SystemRun, done: readonly Measured[]): number | null {
  if (faultPeriodMs === null) return null;
  const [startMs] = faultPeriodMs;
  const answers = done.map(({ returnAtMs }) => returnAtMs as number).filter((atMs) => atMs >= startMs);
  if (measured.some(({ outcome }) => outcome === undefined)) answers.push(endMs);
  let longest = 0;
  let last = startMs;
  for (const atMs of answers.sort((a, b) => a - b)) {
    longest = Math.max(longest, atMs - last);
    last = atMs;
  }
  return longest;
}

/** @returns null without a fault, because the chart would show nothing. */
function answersOverTime(
  { measured, startMs, durationMs, faultPeriodMs }: SystemRun,
  timeScale: number,
): AnswersOverTime | null {
  if (faultPeriodMs === null) return null;
  const stretchMs = durationMs / STRETCHES;
  const counts = new Array<number>(STRETCHES).fill(0);
  for (const { returnAtMs, outcome } of measured) {
    if (returnAtMs === undefined || outcome?.status !== 'done') continue;
    const stretch = Math.min(STRETCHES - 1, Math.floor((returnAtMs - startMs) / stretchMs));
    counts[stretch] = (counts[stretch] ?? 0) + 1;
  }
  const [fromS, toS] = faultPeriodMs.map((ms) => (ms - startMs) / 1_000 / timeScale) as [number, number];
  return {
    stretchS: stretchMs / 1_000 / timeScale,
    shares: counts.map((count) => count / (measured.length / STRETCHES)),
    faultS: [fromS, toS],
  };
}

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

function judgeRun(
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
