import type { RandomStream } from '../../../base/random.ts';
import type { RaftCluster } from '../cluster.ts';

/** The client waits this long before each look whether its command was committed. */
const LOOK_AFTER_MS = [10, 20, 50, 100, 200];
/** The pause between two commands. A longer log takes more time, because it is written at every change. */
const PAUSE_MS = [20, 60] as const;

/** Proposes one command after the other to every server, and remembers those that it saw committed. */
export class ChurnClient {
  /** Their indices. */
  readonly seen: number[] = [];
  readonly #cluster: RaftCluster;
  readonly #random: RandomStream;
  /** The pause while nobody leads, different for each client. */
  readonly #noLeaderPauseMs: number;
  #isStopped = false;

  constructor(cluster: RaftCluster, number: number) {
    this.#cluster = cluster;
    this.#random = cluster.world.stream(`client ${number}`);
    this.#noLeaderPauseMs = 79 + number * 17;
  }

  stop(): void {
    this.#isStopped = true;
  }

  async run(): Promise<void> {
    while (!this.#isStopped) {
      const command = this.#cluster.freshCommand();
      const index = await this.#propose(command);
      if (index === undefined) {
        await this.#cluster.sleep(this.#noLeaderPauseMs);
      } else {
        await this.#watch(index, command);
        await this.#cluster.sleep(this.#random.between(...PAUSE_MS));
      }
    }
  }

  async #propose(command: string): Promise<number | undefined> {
    const { servers } = this.#cluster;
    const results = await Promise.all(servers.map((server) => this.#cluster.submit(server, command)));
    return results.findLast((result) => result?.isLeader)?.index;
  }

  /** Watches whether a command is committed, for a limited time: its leader may lose its place. */
  async #watch(index: number, command: string): Promise<void> {
    const { log } = this.#cluster;
    for (const pauseMs of LOOK_AFTER_MS) {
      await this.#cluster.sleep(pauseMs);
      const found = log.commandAt(index);
      if (found === JSON.stringify(command)) this.seen.push(index);
      if (found !== undefined) return;
    }
  }
}
