import { known } from '../../base/assert.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Stage } from '../stage.ts';

/** Time for some round trips, and less than a heartbeat interval. */
const SETTLE_MS = 20;
/** Time for some heartbeats. */
export const HEARTBEATS_MS = 350;

interface View {
  term: number;
  isLeader: boolean;
  /** The term of each saved entry. */
  log: readonly number[];
  votedFor?: string;
  lastIncludedIndex: number;
  /** The term of each entry that the service has got since the server's last start. */
  executed: readonly number[];
}

/** Directs Raft's servers and their clients, by the names that they have on the blackboard. */
export class Group {
  readonly #stage: Stage;

  constructor(stage: Stage) {
    this.#stage = stage;
  }

  /** A group whose set-up is over, and whose leader is S1. */
  static async ledByS1(stage: Stage): Promise<Group> {
    const group = new Group(stage);
    await group.timeOut('S1');
    stage.begin();
    return group;
  }

  async view(server: string): Promise<View> {
    return known(await this.#stage.call<View>(this.#stage.node(server), 'view'), `state of ${server}`);
  }

  /** The running servers that believe that they lead. */
  async leaders(): Promise<string[]> {
    const names = this.#stage.system.servers.filter(({ isAlive }) => isAlive).map(({ spec }) => spec.name);
    const views = await Promise.all(names.map((name) => this.view(name)));
    return names.filter((_, i) => views[i]?.isLeader);
  }

  /** Waits for a leader. Undefined when there is none within that time. */
  async leaderWithin(ms: number): Promise<string | undefined> {
    for (let waitedMs = 0; waitedMs <= ms; waitedMs += SETTLE_MS) {
      const [leader] = await this.leaders();
      if (leader !== undefined) return leader;
      await this.#stage.sleep(SETTLE_MS);
    }
    return undefined;
  }

  /** Lets election timers go off at the same moment, and waits for the votes. */
  timeOut(...servers: string[]): Promise<void> {
    return this.#tell(servers, 'timeOut');
  }

  /** Lets a server stand for election, twice if its first term was an old one. @returns false if it does not win. */
  async elect(server: string): Promise<boolean> {
    await this.timeOut(server);
    if (!(await this.view(server)).isLeader) await this.timeOut(server);
    return (await this.view(server)).isLeader;
  }

  /** Gives each of these servers a command, which only a leader takes, and waits for its replication. */
  submit(...servers: string[]): Promise<void> {
    return this.#tell(servers, 'start');
  }

  /** One attempt of a client at one server. @returns the value, `ok`, `not the leader` or `no answer`. */
  async ask(
    client: string,
    op: 'get' | 'put' | 'append' | 'resend',
    server: string,
    ...args: string[]
  ): Promise<string> {
    return known(await this.#stage.call<string>(this.#stage.node(client), op, server, ...args), `answer to ${client}`);
  }

  crash(...servers: string[]): void {
    this.#stage.crash(...this.#nodes(servers));
  }

  /** Starts servers from their disks. A server that runs crashes first. */
  async restart(...servers: string[]): Promise<void> {
    this.#stage.restart(...this.#nodes(servers));
    await this.#stage.sleep(1);
  }

  /** Nodes of one side reach each other, and none of another side. Links of other nodes stay as they are. */
  partition(...sides: string[][]): void {
    this.#stage.separate(...sides.map((side) => this.#nodes(side)));
  }

  delay(from: string, to: string, latencyMs: number): void {
    this.#stage.delay(this.#stage.node(from), this.#stage.node(to), latencyMs);
  }

  cut(way: { from: string; to: string }): { stop(): void } {
    return this.#stage.cut({ from: this.#stage.node(way.from), to: this.#stage.node(way.to) });
  }

  async #tell(servers: readonly string[], method: string): Promise<void> {
    await Promise.all(this.#nodes(servers).map((node) => this.#stage.call(node, method)));
    await this.#stage.sleep(SETTLE_MS);
  }

  #nodes(names: readonly string[]): SimNode[] {
    return names.map((name) => this.#stage.node(name));
  }
}
