import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import type { PreparedTest } from '../../testkit/lab-test/lab-test.ts';
import {
  type DeclaredFaults,
  type DeclaredLab,
  raisedAt,
  type UserScenario,
} from '../../testkit/lab-test/user-scenario.ts';
import { endsWithin } from '../../testkit/lab-test/within.ts';
import { Mistake } from '../mistake.ts';
import { SCENARIO_MS } from '../play/context.ts';
import { Driver } from '../play/driver.ts';
import type { OpenRealm } from '../protocol.ts';
import { randomVerbs } from '../verbs/simulation-verbs.ts';
import { OwnCluster } from './cluster.ts';
import { mostDown } from './definition.ts';
import { refusalsOf } from './refusals.ts';
import { setupAround } from './setup.ts';
import { Workload } from './workload.ts';

/** One of the tests that `labs` adds to a lecturer's lab. */
export interface AddedTest {
  scenario: UserScenario;
  lab: DeclaredLab;
  part: string;
  faults: DeclaredFaults;
  openRealm: OpenRealm;
}

/** The workload of one run of an added test, with what that run needs in place of a test's function. */
export class AddedRun extends Workload {
  readonly faults: DeclaredFaults;
  readonly observed: Pick<PreparedTest, 'judge' | 'stats' | 'leaveScenario'>;
  readonly #driver: Driver;
  readonly #test: AddedTest;
  #verbs: object | undefined;

  /** @param counts other numbers of nodes than the lab's. */
  constructor(world: World, test: AddedTest, counts: Readonly<Record<string, number>> = {}) {
    const driver = new Driver(world, test.scenario);
    const cluster = new OwnCluster(driver, test.lab, { counts });
    super(cluster, driver.strict('random', randomVerbs(world)));
    this.faults = test.faults;
    this.#driver = driver;
    this.#test = test;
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

  /** The nodes that may crash and restart. */
  get mortal(): SimNode[] {
    return this.cluster.inService.filter(({ kind }) => this.faults.crash?.includes(kind));
  }

  /** Tells whether the lab lets a further node of this kind stop for good. */
  mayStayDown({ kind }: SimNode): boolean {
    const { kinds, stopped } = this.cluster;
    const all = kinds.get(kind) ?? [];
    return all.filter((node) => stopped.has(node)).length < mostDown(this.faults.stayDown?.[kind] ?? 0, all.length);
  }

  /** Loads the lab, and lets its nodes get ready. */
  async begin(): Promise<void> {
    this.#driver.load(this.#test.openRealm);
    if (this.faults.recoveryMs !== undefined) await this.cluster.sleep(this.faults.recoveryMs);
  }

  /** Plays the part's own `work`, if it has one. */
  async playWork(): Promise<void> {
    const { cluster } = this;
    if (this.faults.work === undefined) return;
    // A shorter limit is meant for the lab's own tests, and leaves no time for our faults.
    const limitMs = Math.max(SCENARIO_MS, cluster.lab.limits?.testMs ?? 0);
    this.isLabWorking = true;
    const work = cluster.code.work(this.#test.part, this.#clusterVerbs, () => cluster.lastSeen());
    const hasEnded = await endsWithin(cluster.world, limitMs, work);
    this.isLabWorking = false;
    if (hasEnded) return;
    this.#driver.abort(new Mistake(`work() has not ended after ${limitMs / 1000} s`, 'look for a loop without an end'));
  }

  restartCrashed(): void {
    this.cluster.restart(...this.mortal.filter(({ isAlive }) => !isAlive));
  }

  /** Makes the final checks. */
  async end(): Promise<void> {
    const { cluster } = this;
    await this.checkFinally(() => this.#clusterVerbs);
    await this.conclude({
      end() {},
      restart: (servers) => cluster.restart(...servers.filter((server) => !cluster.stopped.has(server))),
      mortal: () => this.mortal,
    });
    if (cluster.world.variation.surveys) cluster.survey.refusals = refusalsOf(cluster, this.#driver.script);
  }

  get #clusterVerbs(): object {
    return (this.#verbs ??= this.#driver.strict('the cluster', setupAround(this.#driver, this).verbs));
  }
}
