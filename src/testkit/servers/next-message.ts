import type { Rpc } from '../../harness/network/rpc.ts';
import type { World } from '../../harness/world.ts';
import { within } from '../lab-test/within.ts';

/** The moments of an RPC: its request leaves, its request arrives, its reply leaves. */
export type Moment = 'onSend' | 'onArrival' | 'onReply';

/**
 * Waits for the next RPC that matches. A scenario waits for a message, and not for a time: one Raft sends an entry at once,
 * and another with its next heartbeat.
 *
 * @returns undefined if there is none in time.
 */
export function nextMessage(
  world: World,
  moment: Moment,
  { matches, withinMs }: { matches(rpc: Rpc): boolean; withinMs: number },
): Promise<Rpc | undefined> {
  const message = new Promise<Rpc>((resolve) => {
    world.observers.add({
      [moment](rpc: Rpc) {
        if (!matches(rpc)) return;
        resolve(rpc);
        world.wakeDriver();
      },
    });
  });
  return within(world, withinMs, message);
}
