import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { LabTest } from '../lab-test/lab-test.ts';
import { requireMinimum } from '../lab-test/require-minimum.ts';
import { asSearch, searchOf } from '../search/as-search.ts';
import { Draws } from '../search/draws.ts';
import { expectLeaderStays } from '../search/expect-leader-stays.ts';
import { Nemesis } from '../search/nemesis.ts';
import { leaderElection, stateMachineSafety } from '../servers/properties.ts';
import type { RaftCluster } from './cluster.ts';
import { defineRaftTest } from './define-raft-test.ts';
import { expectCaughtUp, PATIENTLY } from './endings/expect-caught-up.ts';

/** The features that the servers have by the end of a part. */
interface Features {
  hasCommands: boolean;
  crashes: boolean;
  takesSnapshots: boolean;
}

/** One run of the search: rounds of faults, each followed by the checks of liveness. */
class RaftSearch {
  readonly #cluster: RaftCluster;
  readonly #features: Features;
  readonly #draws: Draws;
  readonly #nemesis: Nemesis;
  #commands = 0;

  constructor(cluster: RaftCluster, features: Features) {
    this.#cluster = cluster;
    this.#features = features;
    this.#draws = new Draws(cluster.world);
    this.#nemesis = new Nemesis(cluster, {
      groups: () => [cluster],
      crashes: features.crashes,
      skewsClocks: true,
      riggedShare: 0.35,
    });
  }

  async run(): Promise<void> {
    const cluster = this.#cluster;
    const { random } = this.#draws;
    cluster.world.network.hasLongDelays = random.chance(0.2);
    if (random.chance(0.7)) await cluster.watch.until(() => cluster.leader !== undefined, 2_000);
    await this.#nemesis.disturb({ events: random.pick([400, 1_000, 2_000]), work: this.#drawWork() });
    await this.#nemesis.heal();
    await cluster.electedLeader(4);
    if (this.#features.hasCommands) {
      await expectCaughtUp(cluster);
      await cluster.agree(PATIENTLY);
      await expectLeaderStays(cluster, () => cluster.elapse(500));
    }
    requireMinimum([{ what: 'elected leaders', least: 2, count: cluster.watch.elections }]);
  }

  #drawWork(): () => void {
    const { random } = this.#draws;
    const burst = this.#draws.quantity('operations', [1, 40]);
    const busy = this.#features.hasCommands ? random.pick([0.3, 0.7, 1]) : 0;
    return () => {
      for (const server of this.#cluster.servers) {
        if (this.#cluster.watch.leads(server) && random.chance(busy)) this.#propose(server, random.int(1, burst));
      }
    };
  }

  #propose(server: SimNode, count: number): void {
    for (let i = 0; i < count; i++) void this.#cluster.world.call(server, 'start', [`command #${++this.#commands}#`]);
  }
}

function raftSearch(part: string, runs: number, features: Features): LabTest {
  const test = defineRaftTest({
    ...searchOf(part),
    property: features.hasCommands ? stateMachineSafety : leaderElection,
    servers: (world) => new Draws(world, 'group').servers(),
    takesSnapshots: features.takesSnapshots,
    minimum: {},
    run: ({ cluster }) => new RaftSearch(cluster, features).run(),
  });
  return asSearch(test, { runs, events: 40_000 });
}

export const RAFT_SEARCHES = [
  raftSearch('raft/election', 20, { hasCommands: false, crashes: false, takesSnapshots: false }),
  raftSearch('raft/log', 20, { hasCommands: true, crashes: false, takesSnapshots: false }),
  raftSearch('raft/persistence', 20, { hasCommands: true, crashes: true, takesSnapshots: false }),
  raftSearch('raft/snapshots', 20, { hasCommands: true, crashes: true, takesSnapshots: true }),
];
