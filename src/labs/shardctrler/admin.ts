import { known } from '../../base/assert.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Config } from '../../sdk/shardctrler.ts';
import { beyondCourse } from '../../testkit/lab-test/checks.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';
import {
  about,
  expectCounted,
  expectFresh,
  expectGroups,
  expectLeastMoves,
  expectNewConfig,
  expectRebalanced,
  expectSame,
  expectSpread,
  type Groups,
} from './config-rules.ts';
import { exactlyOnce, exactPlacement, immutableHistory, membership, queryBeyond } from './contract.ts';
import type { CtrlerClerk } from './ctrler-clerk.ts';

/**
 * The only client that changes configurations. So it knows what the next configuration must look like, and looks after
 * every change (Go: `check`).
 */
export class Admin {
  readonly clerk: CtrlerClerk;
  /** Every configuration since {@link start} or {@link takeOver}, in order. */
  readonly history: Config[] = [];
  readonly #countsMoves: boolean;

  /** @param countsMoves true if needless moves fail. The course's tester overlooks them, so only tests of that property mind. */
  constructor(clerk: CtrlerClerk, countsMoves = false) {
    this.clerk = clerk;
    this.#countsMoves = countsMoves;
  }

  get latest(): Config {
    return known(this.history.at(-1), 'configuration yet');
  }

  /** Reads configuration 0: no groups, every shard at gid 0. */
  async start(): Promise<void> {
    const config = await this.clerk.query(-1);
    if (config.num !== 0) {
      throw new PropertyViolated(membership, {
        kind: 'wrong-config',
        ...about(config),
        asked: -1,
        demands: [{ num: 0 }],
      });
    }
    expectGroups(config, {}, this.clerk.world);
    this.history.push(config);
  }

  /**
   * Begins where others have worked before.
   *
   * @param changes the number of their last joins and leaves whose configurations it checks.
   */
  async takeOver(groups: Groups, changes = 0): Promise<void> {
    const latest = await this.clerk.query(-1);
    expectGroups(latest, groups, this.clerk.world);
    expectSpread(latest);
    const first = Math.max(0, latest.num - changes);
    this.history.push(changes === 0 ? latest : await this.clerk.query(first));
    for (let num = first + 1; num <= latest.num; num++) this.#add(await this.clerk.query(num));
  }

  async join(groups: Groups): Promise<Config> {
    await this.clerk.join(groups);
    return this.#rebalanced({ ...this.latest.groups, ...groups });
  }

  async leave(...gids: number[]): Promise<Config> {
    await this.clerk.leave(gids);
    const staying = Object.entries(this.latest.groups).filter(([gid]) => !gids.includes(Number(gid)));
    return this.#rebalanced(Object.fromEntries(staying));
  }

  /** Moves a shard to a group that does not have it. */
  async move(shard: number, gid: number): Promise<Config> {
    const before = this.latest;
    await this.clerk.move(shard, gid);
    const after = await this.clerk.query(-1);
    expectNewConfig(before, after);
    const expected = { num: before.num + 1, shards: before.shards.with(shard, gid), groups: before.groups };
    expectSame(exactPlacement, after, expected, { asked: -1, after: { op: 'move', shard, gid } });
    this.history.push(after);
    return after;
  }

  /** Takes over the changes of others: only joins and leaves, each in a configuration of its own. */
  async review(changes: number, groups: Groups): Promise<void> {
    const first = this.latest.num;
    const latest = await this.clerk.query(-1);
    expectCounted(this.latest, latest, changes);
    for (let num = first + 1; num <= latest.num; num++) this.#add(await this.clerk.query(num));
    expectSame(immutableHistory, latest, this.latest, { asked: -1 });
    expectGroups(this.latest, groups, this.clerk.world);
  }

  /** Reads every configuration again, by its number. */
  async reread(property: typeof immutableHistory, down?: SimNode): Promise<void> {
    for (const config of this.history)
      expectSame(property, await this.clerk.query(config.num), config, { asked: config.num, down });
  }

  /** No request that arrives again has changed anything. */
  async expectUnchanged(): Promise<void> {
    const latest = await this.clerk.query(-1);
    expectFresh(this.latest, latest);
    expectSame(exactlyOnce, latest, this.latest, { asked: -1 });
  }

  /** Asks for a configuration that there is not yet: the latest one is the answer. The course's tester never asks. */
  async askBeyond(): Promise<void> {
    const { num } = this.latest;
    const beyond = await this.clerk.query(num + 1);
    expectSame(queryBeyond, beyond, this.latest, { asked: num + 1 });
  }

  async #rebalanced(groups: Groups): Promise<Config> {
    const config = await this.clerk.query(-1);
    expectGroups(config, groups, this.clerk.world);
    expectCounted(this.latest, config, 1, config.num);
    this.#add(config);
    return config;
  }

  #add(config: Config): void {
    expectRebalanced(this.latest, config, this.clerk.world);
    if (this.#countsMoves) beyondCourse(this.clerk.world, 'further check', () => expectLeastMoves(this.latest, config));
    this.history.push(config);
  }
}
