import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Random } from '../../sdk/lab.ts';
import { doubtfulScenario } from '../play/verdicts.ts';
import type { OwnCluster, Waiting } from './cluster.ts';
import { inputOf, type Sequence } from './lab-code.ts';
import { divergedReads } from './model/diverged-reads.ts';
import type { Input } from './model/step.ts';
import { ruleOf } from './record.ts';
import { rulesWith } from './specified-rules.ts';

/** The number of drawn operations that take the place of a model's `reads`. */
const LAST_OPERATIONS = 6;
/** Code that has owed a result gets so many further draws. With the pauses, they last as long as any call may take. */
const LAST_CHANCE = { draws: 200, pauseMs: 150 } as const;
const REREAD_MS = 500;
const FINAL_READ = 'a final read';
const COMPARISON = 'the final reads of two clerks';
/** A slow link or a reordered reply holds up a message for so long after the end of its fault. */
export const UNDER_WAY_MS = 2_200;

/** The ways to end the faults of a test that has ended. */
export interface Repairs {
  /** Ends all but the crashes. */
  end(): void;
  restart(servers: readonly SimNode[]): void;
  /** The servers that the test lets restart. */
  mortal(): readonly SimNode[];
}

/** Clerks make the operations that the lab's model draws, and in the end its reads. */
export class Workload {
  readonly cluster: OwnCluster;
  /** True while a part's own `work` runs, under the faults of an added test. */
  isLabWorking = false;
  readonly #random: Random;
  /** What each busy clerk is doing. */
  readonly #running = new Map<SimNode, Promise<unknown>>();
  readonly #drawnMethods = new Set<string>();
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

  /** Makes one of the model's reads, or else a draw. A method that is never drawn need only work after the faults, so it is left out. */
  readOne(clerk: SimNode): Promise<unknown> {
    const reads = this.cluster.lab.model?.reads?.filter(([method]) => this.#drawnMethods.has(method)) ?? [];
    if (reads.length === 0 || this.#running.has(clerk)) return this.operate(clerk);
    return this.occupy(clerk, this.#callDrawn(clerk, inputOf(this.#random.pick(reads))));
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
    let clerk = cluster.clerk();
    cluster.progress.beginCalm();
    for (const read of model.reads ?? []) {
      if (this.#running.has(clerk)) clerk = cluster.clerk();
      await this.#read(clerk, read);
    }
    if (!model.reads) await this.soon(this.operate(clerk, LAST_OPERATIONS));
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

  /** Gives the code a last chance to show what the lab's checks have not seen. @throws unless they have all seen something then. */
  async conclude(repairs: Repairs): Promise<void> {
    const { cluster } = this;
    if (cluster.progress.isOwed) {
      repairs.end();
      cluster.makeReliable();
      repairs.restart(repairs.mortal().filter(({ isAlive }) => !isAlive));
      await this.#drawOwed();
    }
    await cluster.invariants.catchUp(repairs);
    cluster.expectSpecified();
    if (cluster.world.variation.surveys) cluster.survey.fieldKinds = cluster.code.values.kinds;
    else cluster.code.values.demand();
    cluster.demands.expectObserved();
  }

  async #drawOwed(): Promise<void> {
    const { cluster } = this;
    const { progress } = cluster;
    progress.beginCalm();
    let clerk = cluster.clerk();
    for (let draws = 0; draws < LAST_CHANCE.draws && progress.isOwed && !progress.isLost; draws++) {
      if (this.#running.has(clerk)) clerk = cluster.clerk();
      await this.soon(this.operate(clerk), { nodes: [clerk] });
      await cluster.sleep(LAST_CHANCE.pauseMs);
    }
    if (!progress.isOwed && cluster.inService.every(({ isAlive }) => isAlive)) await this.readBack();
  }

  /** A clerk may keep to the server with its own number, so there are at least as many clerks as servers of a kind. */
  async #expectConvergence(): Promise<void> {
    const { cluster } = this;
    const { lab, clerks, kinds } = cluster;
    const earlier = cluster.calls;
    const readers = Math.max(2, ...[...kinds.values()].map(({ length }) => length));
    const idle = () => clerks.filter((clerk) => !this.#running.has(clerk));
    cluster.progress.beginCalm();
    cluster.demands.demand(COMPARISON, () => doubtfulScenario({ kind: 'no-result-shown', what: COMPARISON }));
    for (const read of lab.model?.reads ?? []) {
      while (idle().length < readers) cluster.clerk();
      const inputs = await Promise.all(idle().map((clerk) => this.#read(clerk, read)));
      cluster.expectSpecified();
      const reads = cluster.calls.filter(({ input, output }) => inputs.includes(input) && output !== undefined);
      if (reads.length > 1) cluster.demands.observe(COMPARISON);
      const diverged = divergedReads(reads, earlier);
      if (diverged) cluster.fail(ruleOf(lab, 'convergence'), diverged);
    }
  }

  /** Repeats a read while it gives up. @param clerk an idle one. @returns the last attempt. */
  async #read(clerk: SimNode, read: readonly [string, ...unknown[]]): Promise<Input> {
    const { cluster } = this;
    const { progress, demands, lab } = cluster;
    for (;;) {
      const input = inputOf(read);
      await this.soon(this.occupy(clerk, cluster.call(clerk, input)), { nodes: [clerk] });
      if (!progress.hasGivenUp(input) || lab.model?.mayWait?.includes(input.method)) return input;
      if (progress.hasHadItsTime(input.method)) {
        demands.demand(FINAL_READ, progress.gapOf(input.method));
        demands.expectObserved(FINAL_READ);
        return input;
      }
      await cluster.sleep(REREAD_MS);
    }
  }

  #callDrawn(clerk: SimNode, input: Input): Promise<string | undefined> {
    this.#drawnMethods.add(input.method);
    this.cluster.progress.onDraw(input);
    return this.cluster.call(clerk, input);
  }

  async #operate(clerk: SimNode, count: number): Promise<void> {
    const { cluster } = this;
    for (let left = count; left > 0; left--) {
      const drawn = cluster.code.draw(this.#random, `v${++this.#drawn};`);
      await (typeof drawn === 'function' ? this.#follow(clerk, drawn) : this.#callDrawn(clerk, drawn));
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
        const result = await this.#callDrawn(clerk, step);
        step = result === undefined ? undefined : next({ node: clerk.spec.name, ...step, result }, cluster.lastSeen());
      }
    }
  }
}
