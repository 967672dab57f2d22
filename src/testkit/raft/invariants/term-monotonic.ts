import { remembered } from '../../../base/remembered.ts';
import type { Rpc } from '../../../harness/network/rpc.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Observer } from '../../../harness/observer.ts';
import { type Clock, evidence, PropertyViolated } from '../../lab-test/failure.ts';
import { termMonotonic } from '../contract.ts';
import { isShort, messageOf } from '../messages/message.ts';
import type { MessageReader } from '../messages/message-reader.ts';

interface Terms {
  /** The term that getState last told in this incarnation. */
  current: number;
  /** The greatest term that the server has told others, in any incarnation. */
  told: number;
  /** The same for the earlier incarnations alone, until getState has answered in this one. */
  toldBeforeBoot: number | undefined;
  /** The event in which the server was first seen in the greater of both. */
  event: number;
}

/** A term that a server has told others is never left for an earlier one, not even by a crash. */
export class TermMonotonic implements Observer {
  readonly #of = remembered((_node: SimNode): Terms => ({ current: 0, told: 0, toldBeforeBoot: undefined, event: 0 }));
  readonly #clock: Clock;
  readonly #reader: MessageReader;

  constructor(clock: Clock, reader: MessageReader) {
    this.#reader = reader;
    this.#clock = clock;
  }

  onBoot(node: SimNode): void {
    const terms = this.#of(node);
    if (!node.isRestarted) Object.assign(terms, { told: 0, event: 0 });
    terms.current = 0;
    terms.toldBeforeBoot = terms.told;
  }

  onSend(rpc: Rpc): void {
    if (isShort(rpc.args)) this.#tell(rpc.from, this.#reader.read(messageOf(rpc), 'learned')?.term);
  }

  onReply(rpc: Rpc, value: string): void {
    this.#tell(rpc.to, this.#reader.replyTerm(messageOf(rpc), value));
  }

  onRole(node: SimNode, term: number): void {
    const terms = this.#of(node);
    // Within an incarnation the term of getState counts. Across a crash only the terms count that others have heard.
    // The first answer may be older than this incarnation's messages, if it had to wait for a held event loop.
    const told = terms.toldBeforeBoot ?? terms.told;
    terms.toldBeforeBoot = undefined;
    const least = terms.current > 0 ? terms.current : told;
    if (term < least) {
      throw new PropertyViolated(termMonotonic, {
        kind: 'term-went-back',
        node: node.spec.name,
        term,
        from: least,
        isAfterRestart: terms.current === 0 && node.isRestarted,
        evidence: [
          evidence('before', { node, event: terms.event }, { kind: 'is-in-term', term: least }),
          evidence('mistake', { node, event: this.#clock.event }, { kind: 'is-in-term', term }),
        ],
      });
    }
    if (term > Math.max(terms.current, terms.told)) terms.event = this.#clock.event;
    terms.current = term;
  }

  #tell(node: SimNode, term: number | undefined): void {
    if (term === undefined) return;
    const terms = this.#of(node);
    if (term <= terms.told) return;
    if (term > terms.current) terms.event = this.#clock.event;
    terms.told = term;
  }
}
