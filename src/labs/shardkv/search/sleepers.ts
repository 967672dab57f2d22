import type { RandomStream } from '../../../base/random.ts';
import type { Rpc } from '../../../harness/network/rpc.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Observer } from '../../../harness/observer.ts';
import type { Reader } from '../../../testkit/key-value/read-without-minorities.ts';
import type { ClientPool } from '../../../testkit/search/services/client-pool.ts';
import type { Cluster } from '../../../testkit/servers/cluster.ts';

export interface SleepersOptions<Clerk extends Reader> {
  pool: ClientPool<Clerk>;
  random: RandomStream;
  write(clerk: Clerk, key: string): Promise<unknown>;
  /** Tells whether a node leads a group that holds shards. */
  serves(node: SimNode): boolean;
}

const SLEEPERS_MAX = 3;

/**
 * Clerks that sleep through changes, restarts and snapshots. Some go on with a stale configuration. Others sleep in the
 * middle of a write whose reply is lost, and retry it.
 */
export class Sleepers<Clerk extends Reader> implements Observer {
  readonly #cluster: Cluster;
  readonly #options: SleepersOptions<Clerk>;
  readonly #clerks: Promise<void>[] = [];
  #alarms: (() => void)[] = [];
  /** The clerks that fall asleep when their request reaches a leader. */
  readonly #drowsy = new Set<SimNode>();

  constructor(cluster: Cluster, options: SleepersOptions<Clerk>) {
    this.#cluster = cluster;
    this.#options = options;
    cluster.world.observers.add(this);
  }

  get hasRoom(): boolean {
    return this.#alarms.length < SLEEPERS_MAX;
  }

  add(key: string, { isInDoubt }: { isInDoubt: boolean }): void {
    const { pool } = this.#options;
    const alarm = new Promise<void>((wake) => this.#alarms.push(wake));
    const done = pool.with((clerk) => this.#sleep(clerk, key, isInDoubt, alarm));
    this.#clerks.push(done);
    pool.calls.watch(done);
  }

  wake(share: number): void {
    const waking = this.#alarms.filter(() => this.#options.random.chance(share));
    this.#alarms = this.#alarms.filter((alarm) => !waking.includes(alarm));
    for (const alarm of waking) alarm();
  }

  /** Wakes all of them. Resolves when their operations have returned. */
  finish(): Promise<unknown> {
    this.wake(1);
    return Promise.all(this.#clerks);
  }

  onArrival({ from, to }: Rpc): void {
    if (!this.#drowsy.has(from) || !this.#options.serves(to)) return;
    this.#drowsy.delete(from);
    this.#cluster.intercept('drop', 'reply', from, to, { count: 1 });
    this.#cluster.pause(from);
  }

  async #sleep(clerk: Clerk, key: string, isInDoubt: boolean, alarm: Promise<void>): Promise<void> {
    const { node } = clerk;
    let isAwake = false;
    const woken = alarm.then(() => {
      isAwake = true;
      this.#drowsy.delete(node);
      if (node.deferred !== undefined) this.#cluster.resume(node);
    });
    await clerk.get(key);
    if (!isAwake && isInDoubt) {
      this.#drowsy.add(node);
      await this.#options.write(clerk, key);
    }
    await woken;
    await clerk.get(key);
  }
}
