import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Random } from '../../sdk/lab.ts';
import type { OwnCluster, Waiting } from './cluster.ts';
import { inputOf, type Sequence } from './lab-code.ts';
import { divergedReads } from './model/diverged-reads.ts';
import type { Input } from './model/step.ts';
import { ruleOf } from './record.ts';
import { rulesWith } from './specified-rules.ts';

/** The number of drawn operations that take the place of a model's `reads`. */
const LAST_OPERATIONS = 6;
/** A slow link or a reordered reply holds up a message for so long after the end of its fault. */
export const UNDER_WAY_MS = 2_200;

/** Clerks make the operations that the lab's model draws, and in the end its reads. */
export class Workload {
  readonly cluster: OwnCluster;
  readonly #random: Random;
  /** What each busy clerk is doing. */
  readonly #running = new Map<SimNode, Promise<unknown>>();
  #pausing = 0;
  #drawn = 0;

  constructor(cluster: OwnCluster, random: Random) {
    this.cluster = cluster;
    this.#random = random;
  }

  /** Makes so many draws. A clerk that the model still keeps waiting makes none. */
  operate(clerk: SimNode, count: number = 1): Promise<unknown> {
    return this.#running.has(clerk) ? Promise.resolve() : this.occupy(clerk, this.#operate(clerk, count));
  }

  /** Counts a clerk as busy until this has ended. */
  occupy<Result>(clerk: SimNode, work: Promise<Result>): Promise<Result> {
    const release = () => this.#running.delete(clerk);
    this.#running.set(clerk, work);
    work.then(release, release);
    return work;
  }

  /**
   * Waits for the work of clerks, or until nothing more can happen: a `take` may wait for ever at an empty queue.
   *
   * @param isOver false if the test may still let such a call go on.
   * @throws PropertyViolated if a call takes too long.
   */
  soon(work: Promise<unknown>, waiting: Waiting = {}, isOver = (): boolean => true): Promise<unknown> {
    let giveUp: (value?: unknown) => void;
    const blocked = new Promise((resolve) => {
      giveUp = resolve;
    });
    const onBlocked = (): void => void (this.#pausing === 0 && isOver() && giveUp());
    return this.cluster.soon(Promise.race([work, blocked]), { ...waiting, onBlocked });
  }

  /** Waits for all busy clerks. */
  rest(): Promise<unknown> {
    return this.soon(Promise.all(this.#running.values()));
  }

  /** @throws PropertyViolated unless a new clerk gets results that fit the model. */
  async readBack(): Promise<void> {
    const { cluster } = this;
    const { model } = cluster.lab;
    if (model === undefined) return;
    const clerk = cluster.clerk();
    if (model.reads) for (const read of model.reads) await this.#read(clerk, inputOf(read));
    else await this.soon(this.operate(clerk, LAST_OPERATIONS));
    cluster.expectSpecified();
  }

  /**
   * Makes the checks that need all faults to have ended.
   *
   * @param verbs makes the cluster that a rule's `finalCheck` gets.
   */
  async checkFinally(verbs: () => object): Promise<void> {
    const { cluster } = this;
    const { lab, code } = cluster;
    const convergesInMs = lab.model?.convergesInMs;
    const ids = rulesWith('finalCheck', lab);
    if (convergesInMs === undefined && ids.length === 0) return;
    await cluster.sleep(UNDER_WAY_MS + (convergesInMs ?? 0));
    if (convergesInMs !== undefined) await this.#expectConvergence();
    for (const id of ids) await code.checkFinally(id, verbs(), ruleOf(lab, id), () => cluster.lastSeen());
    cluster.expectSpecified();
  }

  /** A clerk may keep to the server with its own number, so there are at least as many clerks as servers of a kind. */
  async #expectConvergence(): Promise<void> {
    const { cluster } = this;
    const { lab, clerks, kinds } = cluster;
    const earlier = cluster.calls;
    while (clerks.length < Math.max(2, ...[...kinds.values()].map(({ length }) => length))) cluster.clerk();
    for (const read of lab.model?.reads ?? []) {
      const inputs = clerks.map(() => inputOf(read));
      await Promise.all(clerks.map((clerk, at) => this.#read(clerk, inputs[at]!)));
      cluster.expectSpecified();
      const reads = cluster.calls.filter(({ input }) => inputs.includes(input));
      const diverged = divergedReads(reads, earlier);
      if (diverged) cluster.fail(ruleOf(lab, 'convergence'), diverged);
    }
  }

  async #read(clerk: SimNode, read: Input): Promise<void> {
    if (!this.#running.has(clerk))
      await this.soon(this.occupy(clerk, this.cluster.call(clerk, read)), { nodes: [clerk] });
  }

  async #operate(clerk: SimNode, count: number): Promise<void> {
    const { cluster } = this;
    for (let left = count; left > 0; left--) {
      const drawn = cluster.code.draw(this.#random, `v${++this.#drawn};`);
      await (typeof drawn === 'function' ? this.#follow(clerk, drawn) : cluster.call(clerk, drawn));
    }
  }

  /** A sequence always runs to its end, so that no clerk keeps a lock. */
  async #follow(clerk: SimNode, next: Sequence): Promise<void> {
    const { cluster } = this;
    for (let step = next(); step !== undefined;) {
      if (typeof step === 'number') {
        this.#pausing++;
        await cluster.sleep(step);
        this.#pausing--;
        step = next();
      } else {
        const result = await cluster.call(clerk, step);
        step = result === undefined ? undefined : next({ node: clerk.spec.name, ...step, result }, cluster.lastSeen());
      }
    }
  }
}
