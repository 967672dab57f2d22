import type { Rpc } from '../../harness/network/rpc.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Observer } from '../../harness/observer.ts';
import { type Clock, type Evidence, evidence, type Sighting } from '../lab-test/failure.ts';
import type { AppliedLog } from './applied-log.ts';

/** A server's answer to a client. */
export interface Answer extends Sighting {
  /** The last index that the server had applied; undefined when that is unknown. */
  applied: number | undefined;
}

/** The requests of one client. */
interface Requests {
  answer: Answer | undefined;
  /** The first request since the last answer. */
  unanswered: (Sighting & { method: string }) | undefined;
}

/**
 * The latest answer that each client has had from a server, which ends an operation if that returns then; and the requests
 * that nobody has answered since.
 */
export class AnswerLog implements Observer {
  readonly #clock: Clock;
  readonly #logs: readonly AppliedLog[];
  readonly #clients = new Map<SimNode, Requests>();

  constructor(clock: Clock, logs: readonly AppliedLog[]) {
    this.#clock = clock;
    this.#logs = logs;
  }

  add(client: SimNode): void {
    this.#clients.set(client, { answer: undefined, unanswered: undefined });
  }

  latestTo(client: SimNode): Answer | undefined {
    return this.#clients.get(client)?.answer;
  }

  /** The answer that ends a client's operation; undefined if no server has answered since the operation before. */
  takeLatest(client: SimNode): Answer | undefined {
    const requests = this.#clients.get(client);
    const answer = requests?.answer;
    if (requests !== undefined) requests.answer = undefined;
    return answer;
  }

  /** The reason why a client is waiting, as far as it can be seen. */
  waitOf(name: string): Evidence[] {
    const found = [...this.#clients].find(([{ spec }]) => spec.name === name);
    const { answer, unanswered } = found?.[1] ?? {};
    if (unanswered !== undefined) {
      return [evidence('mistake', unanswered, { kind: 'does-not-answer', rpc: unanswered.method, from: name })];
    }
    return answer === undefined ? [] : [evidence('consequence', answer, { kind: 'answers-in-vain', client: name })];
  }

  onArrival({ from, to: node, method }: Rpc): void {
    const requests = this.#clients.get(from);
    if (requests !== undefined) requests.unanswered ??= { node, client: from, event: this.#clock.event, method };
  }

  onReply({ from, to: node }: Rpc): void {
    const requests = this.#clients.get(from);
    if (requests === undefined) return;
    const applied = this.#logs.map((log) => log.progressOf(node)?.index).find((index) => index !== undefined);
    requests.answer = { node, client: from, event: this.#clock.event, applied };
    requests.unanswered = undefined;
  }
}
