import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import { ownResult, submissionsReturn } from '../../testkit/contract/rsm.ts';
import { background } from '../../testkit/lab-test/background.ts';
import { evidence, type Sighting } from '../../testkit/lab-test/failure.ts';
import type { LabTest, PreparedTest } from '../../testkit/lab-test/lab-test.ts';
import { requireMinimum } from '../../testkit/lab-test/require-minimum.ts';
import { within } from '../../testkit/lab-test/within.ts';
import { defineSearch } from '../../testkit/search/define-search.ts';
import { Draws } from '../../testkit/search/draws.ts';
import { Nemesis } from '../../testkit/search/nemesis.ts';
import { Calls } from '../../testkit/search/services/calls.ts';
import { playRounds, type ReplicatedLoad, SERVICE_PREMISES } from '../../testkit/search/services/rounds.ts';
import type { Trigger } from '../../testkit/search/triggers.ts';
import { RsmCluster } from './cluster.ts';
import { RSM_ENTRY } from './entry.ts';

/** Elections fit in, and servers that give up waiting only after seconds. */
const PATIENCE_MS = 30_000;
const RETRY_MS = 20;

/** Submits requests at servers in every role. */
export class SubmitLoad implements ReplicatedLoad {
  readonly calls = new Calls();
  readonly #cluster: RsmCluster;
  readonly #draws: Draws;
  readonly #burst: number;
  readonly #shares: Record<'leader' | 'other' | 'null', number>;
  /** The calls that have not returned, oldest first. */
  readonly #waiting = new Set<Sighting & { atMs: number }>();
  #isResting = true;

  constructor(cluster: RsmCluster, draws: Draws) {
    const { random } = draws;
    this.#cluster = cluster;
    this.#draws = draws;
    this.#burst = draws.quantity('operations', [1, 16]);
    this.#shares = {
      leader: random.pick([0.3, 0.7, 1]),
      other: random.pick([0, 0.3, 1]),
      null: random.pick([0, 0, 0.3]),
    };
    cluster.world.observers.add({
      onRole: (server) => {
        if (!this.#isResting && random.chance(this.#shares.other / 2)) void this.submitAt(server, 1);
      },
    });
  }

  work(trigger: Trigger | undefined): void {
    const { random } = this.#draws;
    const { running, watch } = this.#cluster;
    this.#isResting = false;
    for (const server of running) {
      if (!watch.leads(server)) {
        if (random.chance(this.#shares.other * (server === trigger?.node ? 1 : 0.3))) void this.submitAt(server, 1);
      } else if (random.chance(this.#shares.leader)) void this.submitAt(server, random.int(1, this.#burst));
    }
  }

  ask(server: SimNode): void {
    void this.submitAt(server, 1);
  }

  rest(): void {
    this.#isResting = true;
  }

  /** A request of an earlier term may still commit until an entry of the latest term has. */
  async expectReturned(): Promise<void> {
    await this.commit();
    await this.soon(this.calls.returned());
  }

  async verify(): Promise<void> {
    await this.commit();
    this.#cluster.submissions.check();
  }

  async commit(): Promise<void> {
    const cluster = this.#cluster;
    const endMs = cluster.world.nowMs + PATIENCE_MS;
    while (cluster.world.nowMs < endMs) {
      const leader = await cluster.currentLeader();
      const { elections } = cluster.watch;
      const outcome = this.#submit(leader, 'inc');
      this.calls.add(outcome);
      const deposed = cluster.watch.until(() => cluster.watch.elections > elections, PATIENCE_MS).then(() => false);
      if (await Promise.race([outcome, deposed])) return;
      await cluster.sleep(RETRY_MS);
    }
    this.#failBlocked();
  }

  async inspect(): Promise<void> {
    const cluster = this.#cluster;
    await this.soon(this.calls.returned());
    const [least, most] = cluster.submissions.counts;
    await cluster.expectCount(least, cluster.servers, most - least);
  }

  submitAt(server: SimNode, requests: number): Promise<unknown> {
    const calls = Array.from({ length: requests }, () =>
      this.#submit(server, this.#draws.random.chance(this.#shares.null) ? 'null' : 'inc'),
    );
    for (const call of calls) this.calls.add(call);
    return background(Promise.all(calls));
  }

  async #submit(node: SimNode, request: 'inc' | 'null'): Promise<boolean | undefined> {
    const { world } = this.#cluster;
    const call = { node, event: world.event, atMs: world.nowMs };
    this.#waiting.add(call);
    const outcome = await this.#cluster.submitAt(node, request);
    this.#waiting.delete(call);
    return outcome;
  }

  async soon(calls: Promise<unknown>): Promise<void> {
    if ((await within(this.#cluster.world, PATIENCE_MS, calls)) === undefined) this.#failBlocked();
  }

  #failBlocked(): never {
    const [first] = this.#waiting;
    return this.#cluster.fail(submissionsReturn, {
      ...this.#cluster.blocked(PATIENCE_MS),
      evidence: first ? [evidence('before', first, { kind: 'awaits-request' })] : [],
    });
  }
}

function prepare(world: World, maxRaftState: number): PreparedTest {
  const draws = new Draws(world);
  const servers = draws.servers();
  const cluster = new RsmCluster(world, { servers, maxRaftState });
  const load = new SubmitLoad(cluster, draws);
  const nemesis = new Nemesis(cluster, { groups: () => [cluster], crashes: true, premises: SERVICE_PREMISES });
  return {
    async run() {
      await load.calls.during(playRounds(cluster, nemesis, { load, draws }));
      requireMinimum([{ what: 'requests', least: 6, count: cluster.submissions.counts[1] }]);
    },
    ...cluster.observed,
  };
}

export const rsmSearch = defineSearch(
  { entry: RSM_ENTRY, prepare: (world) => prepare(world, -1) },
  { part: 'rsm', property: ownResult, events: 40_000, premises: SERVICE_PREMISES, runs: { typeScript: 1, go: 3 } },
);

/** The same with snapshots, which belong to a later part. */
export const rsmSnapshotSearch: LabTest = { ...rsmSearch, prepare: (world) => prepare(world, 1_000) };
