import type { Rpc } from '../../harness/network/rpc.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Clock } from '../lab-test/evidence.ts';
import { refusedRequest } from '../lab-test/observed-run/refused-request.ts';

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

  onReply({ from, to, method, args }: Rpc, value: string): void {
    const name = refusedRequest(method, value);
    if (name === undefined) return;
    const log = name === 'AppendEntries' ? this.#entries : this.#votes;
    const { event, nowMs } = this.#clock;
    const question = `${from.id} ${/"prevLogIndex":\s*(\d+)/i.exec(args)?.[1] ?? event}`;
    const known = log.get(to);
    if (known === undefined) {
      const same = { question, count: 1, firstIn: event, askedAgainIn: 0 };
      log.set(to, {
        method: name,
        count: 1,
        sinceMs: nowMs,
        firstIn: event,
        lastIn: event,
        firstFrom: from,
        from,
        same,
      });
      return;
    }
    known.count++;
    known.lastIn = event;
    known.from = from;
    if (known.same.question === question) known.same.count++;
    else known.same = { question, count: 1, firstIn: event, askedAgainIn: 0 };
  }
}
