import type { KvHistory } from '../../checker/kv-history.ts';
import type { Rpc } from '../../harness/network/rpc.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Observer } from '../../harness/observer.ts';
import { key2shard } from '../../sdk/shardkv.ts';
import { shardsAreSpread } from '../../testkit/contract/sharding.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';

/** The activity of a clerk since its last operation returned. */
interface Activity {
  /** The time of its first request; undefined: none yet. */
  firstRequestMs: number | undefined;
  /** The groups that have replied to it. */
  readonly repliers: Set<number>;
  /** Did the clerk have several operations at a time? Then a reply may have been for any of them. */
  isMixed: boolean;
}

/** A time in which one group served all operations on a shard. */
interface Stint {
  gid: number;
  /** The return of the first operation. The group owned the shard by then. */
  sinceMs: number;
}

/**
 * At most one group serves a shard at a time. If several groups served a shard, one operation after the other in real
 * time, the shard has changed hands each time, and there was a configuration for each change.
 *
 * The group that served an operation is known when only one group has replied to the clerk meanwhile, and the clerk had
 * no other operation. Operations that overlap say nothing about the order of their groups, and are left out.
 */
export class ShardOwners implements Observer {
  readonly #gidOf: ReadonlyMap<SimNode, number>;
  readonly #activities = new Map<SimNode, Activity>();
  readonly #stints = new Map<number, Stint[]>();
  readonly #clock: { readonly nowMs: number };
  readonly #history: KvHistory;
  #changes = 0;

  constructor(clock: { readonly nowMs: number }, history: KvHistory, gidOf: ReadonlyMap<SimNode, number>) {
    this.#clock = clock;
    this.#history = history;
    this.#gidOf = gidOf;
  }

  /** Somebody asks the controller for a new configuration. */
  onChange(): void {
    this.#changes++;
  }

  onSend({ from, to }: Rpc): void {
    if (this.#gidOf.has(from) || !this.#gidOf.has(to)) return;
    this.#activityOf(from).firstRequestMs ??= this.#clock.nowMs;
  }

  onReply({ from, to }: Rpc): void {
    const gid = this.#gidOf.get(to);
    if (gid !== undefined && !this.#gidOf.has(from)) this.#activityOf(from).repliers.add(gid);
  }

  onReturn(clerk: SimNode, _method: string, args: string): void {
    const activity = this.#activities.get(clerk);
    if (activity === undefined) return;
    const underway = this.#history.pending.filter(({ client }) => client === clerk.spec.name).length;
    activity.isMixed ||= underway > 1;
    if (underway > 1) return;
    this.#activities.delete(clerk);
    const [gid, ...others] = activity.repliers;
    const [key] = JSON.parse(args) as unknown[];
    if (activity.isMixed || gid === undefined || others.length > 0 || activity.firstRequestMs === undefined) return;
    this.#onServed(key2shard(String(key)), gid, activity.firstRequestMs);
  }

  #onServed(shard: number, gid: number, requestedMs: number): void {
    const stints = this.#stints.get(shard) ?? [];
    this.#stints.set(shard, stints);
    const last = stints.at(-1);
    if (last?.gid === gid || (last !== undefined && requestedMs <= last.sinceMs)) return;
    stints.push({ gid, sinceMs: this.#clock.nowMs });
    if (stints.length <= this.#changes) return;
    throw new PropertyViolated(shardsAreSpread, {
      kind: 'too-many-owners',
      shard,
      changes: this.#changes,
      owners: [...stints],
    });
  }

  #activityOf(clerk: SimNode): Activity {
    const activity = this.#activities.get(clerk) ?? { firstRequestMs: undefined, repliers: new Set(), isMixed: false };
    this.#activities.set(clerk, activity);
    return activity;
  }
}
