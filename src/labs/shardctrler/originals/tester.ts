import type { Rule } from '../../../base/contract.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Config } from '../../../sdk/shardctrler.ts';
import { goingOn } from '../../../testkit/lab-test/checks.ts';
import type { CtrlerCluster } from '../cluster.ts';
import { expectBalanced, expectGroups, expectSame, type Groups } from '../config-rules.ts';
import type { CtrlerClerk } from '../ctrler-clerk.ts';

/** A section of one of the course's tests. It begins where the section before it has ended. */
type Section = (tester: Tester) => Promise<void>;

/**
 * Plays one of the course's tests up to a section. Only that section is judged: the earlier ones are tests of their own,
 * and here they only lead to its state.
 */
export class Tester {
  readonly cluster: CtrlerCluster;
  readonly clerk: CtrlerClerk;
  /** The groups that have joined and not left. */
  readonly groups: Groups = {};
  /** Configurations that a later section asks for again. */
  readonly kept: Config[] = [];
  isJudged = false;
  /** The number of joins and leaves. */
  changes = 0;

  constructor(cluster: CtrlerCluster, clerk: CtrlerClerk) {
    this.cluster = cluster;
    this.clerk = clerk;
  }

  async play<Name extends string>(test: Record<Name, Section>, last: NoInfer<Name>): Promise<void> {
    for (const [name, section] of Object.entries<Section>(test)) {
      this.isJudged = name === last;
      await section(this);
      if (this.isJudged) return;
    }
  }

  join(groups: Groups, clerk = this.clerk): Promise<void> {
    this.changes++;
    Object.assign(this.groups, groups);
    return clerk.join(groups);
  }

  leave(gids: readonly number[], clerk = this.clerk): Promise<void> {
    this.changes++;
    for (const gid of gids) delete this.groups[gid];
    return clerk.leave(gids);
  }

  /** Unlike an administrator, the course's tester compares the shards also where there is no group. */
  query(num = -1): Promise<Config> {
    return this.clerk.queryAsIs(num);
  }

  /** Expects the right gids in the latest configuration, and balanced shards (Go: `check`). */
  async check(): Promise<void> {
    const config = await this.clerk.query(-1);
    if (!this.isJudged) return;
    const withAnyServers = Object.entries(this.groups).map(([gid, names]) => [
      gid,
      config.groups[Number(gid)] ?? names,
    ]);
    const { world } = this.cluster;
    expectGroups(config, Object.fromEntries(withAnyServers), world);
    goingOn(world, () => expectBalanced(config));
  }

  /** Expects the right servers in each group of the latest configuration. */
  async checkServers(): Promise<void> {
    const config = await this.query();
    if (this.isJudged) expectGroups(config, this.groups);
  }

  /** Expects that a query returns this configuration (Go: `check_same_config`). */
  async checkSame(property: Rule, num: number, expected: Config, down: SimNode): Promise<void> {
    const config = await this.query(num);
    if (this.isJudged) expectSame(property, config, expected, { asked: num, down });
  }

  /** Lets ten new clerks work at the same time. */
  async concurrently(work: (clerk: CtrlerClerk, i: number) => Promise<void>): Promise<void> {
    await Promise.all(Array.from({ length: 10 }, (_, i) => work(this.cluster.clerk(), i)));
  }
}
