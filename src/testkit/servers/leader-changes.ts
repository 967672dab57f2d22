import type { RandomStream } from '../../base/random.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { serversKeepUp } from '../raft/contract.ts';
import { idsOf } from './cluster.ts';
import type { ServerGroup } from './server-group.ts';

/** The longest wait for an election. A group that needs longer is disturbed again all the same. */
const ELECTION_MS = 2_000;
/** A server that is behind applies something within this time. Lost calls fail after up to 7 s. */
const PROGRESS_MS = 15_000;
/** Requests come so often while a server learns of a later term, which takes up to one heartbeat. */
const REQUESTS = 3;
const REQUEST_PAUSE_MS = [0, 60] as const;
/** Requests are under way when a fault begins. */
const UNDER_WAY_MS = [0, 15] as const;

/**
 * The disturbances of a run with holds of goroutines. Most gaps between two critical sections do harm only if the term
 * changes in them. So leaders change as fast as the group can elect them, and get requests meanwhile.
 */
export class LeaderChanges {
  readonly #group: ServerGroup;
  readonly #random: RandomStream;
  readonly #crashes: boolean;
  /** The last entry that a server has applied as a leader. */
  #led: { leader: SimNode; term: number; index: number } | undefined;

  constructor(group: ServerGroup, random: RandomStream, crashes: boolean) {
    this.#group = group;
    this.#random = random;
    this.#crashes = crashes;
    group.world.observers.add({
      onApply: (node, index) => {
        if (node === group.shownLeader) this.#led = { leader: node, term: group.watch.termOf(node), index };
      },
    });
  }

  /** Changes the leader so many times. @param request gives the servers work. */
  async run(steps: number, request: () => void): Promise<void> {
    const group = this.#group;
    const random = this.#random;
    for (let step = 0; step < steps; step++) {
      const isCrash = this.#crashes && random.chance(0.25);
      // A restart would end a deadlock unnoticed.
      if (isCrash || random.chance(0.5)) await this.#expectKeptUp();
      await group.watch.until(() => group.shownLeader !== undefined, ELECTION_MS);
      const leader = group.shownLeader ?? random.pick(group.servers);
      request();
      await group.sleep(random.between(...UNDER_WAY_MS));
      await this.#depose(leader, { isCrash, request });
      for (let i = 0; i < REQUESTS; i++) {
        await group.sleep(random.between(...REQUEST_PAUSE_MS));
        request();
      }
    }
    await this.#expectKeptUp();
  }

  /** Takes away the leader, or a follower that then starts an election, until there is a later term. */
  async #depose(leader: SimNode, { isCrash, request }: { isCrash: boolean; request: () => void }): Promise<void> {
    const group = this.#group;
    const { faults, watch } = group;
    const term = watch.termOf(leader);
    const absent = isCrash || this.#random.chance(0.6) ? leader : this.#random.pick(group.others(leader));
    const [node, others] = [absent.id, idsOf(group.others(absent))];
    faults.inject(isCrash ? { kind: 'crash', node } : { kind: 'isolate', node, from: others, isPartial: false });
    request();
    await watch.until(() => watch.termOf(absent === leader ? group.shownLeader : absent) > term, ELECTION_MS);
    request();
    await group.sleep(this.#random.between(...REQUEST_PAUSE_MS));
    faults.inject(isCrash ? { kind: 'restart', node } : { kind: 'reconnect', node, to: others, isPartial: false });
  }

  /** Waits until all servers have applied what the leader has. Another leader may know of less (Raft §5.4.2). */
  async #expectKeptUp(): Promise<void> {
    const group = this.#group;
    if (this.#led === undefined) return;
    const { leader, term, index } = this.#led;
    const behind = () =>
      group.shownLeader === leader && group.watch.termOf(leader) === term
        ? group.running.find((server) => !group.log.mayHaveApplied(server, index))
        : undefined;
    for (let server = behind(); server !== undefined; server = behind()) {
      const applied = () => group.log.progressOf(server)?.index;
      const before = applied();
      if (await group.watch.until(() => behind() !== server || applied() !== before, PROGRESS_MS)) continue;
      group.fail(serversKeepUp, group.log.behind(server, index, PROGRESS_MS));
    }
  }
}
