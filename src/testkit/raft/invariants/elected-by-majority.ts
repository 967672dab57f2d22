import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Observer } from '../../../harness/observer.ts';
import { type Clock, evidence, PropertyViolated } from '../../lab-test/failure.ts';
import { leaderNeedsMajority } from '../contract.ts';
import type { MessageReader } from '../messages/message-reader.ts';

/** Whoever leads in a term was granted the votes of a majority in that term. */
export class ElectedByMajority implements Observer {
  readonly #clock: Clock;
  /** Number of servers in the group. */
  readonly #size: number;
  readonly #reader: MessageReader;

  constructor(clock: Clock, size: number, reader: MessageReader) {
    this.#reader = reader;
    this.#clock = clock;
    this.#size = size;
  }

  onRole(node: SimNode, term: number, isLeader: boolean): void {
    if (!isLeader) return;
    const voters = this.#reader.votersOf(node.id, term);
    if (voters === undefined) return;
    const { votes, certainty } = voters;
    // The server's own vote is one of them.
    const count = votes.length + 1;
    if (count > this.#size / 2) return;
    throw new PropertyViolated(leaderNeedsMajority, {
      kind: 'too-few-votes',
      node: node.spec.name,
      term,
      size: this.#size,
      voters: votes.map((vote) => vote.node.spec.name),
      isExact: certainty === 'named',
      evidence: [
        ...votes.map((vote) => evidence('before', vote, { kind: 'votes', candidate: node.spec.name, term })),
        evidence('mistake', { node, event: this.#clock.event }, { kind: 'becomes-leader', term }),
      ],
    });
  }
}
