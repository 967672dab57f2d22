import type { Rule } from '../../base/contract.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';

/** The costs since a call of `measure()`. */
export interface Stretch {
  chooses(kind: 'request' | 'reply', from: SimNode, to: SimNode): boolean;
  messages: number;
  bytes: number;
  savedBytes: number;
  /** Of the calls that have returned. */
  latenciesMs: number[];
}

/** Adds the costs of a world to the stretches that are running. */
export class Meters {
  /** The rule that an exceeded budget breaks, in a lecturer's lab. */
  rule: Rule | undefined;
  /** Tells whether a lab's model keeps a clerk waiting, which is no latency of the solution. */
  isBlocked: (clerk: SimNode) => boolean = () => false;
  hasBegun = false;
  readonly #world: World;
  readonly #running = new Set<Stretch>();
  #readAt: { event: number; nowMs: number } | undefined;

  constructor(world: World) {
    this.#world = world;
  }

  start(stretch: Stretch): void {
    if (!this.hasBegun) this.#watchCosts();
    this.hasBegun = true;
    this.#running.add(stretch);
  }

  stop(stretch: Stretch): void {
    this.#running.delete(stretch);
  }

  onRead(): void {
    const { event, nowMs } = this.#world;
    this.#readAt = { event, nowMs };
  }

  onBudgetMet(): void {
    this.#readAt = undefined;
  }

  /** Tells whether the test has read a meter since it last waited. An assertion that fails now is about a budget. */
  get isJustRead(): boolean {
    const { event, nowMs } = this.#world;
    return this.#readAt?.event === event && this.#readAt.nowMs === nowMs;
  }

  #watchCosts(): void {
    const [world, running] = [this.#world, this.#running];
    const onMessage = (body: string, ...message: Parameters<Stretch['chooses']>): void => {
      for (const stretch of running) {
        if (!stretch.chooses(...message)) continue;
        stretch.messages++;
        stretch.bytes += Buffer.byteLength(body);
      }
    };
    world.observers.add({
      onSend: ({ from, to, args }) => onMessage(args, 'request', from, to),
      onReply({ from, to, isDuplicate }, value) {
        // The network has made the copy, and nobody gets its reply.
        if (!isDuplicate) onMessage(value, 'reply', to, from);
      },
      onPersist({ disk }, _, snapshot) {
        for (const stretch of running)
          stretch.savedBytes += disk.stateSizeBytes + (snapshot === undefined ? 0 : disk.snapshotSizeBytes);
      },
      onReturn({ spec }, _method, _args, _value, _callId, sinceMs) {
        if (spec.isClient) for (const { latenciesMs } of running) latenciesMs.push(world.nowMs - sinceMs);
      },
    });
  }
}
