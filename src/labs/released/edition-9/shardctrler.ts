import { exactlyOnce, freshQueries } from '../../../contract/shardctrler.ts';
import { background, PropertyViolated, requireMinimum, TestList } from '../../../testkit/verbs.ts';
import type { CtrlerCluster } from '../../shardctrler/cluster.ts';
import { ConfigHistory } from '../../shardctrler/config-history.ts';
import { configText, type Groups } from '../../shardctrler/config-rules.ts';
import type { CtrlerClerk } from '../../shardctrler/ctrler-clerk.ts';
import { SHARDCTRLER } from '../../shardctrler/lab.ts';
import { Swarm } from '../swarm.ts';

/** The tests that changed in edition 10, as they were before. */
export const tests = new TestList();

interface Load {
  clerks: number;
  /** Each round is a join and a leave. */
  rounds: number;
  /** The pause between two changes of a clerk. */
  pauseMs?: number;
  onClerk?(clerk: CtrlerClerk, i: number): void;
}

/**
 * Several clerks join and leave groups at the same time, each with gids of its own; in the end each leaves one group
 * behind. A request that took effect twice would bring back a group that has left, or make one more configuration.
 *
 * @returns how many changes were made, and the groups that stay.
 */
async function changeConcurrently(
  cluster: CtrlerCluster,
  { clerks, rounds, pauseMs = 0, onClerk }: Load,
): Promise<{ changes: number; staying: Groups }> {
  const staying: Groups = {};
  await Promise.all(
    Array.from({ length: clerks }, async (_, i) => {
      const clerk = cluster.newClerk();
      onClerk?.(clerk, i);
      const [first, second] = [100 + i, 200 + i];
      for (let round = 1; round <= rounds; round++) {
        // Two gids take turns. A leave that arrives again finds its group joined again.
        const [joining, leaving] = round % 2 === 1 ? [first, second] : [second, first];
        staying[joining] = [`${joining} in round ${round}`];
        delete staying[leaving];
        await clerk.join({ [joining]: [`${joining} in round ${round}`] });
        await cluster.elapse(pauseMs);
        if (round > 1) await clerk.leave([leaving]);
        await cluster.elapse(pauseMs);
      }
    }),
  );
  return { changes: clerks * (2 * rounds - 1), staying };
}

const CLERKS = 3;
const SWARM_CHANGES = 15;
const STEPS = 6;
const PEACE_MS = 1_000;

tests.add(SHARDCTRLER, {
  name: 'shardctrler/swarm',
  title: 'a random mix of faults, while clerks change and query configurations',
  holdRuns: 1,
  property: exactlyOnce,
  isExtra: true,
  faults: ['five kinds of random faults, two at a time'],
  minimum: { configs: CLERKS * (2 * SWARM_CHANGES - 1) },
  async run({ cluster, admin }) {
    const ROUNDS = 3;
    const randomFaults = new Swarm(cluster);
    const reader = new Reader(cluster);
    const changes = background(changeConcurrently(cluster, { clerks: CLERKS, rounds: SWARM_CHANGES, pauseMs: 100 }));
    const reads = background(reader.run());
    for (let round = 0; round < ROUNDS; round++) {
      await randomFaults.run(STEPS);
      await cluster.elapse(PEACE_MS);
    }
    const outcome = await changes;
    reader.stop();
    await reads;
    await admin.review(outcome.changes, outcome.staying);
    for (const config of admin.history) reader.history.observe(config, 'the administrator');
    requireMinimum([
      ...randomFaults.minimums(ROUNDS * STEPS),
      { what: 'queries meanwhile', least: 20, count: reader.queries },
    ]);
  },
});

/** Asks for the latest configuration and for earlier ones until it is told to stop. */
class Reader {
  readonly history: ConfigHistory;
  queries = 0;
  readonly #cluster: CtrlerCluster;
  #isStopped = false;

  constructor(cluster: CtrlerCluster) {
    this.#cluster = cluster;
    this.history = new ConfigHistory(() => cluster.world.nowMs);
  }

  stop(): void {
    this.#isStopped = true;
  }

  async run(): Promise<void> {
    const clerk = this.#cluster.newClerk();
    const { random } = this.#cluster;
    let latest = 0;
    while (!this.#isStopped) {
      const num = random.chance(0.5) ? -1 : random.int(0, latest);
      const config = await clerk.query(num);
      this.queries++;
      this.history.observe(config, clerk.node.spec.name);
      if (num === -1 && config.num < latest) {
        throw new PropertyViolated(freshQueries, {
          message: 'the latest configuration number went backwards',
          expected: `configuration ${latest} or a later one`,
          actual: configText(config),
          evidence: clerk.wrongAnswer(config),
        });
      }
      latest = Math.max(latest, config.num);
      await this.#cluster.elapse(random.between(20, 80));
    }
  }
}
