import { remembered } from '../../../base/remembered.ts';
import { leaderNeedsMajority } from '../../../contract/raft.ts';
import type { Rpc } from '../../../harness/network/rpc.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Observer } from '../../../harness/observer.ts';
import { type Clock, evidence, PropertyViolated, type Sighting } from '../../lab-test/failure.ts';
import { asVoteRequest, isVoteRequest, saysWhetherGranted } from './figure-2.ts';
import type { LearnedRequests } from './learned/learned-requests.ts';

/**
 * Whoever leads in a term was granted the votes of a majority in that term.
 *
 * Unless the group uses the words of Figure 2, every reply counts as a vote that is not known to be a refusal. The term in a
 * reply does not matter: some servers tell the term in which they were when the request came.
 */
export class ElectedByMajority implements Observer {
  readonly #clock: Clock;
  /** Number of servers in the group. */
  readonly #size: number;
  /** By candidate and term: the voters, and when they voted. A server may ask again for votes of a term that it has given up. */
  readonly #votesFor = remembered((_candidate: SimNode) => remembered((_term: number) => new Map<SimNode, Sighting>()));
  /** Undefined before the first answer to a request for a vote. */
  #isFigure2: boolean | undefined;
  readonly #learned: LearnedRequests;

  constructor(clock: Clock, size: number, learned: LearnedRequests) {
    this.#learned = learned;
    this.#clock = clock;
    this.#size = size;
  }

  onSend({ method, args }: Rpc): void {
    if (!isVoteRequest(method)) return;
    if (asVoteRequest(method, args) === undefined) this.#isFigure2 = false;
  }

  onReply({ from, to, method, args }: Rpc, value: string): void {
    const request = asVoteRequest(method, args);
    if (request === undefined) return;
    const isGranted = saysWhetherGranted(value);
    this.#isFigure2 = isGranted !== undefined && this.#isFigure2 !== false;
    if (!isGranted) return;
    const votes = this.#votesFor(from)(request.term);
    if (!votes.has(to)) votes.set(to, { node: to, event: this.#clock.event });
  }

  onRole(node: SimNode, term: number, isLeader: boolean): void {
    if (!isLeader) return;
    const votes = this.#isFigure2 ? [...this.#votesFor(node)(term).values()] : this.#learned.votersOf(node, term);
    if (votes === undefined) return;
    // The server's own vote is one of them.
    const count = votes.length + 1;
    if (count > this.#size / 2) return;
    throw new PropertyViolated(leaderNeedsMajority, {
      kind: 'too-few-votes',
      node: node.spec.name,
      term,
      size: this.#size,
      voters: votes.map((vote) => vote.node.spec.name),
      isExact: this.#isFigure2 === true,
      evidence: [
        ...votes.map((vote) => evidence('before', vote, { kind: 'votes', candidate: node.spec.name, term })),
        evidence('mistake', { node, event: this.#clock.event }, { kind: 'becomes-leader', term }),
      ],
    });
  }
}
