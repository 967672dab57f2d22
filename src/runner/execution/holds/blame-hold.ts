import type { Pause } from '../../../harness/nodes/hold.ts';

/** The passings of a site at which a pause is tried alone. */
const TRIES_MAX = 16;
/** The other seeds that must pass without holds. In a test that often fails anyway, any pause can tip a run. */
const CONTROL_SEEDS = 6;
/** A second try makes the pause this much longer. A faulty window stays open then, but a coincidence is gone. */
const LONGER_BY_MS = 3;

/** Whether a replay fails as the run did. Undefined if it has no verdict, for example because the budget is used up. */
type Fails = Promise<boolean | undefined>;

/** The ways in which a machine repeats a failed run. */
export interface Replays<Taken extends Pause> {
  /** @param seedOffset 0 for the run's own seed. */
  withoutHolds(seedOffset: number): Fails;
  /** The holds of the run, in the order of time. */
  holds(): Promise<readonly Taken[]>;
  withFirst(count: number): Fails;
  /** Each time that a goroutine comes to the site of a hold, in a run without holds. */
  passings(taken: Taken): Promise<readonly Taken[]>;
  /** @param isFinal true if the replay must take no shortcut. */
  withOnly(taken: Taken, isFinal: boolean): Fails;
  /** Tells whether the mere length of a pause fails the test. Absent if the test's deadlines are known to be long enough. */
  missesDeadline?(taken: Taken): Promise<boolean>;
  /** Tells whether the test passes if it sleeps longer by the pause. Absent in the same case. */
  outlastsSleep?(taken: Taken): Promise<boolean>;
}

/**
 * - `unknown`: the replays have shown nothing.
 * - `needless`: the run also fails without holds.
 * - `last needed`: the run passes without this pause and the later ones. The pause may only have shifted the run.
 * - `deadline`: this pause alone fails the test, which does not wait so long.
 * - `sleep`: this pause alone fails the test, which counts on something to happen while it sleeps.
 * - `confirmed`: this pause alone fails the test, and the test passes without holds.
 *
 * A pause that fails alone does so in a replay. `inRun` is its counterpart in the run itself.
 */
export type Blame<Taken extends Pause = Pause> =
  | { kind: 'unknown' | 'needless'; pause?: undefined }
  | { kind: 'last needed' | 'deadline' | 'sleep' | 'confirmed'; pause: Taken; inRun: Taken };

/** Shrinks the holds of a failed run to the one that decides it, on either machine. */
export async function blameHold<Taken extends Pause>(replays: Replays<Taken>): Promise<Blame<Taken>> {
  const failsAnyway = await replays.withoutHolds(0);
  if (failsAnyway !== false) return { kind: failsAnyway ? 'needless' : 'unknown' };
  const last = await lastNeeded(replays);
  if (last === undefined) return { kind: 'unknown' };
  const alone = await failingAlone(last, replays);
  if (alone === undefined || !(await isNoCoincidence(alone, replays)))
    return { kind: 'last needed', pause: last, inRun: last };
  if (await replays.missesDeadline?.(alone)) return { kind: 'deadline', pause: alone, inRun: last };
  return { kind: (await replays.outlastsSleep?.(alone)) ? 'sleep' : 'confirmed', pause: alone, inRun: last };
}

/** A binary search works, because a run with only the first holds is the same run up to the next one. */
async function lastNeeded<Taken extends Pause>(replays: Replays<Taken>): Promise<Taken | undefined> {
  const holds = await replays.holds();
  let passing = 0;
  let failing = holds.length;
  while (failing - passing > 1) {
    const count = (passing + failing) >> 1;
    const fails = await replays.withFirst(count);
    if (fails === undefined) return undefined;
    if (fails) failing = count;
    else passing = count;
  }
  return holds[failing - 1];
}

/** Without the earlier holds the run is another one, so the pause is tried wherever a goroutine takes the same way. */
async function failingAlone<Taken extends Pause>(last: Taken, replays: Replays<Taken>): Promise<Taken | undefined> {
  const distanceMs = ({ atMs }: Pause) => Math.abs(atMs - last.atMs);
  const alike = (await replays.passings(last)).filter(({ after }) => after === last.after);
  for (const passing of alike.sort((a, b) => distanceMs(a) - distanceMs(b)).slice(0, TRIES_MAX)) {
    const pause = lasting(passing, last.hold.ms);
    if (await replays.withOnly(pause, false)) return pause;
  }
  return undefined;
}

async function isNoCoincidence<Taken extends Pause>(pause: Taken, replays: Replays<Taken>): Promise<boolean> {
  if (!(await replays.withOnly(lasting(pause, pause.hold.ms + LONGER_BY_MS), true))) return false;
  for (let offset = 1; offset <= CONTROL_SEEDS; offset++)
    if ((await replays.withoutHolds(offset)) !== false) return false;
  return true;
}

export function lasting<Taken extends Pause>(pause: Taken, ms: number): Taken {
  return { ...pause, hold: { ...pause.hold, ms } };
}
