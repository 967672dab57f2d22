import type { Rpc } from '../../../harness/network/rpc.ts';
import type { Observer } from '../../../harness/observer.ts';
import { type Clock, evidence, PropertyViolated, type Sighting } from '../../lab-test/failure.ts';
import { onlyLeadersSend } from '../contract.ts';
import { isShort, messageOf } from '../messages/message.ts';
import type { MessageReader } from '../messages/message-reader.ts';

/**
 * All AppendEntries and InstallSnapshot requests of a term come from one server of the group. A server breaks this if
 * it checks that it leads in one critical section, and reads its term in the next.
 */
export class OneSender implements Observer {
  /** Term → its first request. */
  readonly #first = new Map<number, Sighting>();
  readonly #clock: Clock;
  readonly #reader: MessageReader;

  constructor(clock: Clock, reader: MessageReader) {
    this.#reader = reader;
    this.#clock = clock;
  }

  onSend(rpc: Rpc): void {
    if (!isShort(rpc.args)) return;
    // A term in which the sender has not led is only `likely`, and it is the very mistake to look for.
    const term = this.#reader.read(messageOf(rpc), 'likely', 'leader')?.term;
    if (term === undefined) return;
    const own = { node: rpc.from, event: this.#clock.event };
    const first = this.#first.get(term) ?? own;
    this.#first.set(term, first);
    if (first.node === own.node) return;
    throw new PropertyViolated(onlyLeadersSend, {
      kind: 'two-senders',
      term,
      senders: [first, own].map(({ node, event }) => ({ node: node.spec.name, event })),
      evidence: [
        evidence('before', first, { kind: 'sends-as-leader', term }),
        evidence('consequence', own, { kind: 'sends-as-leader-too', term }),
      ],
    });
  }
}
