import { pause } from '../../../harness/faults/node-faults.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { World } from '../../../harness/world.ts';

/** So many equal RPCs in a row, each at most so long after the last one, are busy waiting. */
const SPINNING = { rpcs: 5, gapMs: 20 };
const DESCHEDULED_MS = 400;

/**
 * Deschedules a worker that asks for tasks without a pause, as a busy machine would. Such a worker is correct, and would
 * spend a run's events while it waits for a timeout.
 */
export function descheduleBusyWaiters(world: World): void {
  const streaks = new Map<SimNode, { rpcs: number; lastMs: number; request: string }>();
  world.observers.add({
    device: 'files',
    onRequest: (node) => void streaks.delete(node),
    onSend({ from, method, args }) {
      const streak = streaks.get(from);
      const request = `${method} ${args}`;
      const rpcs = streak?.request === request && world.nowMs - streak.lastMs <= SPINNING.gapMs ? streak.rpcs + 1 : 1;
      streaks.set(from, { rpcs, lastMs: world.nowMs, request });
      if (rpcs < SPINNING.rpcs || from.deferred !== undefined) return;
      const set = (isPaused: boolean) => pause.inject({ kind: 'pause', node: from.id, isPaused }, world);
      set(true);
      world.scheduler.scheduleTask(DESCHEDULED_MS, () => set(false));
    },
  });
}
