import type { RandomStream } from '../../base/random.ts';
import type { Rpc } from '../../harness/network/rpc.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Observer } from '../../harness/observer.ts';
import type { World } from '../../harness/world.ts';

/** Something that a node has just done, at which a fault can be aimed. */
export interface Trigger {
  /** `elected`, `persisted`, or the stage and the method of an RPC: `arrived InstallSnapshot`. */
  kind: string;
  node: SimNode;
  /** The RPC that the node has sent, is about to handle, or has answered. */
  rpc?: Rpc;
}

/** Begins the kind of a change of a node's state. */
export const CHANGED = 'changed ';

export const isChange = ({ kind }: Trigger): boolean => kind.startsWith(CHANGED);
export const isSend = ({ kind }: Trigger): boolean => kind.startsWith('sent ');
export const isReturn = ({ kind }: Trigger): boolean => kind.startsWith('returned ');

/** A program can invent any number of method names. */
const KINDS_MAX = 200;
/** The first times of a kind are rare enough to end any wait. */
const NOVEL_TIMES = 3;
const NOVEL_SHARE = 0.3;
/** A request that is longer than the shortest of its method by so many characters carries data. */
const PAYLOAD_CHARS = 16;

/**
 * Lets a driver wait for the next thing of some kind that happens. The kinds of RPCs are learned from the run, whatever
 * their names. A rare kind is drawn as often as a frequent one, so faults meet a snapshot or a shard in flight.
 */
export class Triggers implements Observer {
  /** They hear of each trigger at once, in the middle of its step. */
  readonly listeners = new Set<(trigger: Trigger) => void>();
  readonly #world: World;
  readonly #random: RandomStream;
  /** Kind → the number of times, in the order of the first times. */
  readonly #counts = new Map<string, number>();
  /** A lottery: each kind has none, one or several tickets in a run. */
  readonly #tickets: string[] = [];
  readonly #terms = new Map<SimNode, number>();
  readonly #shortest = new Map<string, number>();
  #waiting: { kind: string | undefined; resolve(trigger: Trigger): void }[] = [];

  constructor(world: World) {
    this.#world = world;
    this.#random = world.stream('triggers');
    world.observers.add(this);
  }

  /** The methods of the RPCs so far. */
  get methods(): string[] {
    return [...this.#shortest.keys()];
  }

  /** The number of requests with this method so far. */
  countOf(method: string): number {
    return (this.#counts.get(`sent ${method}`) ?? 0) + (this.#counts.get(`sent ${method} with data`) ?? 0);
  }

  get hasSeenChanges(): boolean {
    return [...this.#counts.keys()].some((kind) => kind.startsWith(CHANGED));
  }

  /** A kind that has occurred in this run. */
  draw(): string | undefined {
    return this.#tickets.length === 0 ? undefined : this.#random.pick(this.#tickets);
  }

  /** Waits for the next trigger of a kind. Something new or urgent may come first. @returns undefined after `withinMs`. */
  next(kind: string | undefined, withinMs: number): Promise<Trigger | undefined> {
    return new Promise((resolve) => {
      const timeout = this.#world.scheduler.scheduleTask(withinMs, () => {
        this.#waiting = this.#waiting.filter((each) => each !== waiting);
        resolve(undefined);
      });
      const waiting = {
        kind,
        resolve(trigger: Trigger) {
          timeout.isCancelled = true;
          resolve(trigger);
        },
      };
      this.#waiting.push(waiting);
    });
  }

  /** Reports a trigger. A lab may have kinds of its own. @param isUrgent ends a wait for any kind. */
  fire(trigger: Trigger, isUrgent = false): void {
    const { kind } = trigger;
    const count = this.#counts.get(kind) ?? 0;
    if (count === 0 && this.#counts.size >= KINDS_MAX) return;
    this.#counts.set(kind, count + 1);
    if (count === 0) {
      const tickets = this.#random.pick([0, 0, 1, 1, 3]) + (kind === 'elected' ? 3 : 0);
      for (let i = 0; i < tickets; i++) this.#tickets.push(kind);
    }
    for (const listener of this.listeners) listener(trigger);
    if (this.#waiting.length === 0) return;
    const endsAll = isUrgent || (count < NOVEL_TIMES && this.#random.chance(NOVEL_SHARE));
    for (const waiting of this.#waiting) {
      if (!endsAll && waiting.kind !== kind) continue;
      this.#waiting = this.#waiting.filter((each) => each !== waiting);
      waiting.resolve(trigger);
      this.#world.wakeDriver();
    }
  }

  onRole(node: SimNode, term: number, isLeader: boolean): void {
    if (isLeader) this.fire({ kind: 'elected', node });
    else if (term > (this.#terms.get(node) ?? 0)) this.fire({ kind: 'new term', node });
    this.#terms.set(node, term);
  }

  onSend(rpc: Rpc): void {
    const shortest = this.#shortest.get(rpc.method);
    if (shortest === undefined ? this.#shortest.size < KINDS_MAX : rpc.args.length < shortest) {
      this.#shortest.set(rpc.method, rpc.args.length);
    }
    this.#fireRpc('sent', rpc, rpc.from);
  }

  onArrival(rpc: Rpc): void {
    this.#fireRpc('arrived', rpc, rpc.to);
  }

  onReply(rpc: Rpc): void {
    this.#fireRpc('answered', rpc, rpc.to);
  }

  onPersist(node: SimNode, _state: string, snapshot: string | undefined): void {
    this.fire({ kind: snapshot ? 'persisted snapshot' : 'persisted', node });
  }

  onApply(node: SimNode): void {
    this.fire({ kind: 'applied', node });
  }

  onApplySnapshot(node: SimNode): void {
    this.fire({ kind: 'installed snapshot', node });
  }

  onObserve(node: SimNode, topic: string): void {
    if (topic === 'snapshot') this.fire({ kind: 'took snapshot', node });
  }

  onReturn(node: SimNode, method: string): void {
    if (method !== 'getState') this.fire({ kind: `returned ${method}`, node });
  }

  onRequest(node: SimNode, _requestId: number, operation: string): void {
    this.fire({ kind: `file ${operation}`, node });
  }

  onBoot(node: SimNode): void {
    if (node.isRestarted) this.fire({ kind: 'restarted', node });
  }

  /** Tells whether a request carries more than the shortest one of its method: entries, unlike a heartbeat. */
  hasPayload({ method, args }: Rpc): boolean {
    return args.length > (this.#shortest.get(method) ?? 0) + PAYLOAD_CHARS;
  }

  #fireRpc(stage: string, rpc: Rpc, node: SimNode): void {
    this.fire({ kind: `${stage} ${rpc.method}${this.hasPayload(rpc) ? ' with data' : ''}`, node, rpc });
  }
}
