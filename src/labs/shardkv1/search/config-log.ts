import { known } from '../../../base/assert.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { ShardConfig } from '../../../sdk/shardkv1.ts';
import { evidence, type FailureDetails } from '../../../testkit/lab-test/failure.ts';
import { outlineOf } from '../../../testkit/lab-test/observations/config-values.ts';
import type { Observation } from '../../../testkit/lab-test/observations/observation.ts';
import type { ServerGroup } from '../../../testkit/servers/server-group.ts';
import type { Shardkv1Cluster } from '../cluster.ts';
import { configChanges, oneConfigPerNumber } from '../contract.ts';
import { type Controller, FIRST_GID, firstConfig, wrongConfig } from '../controller.ts';

/**
 * The configurations that controllers were asked for, and those that queries have returned. Like the course's tester, it
 * starts a group before that joins, and may shut it down when it has left.
 */
export class ConfigLog {
  /** The newest configuration that a query has returned. */
  latest: ShardConfig;
  readonly #cluster: Shardkv1Cluster;
  readonly #shutsDown: boolean;
  readonly #proposed: ShardConfig[];
  readonly #made = new Map<number, { config: ShardConfig; to: string; atMs: number }>();
  readonly #departed = new Set<number>();

  constructor(cluster: Shardkv1Cluster, shutsDown: boolean) {
    this.#cluster = cluster;
    this.#shutsDown = shutsDown;
    this.latest = firstConfig(cluster.namesOf(FIRST_GID));
    this.#proposed = [this.latest];
  }

  /** The groups that have been started, and not shut down. */
  get groups(): ServerGroup[] {
    return [...this.#cluster.groups].flatMap(([gid, group]) => (this.#departed.has(gid) ? [] : [group]));
  }

  hasShutDown(server: SimNode): boolean {
    return [...this.#departed].some((gid) => this.#cluster.group(gid).servers.includes(server));
  }

  /** @throws PropertyViolated for a configuration that is stale, was never proposed, or differs from one with its number. */
  async query(controller: Controller): Promise<ShardConfig> {
    const before = this.latest;
    const wasQueried = this.#made.has(before.num);
    const answer = await controller.query();
    const told = { to: controller.node.spec.name, atMs: this.#cluster.world.nowMs };
    const made = this.#made.get(answer.num);
    const possible = made === undefined ? this.#proposed.filter(({ num }) => num === answer.num) : [made.config];
    const config = possible.find((each) => describe(each) === describe(answer));
    if (config === undefined || config.num < before.num) {
      const seen = outlineOf(answer);
      const observation = (): Observation => {
        if (answer.num < before.num && wasQueried) return { kind: 'stale-config', config: seen, leastNum: before.num };
        if (made === undefined) {
          return {
            kind: 'wrong-config',
            config: seen,
            demands: (possible.length === 0 ? [before] : possible).map(outlineOf),
          };
        }
        return {
          kind: 'two-configs',
          first: { ...made, config: outlineOf(made.config) },
          second: { ...told, config: seen },
        };
      };
      return this.#cluster.fail(oneConfigPerNumber, {
        ...observation(),
        evidence: this.#evidenceOf(controller, answer),
      });
    }
    if (made === undefined) this.#made.set(config.num, { config, ...told });
    if (config.num > this.latest.num) this.latest = config;
    return config;
  }

  propose(config: ShardConfig): void {
    const cluster = this.#cluster;
    this.#proposed.push(config);
    if (config.num <= this.latest.num) return;
    for (const gid of gidsOf(config)) {
      if (!cluster.groups.has(gid)) cluster.start(gid);
      else if (this.#departed.delete(gid)) cluster.group(gid).restartAll();
    }
  }

  /** @throws PropertyViolated unless a change that had no rival has been made. */
  expectMade(controller: Controller, proposed: ShardConfig, current: ShardConfig): void {
    if (describe(current) === describe(proposed)) return;
    this.#cluster.fail(configChanges, {
      ...wrongConfig(current, outlineOf(proposed), 'changeConfigTo'),
      evidence: this.#evidenceOf(controller, current),
    });
  }

  /** Without this, the failure would be explained by the operation that some clerk has finished last. */
  #evidenceOf({ node }: Controller, answer: ShardConfig): NonNullable<FailureDetails['evidence']> {
    return [
      evidence(
        'consequence',
        { node, event: this.#cluster.world.event },
        { kind: 'gets-config', config: describe(answer) },
      ),
    ];
  }

  /** A change has returned. If it was made, the groups that it has removed are needed no more. */
  onReturn(proposed: ShardConfig, current: ShardConfig): void {
    if (!this.#shutsDown || current !== proposed) return;
    const needed = this.#proposed.filter((config) => config === current || config.num > current.num).flatMap(gidsOf);
    for (const gid of gidsOf(known(this.#made.get(current.num - 1), 'configuration before a change').config)) {
      if (needed.includes(gid) || this.#departed.has(gid)) continue;
      this.#departed.add(gid);
      this.#cluster.group(gid).crashAll();
    }
  }
}

export function gidsOf({ groups }: ShardConfig): number[] {
  return Object.keys(groups).map(Number);
}

function describe(config: ShardConfig): string {
  return `number ${config.num} with the groups ${gidsOf(config).join(', ')} and the shards at ${config.shards.join(' ')}`;
}
