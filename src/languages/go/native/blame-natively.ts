import { type Blame, blameHold, lasting } from '../../../runner/execution/holds/blame-hold.ts';
import { isCutOff } from '../go-test/judge-original.ts';
import type { BinaryEnd, BinaryRun } from '../go-test/messages.ts';
import type { HoldPlan, NativeHold } from './hold-plan.ts';

/** The events of all replays for one failure. They take about half a minute. */
const EVENTS_MAX = 4_000_000;
/** A replay is taken to hang when it lasts this much longer than the run without holds. */
const HANG = { factor: 3, marginMs: 12_000 } as const;
/** Without a timer, goroutines react to each other within this time. */
const AT_ONCE_MS = 1;

export type NativeReplay = (changes: Pick<BinaryRun, 'holds' | 'trial'>, seedOffset: number) => Promise<BinaryEnd>;

interface FailedRun {
  plan: HoldPlan;
  end: BinaryEnd;
  hasKnownDeadlines: boolean | undefined;
}

/** Finds the deciding pause of a failed native run. */
export function blameNatively(
  { plan, end: failed, hasKnownDeadlines }: FailedRun,
  replay: NativeReplay,
): Promise<Blame> {
  const failedAtMs = failed.failedAtMs ?? (typeof failed.end === 'number' ? failed.nowMs : 0);
  let eventsLeft = hasVerdict(failed) ? EVENTS_MAX : 0;
  let hangsAtMs: number | undefined;

  async function play(change: Partial<HoldPlan>, { seedOffset = 0, isFinal = false, listsHolds = false } = {}) {
    if (eventsLeft <= 0) return undefined;
    const trial = { listsHolds, limitMs: isFinal ? undefined : hangsAtMs };
    const end = await replay({ holds: { ...plan, ...change }, trial }, seedOffset);
    eventsLeft = hasVerdict(end) ? eventsLeft - end.events : 0;
    // The first replay is the one without holds.
    hangsAtMs ??= Math.max(HANG.factor * end.nowMs, failedAtMs) + HANG.marginMs;
    return hasVerdict(end) ? end : undefined;
  }

  /** A test either measures the time afterwards, or gives up while the goroutine is still paused. */
  async function missesDeadline(target: NativeHold): Promise<boolean> {
    if (target.hold.ms === 0) return false;
    const gaveUpAtMs = (await play({ kind: 'one pause', target }))?.failedAtMs;
    if (gaveUpAtMs === undefined) return false;
    const waitedMs = gaveUpAtMs - target.atMs;
    if (waitedMs >= target.hold.ms) return fails(await play({ kind: 'one time skip', target })) === true;
    if (waitedMs < AT_ONCE_MS) return false;
    return !fails(await play({ kind: 'one pause', target: lasting(target, Math.floor(waitedMs - AT_ONCE_MS)) }));
  }

  async function outlastsSleep(target: NativeHold): Promise<boolean> {
    return target.hold.ms > 0 && fails(await play({ kind: 'longer sleeps', target })) === false;
  }

  return blameHold<NativeHold>({
    withoutHolds: (seedOffset) => play({ holdsMax: 0 }, { seedOffset }).then(fails),
    holds: async () => (await play({}, { listsHolds: true }))?.holds ?? [],
    withFirst: (holdsMax) => play({ holdsMax }).then(fails),
    passings: async (target) => (await play({ kind: 'passings', target }, { listsHolds: true }))?.holds ?? [],
    withOnly: (target, isFinal) => play({ kind: 'one pause', target }, { isFinal }).then(fails),
    ...(!hasKnownDeadlines && { missesDeadline, outlastsSleep }),
  });
}

function hasVerdict(end: BinaryEnd): boolean {
  return !isCutOff(end) && end.realClock === undefined;
}

function fails(end: BinaryEnd | undefined): boolean | undefined {
  return end && (end.end !== 0 || end.races.length > 0);
}
