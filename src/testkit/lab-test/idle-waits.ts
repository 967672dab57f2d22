import type { Rpc } from '../../harness/network/rpc.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Observer } from '../../harness/observer.ts';
import type { World } from '../../harness/world.ts';
import type { Evidence } from './evidence.ts';
import { OpenRequests } from './open-requests.ts';

/**
 * Finds requests that wait at a server which has had nothing to apply since its term changed. The course's page lets a service notice a
 * lost leadership when the next entry is applied, and an idle group has no such entry. Only our instructions demand more.
 */
export class IdleWaits implements Observer {
  readonly #world: World;
  readonly #requests: OpenRequests;
  /** Open requests that their sender has given up, and sent again. */
  readonly #retried = new WeakSet<Rpc>();
  /** Server → the time of its last change of role, unless it has applied something since. */
  readonly #idleSinceMs = new Map<SimNode, number>();
  /** Server's id → the highest index that it has applied. */
  readonly #applied = new Map<number, number>();

  constructor(world: World) {
    this.#world = world;
    this.#requests = new OpenRequests(world, ({ from, to }) => !groupOf(to).includes(from.id));
    world.observers.add(this);
  }

  /** Tells whether such requests account for a hang. @param evidence that of the hang's failure. */
  explain(evidence: readonly Evidence[] = []): boolean {
    const open = [...this.#requests.all.keys()];
    const idle = open.filter(({ to, deliveredAtMs }) => this.#isIdleAfter(to, deliveredAtMs));
    const awaited = idle.filter((rpc) => this.#isAwaited(rpc));
    // Anybody may have to wait for a controller, or for another group.
    if (awaited.some(({ from }) => !from.spec.isClient)) return true;
    const calls = this.#overdueCalls();
    if (calls.length === 0) return idle.some(({ to }) => evidence.some(({ node }) => node === to.id));
    // A server may handle one request at a time, so later ones wait behind the first.
    const blocked = new Set([
      ...awaited.map(({ to }) => to),
      ...calls.filter(({ node, sinceMs }) => this.#isIdleAfter(node, sinceMs)).map(({ node }) => node),
    ]);
    return calls.every(
      ({ node }) => blocked.has(node) || open.some(({ from, to }) => from === node && blocked.has(to)),
    );
  }

  onSend({ from, method, args }: Rpc): void {
    for (const rpc of this.#requests.all.keys())
      if (rpc.from === from && rpc.method === method && rpc.args === args) this.#retried.add(rpc);
  }

  onRole(node: SimNode): void {
    this.#idleSinceMs.set(node, this.#world.nowMs);
  }

  onApply(node: SimNode, index: number): void {
    this.#idleSinceMs.delete(node);
    this.onApplySnapshot(node, index);
  }

  onApplySnapshot({ id }: SimNode, index: number): void {
    this.#applied.set(id, Math.max(index, this.#appliedBy(id)));
  }

  #appliedBy(id: number): number {
    return this.#applied.get(id) ?? 0;
  }

  #isIdleAfter(server: SimNode, ms: number): boolean {
    const hasFallenBehind = groupOf(server).some((id) => this.#appliedBy(id) > this.#appliedBy(server.id));
    return ms < (this.#idleSinceMs.get(server) ?? 0) && !hasFallenBehind;
  }

  #isAwaited(rpc: Rpc): boolean {
    const { from, fromIncarnation, isDuplicate, deliveredAtMs } = rpc;
    if (isDuplicate || this.#retried.has(rpc) || !from.isAlive || from.incarnation !== fromIncarnation) return false;
    const isOfPendingCall = this.#world.pendingCalls.some(
      ({ node, sinceMs }) => node === from && sinceMs <= deliveredAtMs,
    );
    return isOfPendingCall || groupOf(from).includes(from.id);
  }

  /** The calls that have waited at least half as long as the oldest one. Those that the test holds up do not count. */
  #overdueCalls(): World['pendingCalls'] {
    const { pendingCalls, network, nowMs } = this.#world;
    const { receivers } = network.interceptor;
    const calls = pendingCalls.filter(({ node }) => node.deferred === undefined && !receivers.includes(node.id));
    const longestMs = nowMs - (calls[0]?.sinceMs ?? nowMs);
    return calls.filter(({ sinceMs }) => nowMs - sinceMs >= longestMs / 2);
  }
}

/** The ids of the servers in a server's Raft group. */
function groupOf({ spec }: SimNode): readonly number[] {
  return spec.isClient ? [] : ((spec.options as { servers?: readonly number[] }).servers ?? []);
}
