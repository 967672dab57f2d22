import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import type { Faults, Random } from '../../sdk/lab.ts';
import type { PreparedTest } from '../../testkit/lab-test/lab-test.ts';
import { type DeclaredLab, raisedAt, type UserScenario } from '../../testkit/lab-test/user-scenario.ts';
import { Driver } from '../play/driver.ts';
import type { OpenRealm } from '../protocol.ts';
import { randomVerbs } from '../verbs/simulation-verbs.ts';
import { OwnCluster } from './cluster.ts';
import { type Input, inputOf, LabCode } from './lab-code.ts';

/** One of the tests that `labs` adds to a lecturer's lab. */
export interface AddedTest {
  scenario: UserScenario;
  lab: DeclaredLab;
  faults: Faults<Record<string, unknown>>;
  openRealm: OpenRealm;
}

/** The number of drawn operations that take the place of a model's `reads`. */
const LAST_OPERATIONS = 6;

/** One run of an added test: clerks make the operations that the lab's model draws. */
export class Workload {
  readonly cluster: OwnCluster;
  /** The nodes that may crash. */
  readonly mortal: readonly SimNode[];
  readonly observed: Pick<PreparedTest, 'judge' | 'stats' | 'leaveScenario'>;
  readonly #random: Random;
  readonly #open: () => void;
  readonly #recoveryMs: number | undefined;
  #drawn = 0;

  constructor(world: World, { scenario, lab, faults, openRealm }: AddedTest) {
    const driver = new Driver(world, scenario);
    const cluster = new OwnCluster(world, lab, new LabCode(driver));
    this.cluster = cluster;
    this.mortal = (faults.crash ?? []).flatMap((kind) => cluster.kinds.get(kind) ?? []);
    this.#random = driver.strict('random', randomVerbs(world));
    this.#open = () => driver.load(openRealm);
    this.#recoveryMs = faults.recoveryMs;
    this.observed = {
      judge: () => cluster.expectLinearizable(),
      stats: () => cluster.statsWith(cluster.servers.length, cluster.history.completed),
      async leaveScenario(failure) {
        const placed = await driver.leave(failure);
        // An added test has no lines, so only a failure that the lab's code has raised has one.
        return { failure: placed && raisedAt(placed) ? placed : failure, findings: [] };
      },
    };
  }

  /** Loads the lab, and lets its nodes get ready. */
  begin(): Promise<void> {
    this.#open();
    return this.recover();
  }

  /** Gives a design that survives only one crash at a time what it needs before the next one. */
  async recover(): Promise<void> {
    if (this.#recoveryMs !== undefined) await this.cluster.sleep(this.#recoveryMs);
  }

  async operate(clerk: SimNode, count: number = 1): Promise<void> {
    for (let left = count; left > 0; left--) await this.cluster.call(clerk, this.#draw());
  }

  restartCrashed(): void {
    this.cluster.restart(...this.mortal.filter(({ isAlive }) => !isAlive));
  }

  /** @throws PropertyViolated unless a new clerk gets results that fit the model. */
  async readBack(): Promise<void> {
    const { cluster } = this;
    const clerk = cluster.clerk();
    const reads = cluster.lab.model?.reads?.map(inputOf) ?? Array.from({ length: LAST_OPERATIONS }, () => this.#draw());
    for (const read of reads) await cluster.soon(cluster.call(clerk, read));
    cluster.expectLinearizable();
  }

  #draw(): Input {
    return this.cluster.code.draw(this.#random, `v${++this.#drawn};`);
  }
}
