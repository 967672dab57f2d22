import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Observer } from '../../../harness/observer.ts';
import { type Clock, evidence, PropertyViolated, type Sighting } from '../../lab-test/failure.ts';
import { electionSafety } from '../contract.ts';

/** Two servers of the group must never lead in the same term, at the same time or one after the other. */
export class ElectionSafety implements Observer {
  /** Term → the server that led in it. */
  readonly #leaders = new Map<number, Sighting>();
  readonly #clock: Clock;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  onRole(node: SimNode, term: number, isLeader: boolean): void {
    if (!isLeader) return;
    const known = this.#leaders.get(term);
    if (known === undefined) {
      this.#leaders.set(term, { node, event: this.#clock.event });
    } else if (known.node !== node) {
      throw new PropertyViolated(electionSafety, {
        kind: 'two-leaders',
        term,
        first: known.node.spec.name,
        second: node.spec.name,
        evidence: [
          evidence('before', known, { kind: 'becomes-leader', term }),
          evidence('consequence', { node, event: this.#clock.event }, { kind: 'becomes-leader-too', term }),
        ],
      });
    }
  }

  /**
   * The event in which a server was elected in a term; undefined when it was not. Some servers take the leader that they hear
   * from for the one that they voted for. So they grant the leader's old request when it arrives at last, which does no harm:
   * the election is over.
   */
  electionOf(server: SimNode, term: number): number | undefined {
    const leader = this.#leaders.get(term);
    return leader?.node === server ? leader.event : undefined;
  }
}
