import type { World } from '../../harness/world.ts';
import { within } from './within.ts';

/** Like {@link within}, for a promise whose value does not matter. @returns false when the time is over first. */
export async function endsWithin(world: World, ms: number, promise: Promise<unknown>): Promise<boolean> {
  const ended = promise.then(() => true);
  return (await within(world, ms, ended)) ?? false;
}
