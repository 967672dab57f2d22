import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import type { Faults } from '../../sdk/lab.ts';
import type { PreparedTest } from '../../testkit/lab-test/lab-test.ts';
import { type DeclaredLab, raisedAt, type UserScenario } from '../../testkit/lab-test/user-scenario.ts';
import { Driver } from '../play/driver.ts';
import type { OpenRealm } from '../protocol.ts';
import { randomVerbs } from '../verbs/simulation-verbs.ts';
import { OwnCluster } from './cluster.ts';
import { refusalsOf } from './refusals.ts';
import { setupAround } from './setup.ts';
import { Workload } from './workload.ts';

/** One of the tests that `labs` adds to a lecturer's lab. */
export interface AddedTest {
  scenario: UserScenario;
  lab: DeclaredLab;
  faults: Faults<Record<string, unknown>>;
  openRealm: OpenRealm;
}

/** The workload of one run of an added test, with what that run needs in place of a test's function. */
export class AddedRun extends Workload {
  /** The nodes that may crash. */
  readonly mortal: readonly SimNode[];
  readonly observed: Pick<PreparedTest, 'judge' | 'stats' | 'leaveScenario'>;
  readonly #driver: Driver;
  readonly #openRealm: OpenRealm;
  readonly #recoveryMs: number | undefined;
  #verbs: object | undefined;

  constructor(world: World, { scenario, lab, faults, openRealm }: AddedTest) {
    const driver = new Driver(world, scenario);
    const cluster = new OwnCluster(driver, lab);
    super(cluster, driver.strict('random', randomVerbs(world)));
    this.mortal = (faults.crash ?? []).flatMap((kind) => cluster.kinds.get(kind) ?? []);
    this.#driver = driver;
    this.#openRealm = openRealm;
    this.#recoveryMs = faults.recoveryMs;
    this.observed = {
      judge: () => cluster.expectSpecified(),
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
    this.#driver.load(this.#openRealm);
    return this.recover();
  }

  /** Gives a design that survives only one crash at a time what it needs before the next one. */
  async recover(): Promise<void> {
    if (this.#recoveryMs !== undefined) await this.cluster.sleep(this.#recoveryMs);
  }

  restartCrashed(): void {
    this.cluster.restart(...this.mortal.filter(({ isAlive }) => !isAlive));
  }

  /** Makes the final checks. */
  async end(): Promise<void> {
    const driver = this.#driver;
    await this.checkFinally(() => (this.#verbs ??= driver.strict('the cluster', setupAround(driver, this).verbs)));
    await this.conclude({ end() {}, restart: (servers) => this.cluster.restart(...servers), mortal: this.mortal });
    if (driver.world.variation.surveys) this.cluster.survey.refusals = refusalsOf(this.cluster, driver.script);
  }
}
