import type { Rpc } from '../../harness/network/rpc.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Clock } from '../lab-test/failure.ts';
import { messageOf } from '../raft/messages/message.ts';
import { readNames, refusedRequest } from '../raft/messages/paper-names.ts';

/** The requests that one server has refused since it last got on. */
export interface Refusals {
  method: string;
  count: number;
  sinceMs: number;
  /** The first and the last event in which it refused. */
  firstIn: number;
  lastIn: number;
  /** The servers whose requests were refused in these events. */
  firstFrom: SimNode;
  from: SimNode;
  /** The last question, and its refusals: a leader that does not go back asks the same again and again. */
  same: { question: string; count: number; firstIn: number; askedAgainIn: number };
}

/**
 * The requests that the servers of a group refuse: votes since there was a leader, entries since the server last applied
 * any. Refusing is right more often than not. What matters is who is refused for ever.
 */
export class RefusalLog {
  readonly #clock: Clock;
  readonly #entries = new Map<SimNode, Refusals>();
  readonly #votes = new Map<SimNode, Refusals>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The refusals of a server that are most of its refusals; undefined when it has refused nothing. */
  of(server: SimNode): Refusals | undefined {
    const [entries, votes] = [this.#entries.get(server), this.#votes.get(server)];
    return (entries?.count ?? 0) >= (votes?.count ?? 0) ? entries : votes;
  }

  /** The server has applied something, or ended. */
  onProgress(server: SimNode): void {
    if (this.#entries.size > 0) this.#entries.delete(server);
  }

  onLeader(): void {
    this.#votes.clear();
  }

  onSend({ from, to, method }: Rpc): void {
    if (this.#entries.size === 0) return;
    const refusals = this.#entries.get(to);
    if (refusals === undefined || refusals.from !== from || refusals.method !== method) return;
    if (refusals.same.askedAgainIn === 0) refusals.same.askedAgainIn = this.#clock.event;
  }

  onReply(rpc: Rpc, value: string): void {
    const { from, to, method } = rpc;
    const name = refusedRequest(method, value);
    if (name === undefined) return;
    const log = name === 'AppendEntries' ? this.#entries : this.#votes;
    const { event, nowMs } = this.#clock;
    // Without a known prevLogIndex, no request counts as a repetition.
    const index = readNames(messageOf(rpc), 'leader')?.index ?? Number.NaN;
    const question = `${from.id} ${index >= 0 ? index : event}`;
    const known = log.get(to);
    const same =
      known?.same.question === question ? known.same : { question, count: 0, firstIn: event, askedAgainIn: 0 };
    same.count++;
    const before = known ?? { method: name, count: 0, sinceMs: nowMs, firstIn: event, firstFrom: from };
    log.set(to, { ...before, count: before.count + 1, lastIn: event, from, same });
  }
}
