import { known } from '../../base/assert.ts';
import { key2shard, type ShardConfig } from '../../sdk/shardkv1.ts';
import { shardsAreSpread } from '../../testkit/contract/sharding.ts';
import { failGet, type VersionedClerk } from '../../testkit/key-value/versioned/versioned-clerk.ts';
import { background } from '../../testkit/lab-test/background.ts';
import { asFurtherCheck, beyondCourse } from '../../testkit/lab-test/checks.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';
import { within } from '../../testkit/lab-test/within.ts';
import { awaitAnswer } from '../../testkit/servers/await-answer.ts';
import { type KnownValues, type Shardkv1Cluster, spreadValues } from './cluster.ts';
import { changesEnd, configChanges } from './contract.ts';
import { type Controller, FIRST_GID, wrongConfig } from './controller.ts';

const BETWEEN_CHANGES_MS = 200;
const SILENCE_MS = 2_000;

/** Limits the time of a controller's call. */
export type Wait = <T>(call: Promise<T>) => Promise<T>;

/** For a controller that the test keeps from getting on. */
export const unlimited: Wait = (call) => call;

export function isMember({ shards }: ShardConfig, gid: number): boolean {
  return shards.includes(gid);
}

/** The steps of which the course's tests are made (Go: `shardkv1/test.go`). One clerk makes all their puts and gets. */
export class ShardTester {
  readonly cluster: Shardkv1Cluster;
  readonly clerk: VersionedClerk;
  values: KnownValues = new Map();
  #lastGid = FIRST_GID;

  constructor(cluster: Shardkv1Cluster) {
    this.cluster = cluster;
    this.clerk = cluster.clerk();
  }

  /** A tester whose clerk has put the keys and read them (Go: `SpreadPuts`). */
  static async withValues(cluster: Shardkv1Cluster, sizeBytes = 20): Promise<ShardTester> {
    const tester = new ShardTester(cluster);
    tester.values = spreadValues(sizeBytes);
    for (const [key, value] of tester.values) {
      await cluster.soon(asFurtherCheck(cluster.world, tester.clerk.put(key, value, 0)));
    }
    await tester.expectValues();
    return tester;
  }

  expectValues(values = this.values): Promise<void> {
    return this.cluster.expectAll(values, this.clerk);
  }

  /** @returns what counts the clerk's gets from now on. No other clerk may be at work. */
  countGets(): () => { clerk: string; afterEvent: number; count: number } {
    const { history, world } = this.cluster;
    const [before, afterEvent] = [history.completed, world.event];
    return () => ({ clerk: this.clerk.node.spec.name, afterEvent, count: history.completed - before });
  }

  readonly wait: Wait = (call) =>
    awaitAnswer(
      this.cluster.world,
      call,
      (withinMs) => new PropertyViolated(changesEnd, this.cluster.slowChange(withinMs)),
    );

  newGid(): number {
    return ++this.#lastGid;
  }

  /** Starts a group and lets it join (Go: `joinGroups`). @returns whether it has shards then. */
  async tryJoin(controller: Controller, gid: number, wait = this.wait): Promise<boolean> {
    this.cluster.start(gid);
    await wait(controller.join(gid));
    if (!isMember(await wait(controller.query()), gid)) return false;
    this.cluster.joined.add(gid);
    await this.cluster.sleep(BETWEEN_CHANGES_MS);
    return true;
  }

  /** Lets a group leave, and shuts it down (Go: `leaveGroups`). @returns false if it still has shards. */
  async tryLeave(controller: Controller, gid: number, wait = this.wait): Promise<boolean> {
    await wait(controller.leave(gid));
    if (isMember(await wait(controller.query()), gid)) return false;
    this.cluster.exit(gid);
    await this.cluster.sleep(BETWEEN_CHANGES_MS);
    return true;
  }

  async join(controller: Controller, gid: number, wait = this.wait): Promise<void> {
    if (!(await this.tryJoin(controller, gid, wait))) this.failMembership(controller, gid);
  }

  async leave(controller: Controller, gid: number, wait = this.wait): Promise<void> {
    if (!(await this.tryLeave(controller, gid, wait))) this.failMembership(controller, gid);
  }

  /** Lets new groups join one by one. The original ignores a join that has failed, and starts no further group. */
  async joinNew(controller: Controller, count: number): Promise<number[]> {
    const gids = Array.from({ length: count }, () => this.newGid());
    // Every original fails later without these groups.
    for (const gid of gids) await this.join(controller, gid);
    return gids;
  }

  /** Lets groups leave one by one. The original ignores a leave that has failed, and goes on without the others. */
  async leaveAll(controller: Controller, gids: readonly number[]): Promise<void> {
    for (const gid of gids) {
      if (await this.tryLeave(controller, gid)) continue;
      return beyondCourse(this.cluster.world, 'further check', () => this.failMembership(controller, gid));
    }
  }

  /** The controller's last query does not show that a group has joined, or has left. */
  failMembership({ latest }: Controller, gid: number): never {
    const config = known(latest, 'answer to a query');
    return this.cluster.fail(
      configChanges,
      wrongConfig(config, { member: { gid, hasShards: !isMember(config, gid) } }, 'changeConfigTo'),
    );
  }

  /** @throws PropertyViolated unless the current configuration has this number. */
  async expectNumber(controller: Controller, expected: number): Promise<void> {
    const config = await this.wait(controller.query());
    if (config.num === expected) return;
    this.cluster.fail(configChanges, wrongConfig(config, { num: expected }));
  }

  /**
   * Shuts a group down until no get has returned for 2 s (Go: `checkShutdownSharding`). A new clerk reads one key of each
   * shard, where the original has a clerk for every key.
   *
   * @throws PropertyViolated when a get returns another value, or all of them return.
   */
  async expectSharded(gid: number): Promise<void> {
    const { cluster } = this;
    const oneOfEach = new Map([...this.values].map((entry) => [key2shard(entry[0]), entry]));
    cluster.group(gid).crashAll();
    const afterEvent = cluster.world.event;
    const gets = new Map(
      [...oneOfEach.values()].map(([key, value]) => {
        const clerk = cluster.clerk();
        return [key, background(clerk.get(key).then((found) => ({ clerk, key, value, found })))];
      }),
    );
    while (gets.size > 0) {
      const get = await within(cluster.world, SILENCE_MS, Promise.race(gets.values()));
      if (get === undefined) return cluster.group(gid).restartAll();
      const { clerk, key, value, found } = get;
      gets.delete(key);
      if (found.value === value) continue;
      cluster.expectLinearizable();
      failGet(clerk, key, found, { value, version: 1 });
    }
    const answered = [...oneOfEach.values()].map(([key]) => key);
    cluster.fail(shardsAreSpread, {
      kind: 'gets-while-down',
      gid,
      afterEvent,
      gets: answered.length,
      answered,
    });
  }
}
