import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Observer } from '../../harness/observer.ts';
import { commitBeforeReply } from '../contract/replicated.ts';
import { type Clock, evidence, PropertyViolated } from '../lab-test/failure.ts';
import { cut } from '../lab-test/observations/queries.ts';
import type { AppliedLog } from './applied-log.ts';

/**
 * Every change goes through a log. So a client's change cannot have returned unless some entry was applied since its
 * call, whoever answered, and even if the entry carries many changes.
 */
export class CommitCheck implements Observer {
  readonly #logs: readonly AppliedLog[];
  /**
   * For each client the number of applied entries at each of its calls that have not returned yet, in the order of the
   * calls.
   */
  readonly #calls = new Map<SimNode, number[]>();
  readonly #clock: Clock;

  /** @param logs the logs of all groups that the changes may go to. */
  constructor(clock: Clock, logs: readonly AppliedLog[]) {
    this.#clock = clock;
    this.#logs = logs;
  }

  /** A client is going to change something. */
  onCall(client: SimNode): void {
    this.#calls.set(client, [...(this.#calls.get(client) ?? []), this.#entries]);
  }

  onReturn(node: SimNode, method: string, args: string, value = ''): void {
    const calls = this.#calls.get(node);
    // The call that returns did not come before the first of the client's open calls.
    const [before] = calls ?? [];
    if (calls === undefined || before === undefined || isRead(method)) return;
    calls.pop();
    // A put that names a version may be refused by anybody who has seen a later one.
    if (REFUSALS.includes(value)) return;
    // The harness sees only a Raft that is in the lab's own module.
    if (before === 0 || this.#entries > before) return;
    throw new PropertyViolated(commitBeforeReply, {
      kind: 'returned-uncommitted',
      node: node.spec.name,
      method,
      args: cut(args),
      groups: this.#logs.map(({ servers }) => servers.map(({ spec }) => spec.name)),
      evidence: [evidence('mistake', { node, event: this.#clock.event }, { kind: 'returns-uncommitted', method })],
    });
  }

  /** The number of entries that some server has applied, in all groups; 0 as long as none was seen. */
  get #entries(): number {
    return this.#logs.reduce((sum, { lastIndex }) => sum + lastIndex, 0);
  }
}

/** The answers to a put that names a version, other than OK. */
const REFUSALS = ['"ErrVersion"', '"ErrNoKey"', '"ErrMaybe"'];

function isRead(method: string): boolean {
  return method === 'get' || method === 'query';
}
