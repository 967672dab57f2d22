import { known } from '../../../base/assert.ts';
import type { RandomStream } from '../../../base/random.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { idsOf } from '../../servers/cluster.ts';
import { nextMessage } from '../../servers/next-message.ts';
import type { ServerGroup } from '../../servers/server-group.ts';
import { SLOW } from '../rigged-elections.ts';

/** Raft's proofs rest on the servers that two quorums share: the pivot. It makes a bare majority with either side. */
export type Role = 'left' | 'pivot' | 'right';
/** The servers of each role. The first one acts for the others. */
export type Cast = Readonly<Record<Role, readonly SimNode[]>>;

/**
 * The servers that the acting one reaches. `quorum`: its side and the pivot, or for the pivot the left. `sides`: all but the
 * pivot. `rest`: these without the first server of the other side.
 */
type Reach = 'all' | 'quorum' | 'side' | 'pivot' | 'sides' | 'rest' | 'nobody';
/** `campaign` is one election, won or lost. `flood` writes several entries. `wait` lets a leader replicate what it has. */
type Verb = 'elect' | 'campaign' | 'write' | 'flood' | 'wait';
/**
 * The delayed messages are those of the next RPCs from the left to the pivot. `stall` holds back all requests of the left to the
 * right, or all replies of the pivot to the left, and `resume` delivers those that wait.
 */
export type Move =
  | `${Verb} ${Role} ${Reach}`
  | 'restart pivot'
  | 'delay requests'
  | 'delay replies'
  | 'deliver'
  | `${'stall' | 'resume'} ${'right' | 'pivot'}`;

export interface MoveOptions {
  random: RandomStream;
  skewsClocks: boolean;
  /** True if a schedule takes as long as it needs. A candidate's timer may still be one that was set on a slow clock. */
  isPatient?: boolean;
  /** Gives a leader so many commands, as far as the lab's workload can. Absent if there are no commands. */
  write: ((leader: SimNode, commands: number) => void) | undefined;
}

/** Clients wait 30 s for a call, and most of that must be left when the faults are over. */
const SCHEDULE_MS = 7_000;
/** A deposed leader steps down, loses an election to a later term, and wins the next one. */
const ELECTION_MS = 2_200;
/** A leader that sends entries only with its heartbeats finds a follower's log and fills it. */
const REPLICATION_MS = 350;
const ROUND_TRIP_MS = 12;
const STALLED_MAX = 200;
const FLOOD = [3, 8] as const;

/** Divides a group of at least three. @param others the other servers: those for the left first, those for the pivot last. */
export function castOf(suspect: SimNode, role: Role, others: readonly SimNode[]): Cast {
  const rest = [...others];
  const sideSize = Math.floor(others.length / 2);
  const take = (own: Role, size: number) =>
    own === role ? [suspect, ...rest.splice(0, size - 1)] : rest.splice(0, size);
  const [left, right] = [take('left', sideSize), take('right', sideSize)];
  return { left, right, pivot: take('pivot', others.length + 1 - 2 * sideSize) };
}

/** Plays moves on a group. A move that does not succeed in time is given up, and nothing is judged. Its faults stay. */
export class TwoQuorums {
  readonly #group: ServerGroup;
  readonly #cast: Cast;
  readonly #options: MoveOptions;
  /** The links as the last move has set them. */
  #links = '';

  constructor(group: ServerGroup, cast: Cast, options: MoveOptions) {
    this.#group = group;
    this.#cast = cast;
    this.#options = options;
  }

  async play(moves: readonly Move[]): Promise<void> {
    const { world } = this.#group;
    const endMs = this.#options.isPatient ? Infinity : world.nowMs + SCHEDULE_MS;
    for (const move of moves) if (world.nowMs < endMs) await this.#move(move);
  }

  async #move(move: Move): Promise<void> {
    const group = this.#group;
    const { left, pivot, right } = this.#cast;
    switch (move) {
      case 'restart pivot':
        return group.restart(...pivot);
      case 'delay requests':
        return group.holdOnLinks({ kind: 'request', from: left.slice(0, 1), to: pivot, count: pivot.length });
      case 'delay replies':
        return group.holdOnLinks({ kind: 'reply', from: pivot, to: left.slice(0, 1), count: pivot.length });
      case 'stall right':
        return group.holdOnLinks({ kind: 'request', from: left.slice(0, 1), to: right, count: STALLED_MAX });
      case 'stall pivot':
        return group.holdOnLinks({ kind: 'reply', from: pivot, to: left.slice(0, 1), count: STALLED_MAX });
      case 'resume right':
        this.#open(this.#first('left'), [...left, ...right], false);
        for (const server of right) group.release(server);
        return group.sleep(REPLICATION_MS);
      case 'resume pivot':
      case 'deliver':
        // The leader must not repair what the late messages do.
        this.#open(this.#first('left'), left, false);
        await group.sleep(ROUND_TRIP_MS);
        group.release(move === 'deliver' ? undefined : this.#first('left'));
        return group.sleep(ROUND_TRIP_MS);
      default:
        return this.#act(...(move.split(' ') as [Verb, Role, Reach]));
    }
  }

  async #act(verb: Verb, role: Role, reach: Reach): Promise<void> {
    const group = this.#group;
    const { watch, log } = group;
    const { random, write, isPatient } = this.#options;
    const actor = this.#first(role);
    const reached = this.#reached(role, reach);
    const latestOf = (servers: readonly SimNode[]) => Math.max(...servers.map((server) => watch.termOf(server)));
    this.#open(actor, reached, verb === 'elect' || verb === 'campaign');
    if (verb === 'elect') {
      if (isPatient) await this.#awaitRequestOf(actor);
      await watch.until(() => watch.leads(actor) && watch.termOf(actor) >= latestOf(reached), ELECTION_MS);
    } else if (verb === 'campaign') {
      const term = Math.max(watch.termOf(actor) + 1, watch.termOf(group.shownLeader));
      if (isPatient) await this.#awaitRequestOf(actor);
      await watch.until(() => watch.termOf(actor) >= term, ELECTION_MS);
      await group.sleep(ROUND_TRIP_MS);
    } else if (watch.leads(actor) && (verb === 'wait' || write !== undefined)) {
      const commands = { wait: 0, write: 1, flood: random.int(...FLOOD) }[verb];
      const index = log.lastIndex + Math.max(1, commands);
      if (commands > 0) write?.(actor, commands);
      // A quorum must not hear of the commit. With all servers, the next move relies on equal logs.
      const isDone = () =>
        reach === 'all' ? reached.every((each) => log.mayHaveApplied(each, index)) : log.lastIndex >= index;
      await watch.until(isDone, REPLICATION_MS);
    }
  }

  async #awaitRequestOf(actor: SimNode): Promise<void> {
    if (this.#group.watch.leads(actor)) return;
    await nextMessage(this.#group.world, 'onSend', {
      matches: ({ from }) => from === actor,
      withinMs: ELECTION_MS / SLOW,
    });
  }

  #first(role: Role): SimNode {
    return known(this.#cast[role][0], `server for the role ${role}`);
  }

  #reached(role: Role, reach: Reach): readonly SimNode[] {
    const { left, pivot, right } = this.#cast;
    const [own, other] = role === 'right' ? [right, left] : [left, right];
    return {
      all: this.#group.servers,
      quorum: [...own, ...pivot],
      side: own,
      pivot,
      sides: [...own, ...other],
      rest: [...own, ...other.slice(1)],
      nobody: [],
    }[reach];
  }

  /** Connects a server to some others, and disconnects the rest. @param isAlone true if only that one may send requests. */
  #open(actor: SimNode, reached: readonly SimNode[], isAlone: boolean): void {
    const group = this.#group;
    const others = reached.filter((server) => server !== actor);
    const links = JSON.stringify([actor.id, idsOf(others)]);
    // The followers of a leader send nothing, so they may stay mute.
    if (links === this.#links && !isAlone) return;
    this.#links = links;
    group.partitionAllBut([actor, ...others]);
    if (isAlone) group.mute(...others);
    // A lease relies on its leader's clock, but not on that of a follower which cannot be elected.
    const maySlow = (server: SimNode) =>
      this.#options.skewsClocks || (!group.watch.leads(server) && (isAlone || !others.includes(server)));
    for (const server of group.servers) {
      const rate = server !== actor && maySlow(server) ? SLOW : 1;
      if ((server.clock?.rate ?? 1) !== rate) group.setClock(server, rate);
    }
  }
}
