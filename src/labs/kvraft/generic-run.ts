import { Burst } from '../../testkit/key-value/burst.ts';
import { type BurstSize, keepBusy } from '../../testkit/key-value/keep-busy.ts';
import { ELECTION_MS } from '../../testkit/key-value/service-group.ts';
import { expectSizes } from '../../testkit/key-value/sizes.ts';
import type { Observation } from '../../testkit/lab-test/observations/observation.ts';
import type { KvCluster } from './cluster.ts';
import { WorkloadClient } from './workload-client.ts';

export interface GenericRunOptions {
  clients: number;
  /** Do the clients share keys? Otherwise each client has a key of its own, and knows its value. */
  hasRandomKeys?: boolean;
  /** Are all servers restarted after every round? */
  restarts?: boolean;
  /** Are the servers split again and again while clients work? */
  partitions?: boolean;
  /** Is a single server restarted again and again while clients work? */
  restartsUnderLoad?: boolean;
  /** Do the clients keep their clerks through all rounds, and never empty their keys? The course's do neither. */
  keepsClerks?: boolean;
  burst?: BurstSize;
}

export const ROUNDS = 3;
const ROUND_MS = 5_000;
/** Clients work undisturbed for this long before the first partition. */
const PEACE_MS = 1_000;
/** Clients fall out of step within this time. */
const LAST_BURST_MS = [10, 30] as const;

/** The scenario that most tests of the key/value lab vary (Go: `GenericTest`). */
export class GenericRun {
  readonly #cluster: KvCluster;
  readonly #options: GenericRunOptions;
  readonly #clients: readonly WorkloadClient[];
  /** A get that found another value than the key's client wrote. From then on the run only finds out what has happened. */
  #wrongGet: Observation | undefined;

  constructor(cluster: KvCluster, options: GenericRunOptions) {
    this.#cluster = cluster;
    this.#options = options;
    const { hasRandomKeys = false } = options;
    const clients = cluster.world.variation.clients ?? options.clients;
    this.#clients = Array.from({ length: clients }, (_, id) => {
      const random = cluster.world.stream(`client ${id}`);
      return new WorkloadClient(id, cluster.clerk(), { clients, hasRandomKeys }, random);
    });
  }

  async run(): Promise<void> {
    const reader = this.#cluster.clerk();
    for (let round = 0; round < ROUNDS; round++) {
      await this.#round(round);
      // A value that is missing after the restart is in no snapshot and no log.
      for (const client of this.#clients) {
        const value = await this.#cluster.soon(reader.get(client.key));
        this.#wrongGet = client.wrongValue(reader, value) ?? this.#wrongGet;
      }
      const keys = this.#clients.map(({ key }) => key);
      if (this.#wrongGet !== undefined) await this.#cluster.blame(keys, this.#wrongGet);
      expectSizes(this.#cluster);
    }
  }

  async #round(round: number): Promise<void> {
    const cluster = this.#cluster;
    const { partitions, restarts, restartsUnderLoad, keepsClerks } = this.#options;
    if (round > 0 && !keepsClerks) for (const client of this.#clients) client.clerk = cluster.clerk();
    // The course begins every round with an empty value. One round tests that, and the others keep all values unique.
    const startsEmpty = !keepsClerks && round === ROUNDS - 1;
    const burst = new Burst();
    const allDone = Promise.all(
      this.#clients.map(async (client) => {
        this.#wrongGet = (await client.work(burst, { startsEmpty })) ?? this.#wrongGet;
      }),
    );
    // An error of a client is thrown when the driver awaits all of them.
    allDone.catch(() => {});
    const isOver = () => this.#wrongGet !== undefined;
    const busy = { burst, isOver, ...(this.#options.burst === undefined ? {} : { size: this.#options.burst }) };
    if (partitions) {
      await keepBusy(cluster, { ...busy, forMs: PEACE_MS });
      await keepBusy(cluster, { ...busy, forMs: ROUND_MS, disturb: () => this.#split() });
      burst.end();
      cluster.heal();
      await cluster.sleep(ELECTION_MS);
    } else {
      await keepBusy(cluster, {
        ...busy,
        forMs: ROUND_MS,
        ...(restartsUnderLoad && { disturb: () => this.#restartOne() }),
      });
      if (restarts) {
        // The course's clients never pause, so each has an operation under way when the servers crash.
        burst.start(Number.POSITIVE_INFINITY);
        await cluster.sleep(cluster.random.between(...LAST_BURST_MS));
      }
    }
    burst.end();
    if (restarts) await this.#restartAll();
    await cluster.soon(allDone);
  }

  /** The course tosses a coin for each server, so even parts are the most frequent ones. */
  #split(): void {
    const cluster = this.#cluster;
    const some = cluster.servers.filter(() => cluster.random.chance(0.5));
    cluster.partition(...[some, cluster.others(...some)].filter(({ length }) => length > 0));
  }

  /** Restarts the leader, which has most to forget, half of the time, and else any server. */
  async #restartOne(): Promise<void> {
    const { random, servers } = this.#cluster;
    this.#cluster.restart(random.chance(0.5) ? await this.#cluster.leader() : random.pick(servers));
  }

  async #restartAll(): Promise<void> {
    const cluster = this.#cluster;
    cluster.crashAll();
    await cluster.sleep(ELECTION_MS);
    cluster.restartAll();
  }
}
