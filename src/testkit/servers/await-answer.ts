import type { World } from '../../harness/world.ts';
import { beyondCourse } from '../lab-test/checks.ts';
import type { PropertyViolated } from '../lab-test/failure.ts';
import { timedOut } from '../lab-test/hangs.ts';
import { within } from '../lab-test/within.ts';

/** Retries, elections and migrations fit in, and servers that give up waiting only after seconds. */
export const ANSWER_MS = 30_000;

const excusedUntilMs = new WeakMap<World, number>();

/** The time for an answer begins only after so many ms from now, also for the calls that wait already. */
export function excuseWaiting(world: World, ms: number): void {
  excusedUntilMs.set(world, Math.max(excusedUntilMs.get(world) ?? 0, world.nowMs + ms + ANSWER_MS));
}

/**
 * Waits for something that clients do and nothing hinders. The course's tester limits only the time of the whole test, so
 * the shorter limit here is a further check.
 *
 * @param late makes the failure from the limit that has passed.
 * @param excuse may give a value in place of that failure.
 */
export async function awaitAnswer<T>(
  world: World,
  promise: Promise<T>,
  late: (withinMs: number) => PropertyViolated,
  excuse?: () => { value: T } | undefined,
): Promise<T> {
  const sinceMs = world.nowMs;
  const done = promise.then((value) => ({ value }));
  const leftMs = () => (excusedUntilMs.get(world) ?? 0) - world.nowMs;
  let prompt = await within(world, ANSWER_MS, done);
  while (prompt === undefined && leftMs() > 0) prompt = await within(world, Math.ceil(leftMs()), done);
  prompt ??= excuse?.();
  if (prompt !== undefined) return prompt.value;
  beyondCourse(world, 'further check', () => {
    throw timedOut(world, late(ANSWER_MS), () => awaitAnswer(world, promise, late, excuse));
  });
  const { virtualMs } = world.budget.limits;
  const slow = await within(world, Math.max(0, Math.floor(virtualMs - world.nowMs)), done);
  if (slow !== undefined) return slow.value;
  throw late(world.nowMs - sinceMs);
}
