import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { PreparedTest } from '../../testkit/lab-test/lab-test.ts';
import type { Cluster } from '../../testkit/servers/cluster.ts';
import type { Driver } from './driver.ts';
import { Handles } from './handles.ts';
import { MessageFilters } from './message-filters.ts';
import { ScenarioFaults } from './scenario-faults.ts';
import { Waits } from './waits.ts';

/** What the verbs of one run share. */
export class Context {
  readonly driver: Driver;
  readonly cluster: Cluster;
  readonly handles: Handles;
  readonly filters: MessageFilters;
  readonly faults: ScenarioFaults;
  readonly waits: Waits;
  /** The clerks that the scenario has started. */
  readonly clerks = new Set<SimNode>();

  /** @param groups the servers of each group. A single server is a group, too. */
  constructor(driver: Driver, cluster: Cluster, groups: ScenarioFaults['groups']) {
    this.driver = driver;
    this.cluster = cluster;
    this.handles = new Handles(driver);
    this.filters = new MessageFilters(this, groups);
    this.faults = new ScenarioFaults(cluster, this.filters, groups);
    this.waits = new Waits(this);
  }
}

/** The options of a scenario, with their defaults. */
export interface Shape {
  servers: number;
  isReliable: boolean;
}

/** A lab's cluster, ready for a scenario. */
export interface Setup<Verbs> extends Pick<PreparedTest, 'judge' | 'lag' | 'stats'> {
  context: Context;
  verbs: Verbs;
  before?(): Promise<void>;
  after?(): Promise<void>;
  /** An operation that every correct solution completes without faults. */
  probe(): Promise<unknown>;
  /** The virtual time that the scenario may take, if that is less than usual. */
  limitMs?: number;
}
