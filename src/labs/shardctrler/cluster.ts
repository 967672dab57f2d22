import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import type { ClerkOptions } from '../../sdk/programs/clerk.ts';
import type { ShardCtrlerOptions } from '../../sdk/programs/kvserver.ts';
import { observingBeyondCourse } from '../../testkit/lab-test/checks.ts';
import type { PreparedTest } from '../../testkit/lab-test/lab-test.ts';
import { AnswerLog } from '../../testkit/servers/answer-log.ts';
import { type Cluster, idsOf } from '../../testkit/servers/cluster.ts';
import { CommitCheck } from '../../testkit/servers/commit-check.ts';
import { lagOf } from '../../testkit/servers/lag.ts';
import { ServerGroup } from '../../testkit/servers/server-group.ts';
import { CtrlerClerk } from './ctrler-clerk.ts';

/** The controller's servers and as many clerks as a test wants. */
export class CtrlerCluster extends ServerGroup {
  readonly #commits: CommitCheck;
  readonly #answers: AnswerLog;
  #clerks = 0;

  /** @param whole the cluster that the controller serves; absent where the controller is all there is. */
  constructor(world: World, servers: number, whole?: Cluster) {
    super(world, addServers(world, servers), whole && { whole });
    this.#commits = observingBeyondCourse(world, 'further check', new CommitCheck(world, [this.log]));
    this.#answers = new AnswerLog(world, [this.log]);
    for (const observer of [this.#commits, this.#answers]) world.observers.add(observer);
  }

  /** @param commits counts what clerks have done. */
  observed(commits: () => number): Pick<PreparedTest, 'lag' | 'stats'> {
    return { lag: () => lagOf(this), stats: () => this.statsWith(this.servers.length, commits()) };
  }

  /** A clerk that knows all servers, in random order. */
  clerk(name = `clerk ${this.#clerks++}`): CtrlerClerk {
    const options: ClerkOptions = { servers: idsOf(this.random.shuffle(this.servers)) };
    const node = this.world.addNode({ name, program: 'shardctrlerClerk', options, isClient: true });
    this.world.boot(node);
    return new CtrlerClerk(this.world, node, { commits: this.#commits, answers: this.#answers });
  }
}

function addServers(world: World, count: number): SimNode[] {
  const first = world.nodes.length;
  const servers = Array.from({ length: count }, (_, me) => first + me);
  return servers.map((_, me) => {
    const options: ShardCtrlerOptions = { servers, me };
    return world.addNode({ name: `controller ${me}`, program: 'shardctrler', options });
  });
}
