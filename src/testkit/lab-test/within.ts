import type { World } from '../../harness/world.ts';

/** Waits for a promise, for that much virtual time at most. @returns undefined when the time is over first. */
export function within<T>(world: World, ms: number, promise: Promise<T>): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    const alarm = world.scheduler.scheduleTask(ms, () => resolve(undefined));
    const settle = () => {
      alarm.isCancelled = true;
    };
    promise.finally(settle).then(resolve, reject);
  });
}

/** Like {@link within}, for a promise whose value does not matter. @returns false when the time is over first. */
export async function endsWithin(world: World, ms: number, promise: Promise<unknown>): Promise<boolean> {
  const ended = promise.then(() => true);
  return (await within(world, ms, ended)) ?? false;
}
