import { known } from '../../base/assert.ts';
import type { RandomStream } from '../../base/random.ts';
import { type DisturbedNodes, RANDOM_FAULT_MS_MIN, type RandomFault } from '../../harness/faults/fault.ts';
import type { FaultInjector } from '../../harness/faults/injector.ts';
import { type AnyFault, FAULT_KINDS } from '../../harness/faults/registry.ts';
import { drawsHolds } from '../../harness/holds.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import type { Minimum } from '../../testkit/lab-test/require-minimum.ts';
import { idsOf } from '../../testkit/servers/cluster.ts';
import { LeaderChanges } from '../../testkit/servers/leader-changes.ts';
import { ServerGroup } from '../../testkit/servers/server-group.ts';

/** The servers to disturb: a group of them, or whatever looks like one. */
export interface SwarmTarget {
  readonly world: World;
  readonly faults: FaultInjector;
  readonly servers: readonly SimNode[];
  /** The current leader; absent when there is none, or when it is unknown. */
  readonly leader?: SimNode | undefined;
}

type Draw = (nodes: DisturbedNodes) => RandomFault<AnyFault>;

/** Kinds of random faults in one run: few enough to meet again and again, in ever new order. */
const KINDS = 5;
/** Number of random faults at the same time. */
const AT_ONCE = 2;
/** From the beginning of one to that of the next. */
const PAUSE_MS = [RANDOM_FAULT_MS_MIN, 700] as const;
/** Share of the random faults that hit the leader instead of any server. */
const LEADER_SHARE = 0.9;

/**
 * Disturbs servers with faults of every kind there is, in ways that the seed chooses: a run has some kinds of
 * random faults only, because all of them together keep each other from doing harm.
 *
 * @see Groce et al. 2012, Swarm Testing
 */
export class Swarm {
  readonly #target: SwarmTarget;
  readonly #random: RandomStream;
  readonly #kinds: readonly (readonly [name: string, draw: Draw])[];
  readonly #ends: (readonly AnyFault[])[] = [];
  /** In a run with holds of goroutines, these take the place of all other random faults of a Raft group. */
  readonly #leaderChanges: LeaderChanges | undefined;
  #begun = 0;

  /** @param options.crashes false for servers that do not persist their state. */
  constructor(target: SwarmTarget, { crashes = true } = {}) {
    this.#target = target;
    this.#random = target.world.stream(`swarm of ${idsOf(target.servers)}`);
    const possible = FAULT_KINDS.filter((kind) => crashes || !kind.crashes);
    const randomFaults = possible.flatMap((kind) => Object.entries(kind.randomFaults));
    this.#kinds = this.#random.shuffled(randomFaults).slice(0, KINDS);
    const hasHolds = drawsHolds(target.world.variation) && target instanceof ServerGroup;
    this.#leaderChanges = hasHolds ? new LeaderChanges(target, this.#random, crashes) : undefined;
  }

  /** Begins so many random faults, one after the other. At the end nothing is disturbed any more. */
  async run(steps: number, beforeEach?: () => void): Promise<void> {
    if (this.#leaderChanges !== undefined) return this.#leaderChanges.run(steps, beforeEach ?? (() => {}));
    for (let step = 0; step < steps; step++) {
      beforeEach?.();
      if (this.#ends.length === AT_ONCE) this.#endOldest();
      this.#begin();
      await this.#target.world.sleep(this.#random.between(...PAUSE_MS));
    }
    while (this.#ends.length > 0) this.#endOldest();
  }

  /** The least number of random faults for a verdict. */
  minimums(least: number): Minimum[] {
    return [{ what: `disturbances (${this.#kinds.map(([name]) => name).join(', ')})`, least, count: this.#begun }];
  }

  #begin(): void {
    const random = this.#random;
    const { leader, servers } = this.#target;
    const [, draw] = known(this.#kinds[this.#begun++ % this.#kinds.length], 'kind of disturbance');
    const all = idsOf(servers);
    const anyone = random.pick(all);
    const one = random.chance(LEADER_SHARE) ? (leader?.id ?? anyone) : anyone;
    const { begin, end } = draw({ random, all, one, others: all.filter((id) => id !== one) });
    this.#inject(begin);
    this.#ends.push(end);
  }

  #endOldest(): void {
    this.#inject(this.#ends.shift() ?? []);
  }

  #inject(faults: readonly AnyFault[]): void {
    for (const fault of faults) this.#target.faults.inject(fault);
  }
}
