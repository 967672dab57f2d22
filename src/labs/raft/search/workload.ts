import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Observer } from '../../../harness/observer.ts';
import { cut } from '../../../testkit/lab-test/observations/queries.ts';
import { agreement, startContract } from '../../../testkit/raft/contract.ts';
import type { Draws } from '../../../testkit/search/draws.ts';
import type { RaftCluster } from '../cluster.ts';
import { CommitReach } from './commit-reach.ts';

/** Commands that careless code takes for no command, or for the same entry twice. */
const ODD_COMMANDS = ['', 0, 'again', 'again'] as const;
const LARGE_CHARS = 3_000;

/** Submits the commands of a run of the search, and checks that each is applied at the index that `start` returned. */
export class Workload implements Observer {
  /** False if some commands are large. */
  readonly isSmall: boolean;
  readonly #cluster: RaftCluster;
  readonly #draws: Draws;
  readonly #oddShare: number;
  readonly #reach: CommitReach;
  /** A command that is unique in the run, as JSON → the index that the leader has returned for it. */
  readonly #promised = new Map<string, number>();
  /** Server → the last command that it has accepted. */
  readonly #accepted = new Map<SimNode, { index: number; term: unknown }>();
  #commands = 0;

  constructor(cluster: RaftCluster, draws: Draws) {
    this.#cluster = cluster;
    this.#draws = draws;
    this.#reach = new CommitReach(cluster);
    this.#oddShare = draws.random.pick([0, 0, 0, 0.3]);
    this.isSmall = draws.random.chance(0.9);
    cluster.world.observers.add(this);
  }

  /** The number of commands so far. */
  get submitted(): number {
    return this.#commands;
  }

  /** Draws the load of a round. @returns a function that gives some commands to those who believe that they lead. */
  drawLoad(): () => void {
    const { random } = this.#draws;
    const cluster = this.#cluster;
    const burst = this.#draws.quantity('operations', random.chance(0.88) ? [1, 8] : [12, 120]);
    const busy = burst >= 12 ? 0.25 : random.pick([0.3, 0.7, 1, 1]);
    const followerShare = random.pick([0, 0.1]);
    return () => {
      for (const server of cluster.running) {
        if (!cluster.watch.leads(server)) this.submit(server, random.chance(followerShare) ? 1 : 0);
        else if (random.chance(busy)) this.submit(server, random.int(1, burst));
      }
    };
  }

  submit(server: SimNode, count: number): void {
    const { random } = this.#draws;
    for (let i = 0; i < count; i++) {
      const chars = !this.isSmall && random.chance(0.05) ? LARGE_CHARS : 0;
      const unique = `command #${++this.#commands}#`.padEnd(chars, ', "é"\n');
      const isOdd = random.chance(this.#oddShare);
      if (!isOdd) this.#reach.onSubmit(server, unique);
      void this.#cluster.world.call(server, 'start', [isOdd ? random.pick(ODD_COMMANDS) : unique]);
    }
  }

  onReturn(node: SimNode, method: string, args: string, value: string): void {
    if (method !== 'start' || !args.includes('#')) return;
    const { isLeader, index, term } = (JSON.parse(value) ?? {}) as Record<string, unknown>;
    if (isLeader !== true || typeof index !== 'number') return;
    this.#promised.set(args.slice(1, -1), index);
    this.#accepted.set(node, { index, term });
  }

  /**
   * Waits, without a new command, until the leader has committed what it has accepted in its term. It must repeat the calls
   * that were lost (Raft §5.3), and the next command would hide that it does not.
   */
  async expectCommitted({ withinMs }: { withinMs: number }): Promise<void> {
    const cluster = this.#cluster;
    const { shownLeader: leader, log, watch } = cluster;
    const last = leader && this.#accepted.get(leader);
    if (leader === undefined || last === undefined) return;
    const isOver = () => log.lastIndex >= last.index || !watch.leads(leader) || watch.termOf(leader) !== last.term;
    await watch.until(isOver, withinMs);
    if (isOver()) return;
    cluster.fail(agreement, {
      kind: 'not-committed',
      node: leader.spec.name,
      term: watch.termOf(leader),
      index: last.index,
      reached: log.lastIndex,
      withinMs,
    });
  }

  onApply(node: SimNode, index: number, command: string): void {
    const promised = this.#promised.get(command);
    if (promised === undefined || promised === index) return;
    this.#cluster.fail(startContract, {
      kind: 'misplaced-command',
      node: node.spec.name,
      index,
      command: cut(command),
      promised,
    });
  }
}
