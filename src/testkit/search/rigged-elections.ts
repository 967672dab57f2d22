import type { RandomStream } from '../../base/random.ts';
import type { Rpc } from '../../harness/network/rpc.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Observer } from '../../harness/observer.ts';
import type { ServerGroup } from '../servers/server-group.ts';
import type { Triggers } from './triggers.ts';

const CAMPAIGN_MS = 2_000;
/** Long enough for a reply to come back over an ordinary link. */
const REPLY_MS = 10;
const REPLICATION_MS = 250;
/** The clock rate of the servers that are not to be elected, so that their terms do not run away. */
export const SLOW = 0.25;

export interface RiggingOptions {
  random: RandomStream;
  triggers: Triggers;
  skewsClocks: boolean;
}

/** Called at the start of each move. It may give the servers work, or deliver delayed messages. */
type Meanwhile = (leader: SimNode | undefined) => void;

/**
 * Plays terms in the moves of the Raft paper's Figure 8. It chooses the candidate, the servers that the leader reaches,
 * and whether they hear of the commit. It reads no message and judges nothing.
 */
export class RiggedElections implements Observer {
  readonly #group: ServerGroup;
  readonly #options: RiggingOptions;
  readonly #leaders: SimNode[] = [];
  /** This server is cut off when such a request of it arrives. Requests in flight, and their replies, still arrive. */
  #cutOff: { from: SimNode; at(rpc: Rpc): boolean; isCandidate: boolean } | undefined;
  #campaign: object | undefined;

  constructor(group: ServerGroup, options: RiggingOptions) {
    this.#group = group;
    this.#options = options;
    group.world.observers.add(this);
  }

  /** Plays one term. The links stay as its last move has left them, until {@link stop}. */
  async playTerm(meanwhile: Meanwhile, isOver: () => boolean): Promise<void> {
    const { random } = this.#options;
    // A campaign that fails changes only terms, so one server after the other can try.
    for (const candidate of this.#candidates()) {
      if (isOver()) return;
      if (!(await this.#elect(candidate, meanwhile))) continue;
      this.#leaders.push(candidate);
      for (let moves = random.int(1, 2); moves > 0 && !isOver(); moves--) await this.#lead(candidate, meanwhile);
      return;
    }
  }

  stop(): void {
    this.#setClocks(() => 1);
    this.#uncut();
    this.#group.connectAll();
  }

  onArrival(rpc: Rpc): void {
    const cutOff = this.#cutOff;
    if (cutOff?.from !== rpc.from || !this.#group.servers.includes(rpc.to) || !cutOff.at(rpc)) return;
    this.#cutOff = undefined;
    const group = this.#group;
    const resume = group.cut({ from: rpc.from, to: group.others(rpc.from) }).stop;
    if (!cutOff.isCandidate) return;
    group.world.scheduler.scheduleTask(REPLY_MS, () => {
      if (this.#campaign !== cutOff || group.shownLeader === cutOff.from) return;
      resume();
      this.#cutOff = cutOff;
    });
  }

  /** The running servers: the stale ones first, or former leaders, or in any order. The present leader comes last. */
  #candidates(): SimNode[] {
    const { random } = this.#options;
    const { log, running, shownLeader: leader } = this.#group;
    const rankOf = random.pick<(server: SimNode) => number>([
      (server) => log.progressOf(server)?.index ?? 0,
      ({ disk }) => disk.stateSizeBytes,
      (server) => -this.#leaders.lastIndexOf(server),
      () => 0,
      () => 0,
    ]);
    return random.shuffle(running).sort((a, b) => Number(a === leader) - Number(b === leader) || rankOf(a) - rankOf(b));
  }

  /** Lets only one server ask for votes. If it wins, nobody hears of that yet. */
  async #elect(candidate: SimNode, meanwhile: Meanwhile): Promise<boolean> {
    const group = this.#group;
    const { random } = this.#options;
    const others = random.shuffle(group.others(candidate));
    this.#open(candidate, random.chance(0.7) ? others : others.slice(0, Math.floor(group.servers.length / 2)));
    this.#setClocks((server) => (server === candidate ? 1 : SLOW));
    this.#campaign = this.#cutOff = { from: candidate, at: () => true, isCandidate: true };
    meanwhile(undefined);
    const hasWon = await group.watch.until(() => group.shownLeader === candidate, CAMPAIGN_MS);
    this.#campaign = this.#cutOff = undefined;
    return hasWon;
  }

  /** A leader reaches some servers: for a while, or until its first entries arrive. */
  async #lead(leader: SimNode, meanwhile: Meanwhile): Promise<void> {
    const group = this.#group;
    const { random, triggers } = this.#options;
    const others = random.shuffle(group.others(leader));
    const bare = Math.floor(group.servers.length / 2);
    const reached = others.slice(0, random.pick([0, bare - 1, bare, bare, bare, others.length]));
    this.#open(leader, reached);
    if (random.chance(0.5)) this.#cutOff = { from: leader, at: (rpc) => triggers.hasPayload(rpc), isCandidate: false };
    meanwhile(leader);
    if (reached.length > 0 && random.chance(0.2)) {
      group.holdOnLinks({ kind: 'reply', from: reached, to: leader, count: 2 * reached.length });
    }
    await triggers.next(undefined, reached.length === 0 ? REPLY_MS : REPLICATION_MS);
    this.#cutOff = undefined;
  }

  /** Lets no RPC through but those of one server to some others. */
  #open(from: SimNode, to: readonly SimNode[]): void {
    this.#uncut();
    this.#group.partitionAllBut([from, ...to]);
    this.#group.mute(...to);
  }

  #uncut(): void {
    const { servers, ids, world } = this.#group;
    const isCut = ids.some((from) => ids.some((to) => world.network.link(from, to).isCut));
    if (isCut) this.#group.mend({ from: servers, to: servers });
  }

  #setClocks(rateOf: (server: SimNode) => number): void {
    if (!this.#options.skewsClocks) return;
    for (const server of this.#group.servers) {
      if ((server.clock?.rate ?? 1) !== rateOf(server)) this.#group.setClock(server, rateOf(server));
    }
  }
}
