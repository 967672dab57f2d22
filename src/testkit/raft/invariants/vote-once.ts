import { remembered } from '../../../base/remembered.ts';
import type { Rpc } from '../../../harness/network/rpc.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Observer } from '../../../harness/observer.ts';
import type { Action } from '../../lab-test/actions/action.ts';
import { type Clock, evidence, PropertyViolated } from '../../lab-test/failure.ts';
import { voteOnce } from '../contract.ts';
import { Doubts } from '../messages/doubts.ts';
import { messageOf } from '../messages/message.ts';
import type { MessageReader } from '../messages/message-reader.ts';
import type { ElectionSafety } from './election-safety.ts';

interface Vote {
  candidateId: number;
  incarnation: number;
  event: number;
  /** Had the candidate been elected already? */
  isLate: boolean;
}

/** A server never grants its vote of one term to two candidates, whatever becomes of its replies. */
export class VoteOnce implements Observer {
  /** Per server: term → the candidate that was granted the vote, and in which incarnation. */
  readonly #votesOf = remembered((_voter: SimNode) => new Map<number, Vote>());
  readonly #clock: Clock;
  readonly #elections: ElectionSafety;
  readonly #reader: MessageReader;
  readonly #doubts = new Doubts();

  constructor(clock: Clock, elections: ElectionSafety, reader: MessageReader) {
    this.#reader = reader;
    this.#clock = clock;
    this.#elections = elections;
  }

  /** A candidate has voted for itself. A server in Go breaks this if it reads its term in one critical section, and raises it in the next. */
  checkCandidacy(rpc: Rpc): void {
    const node = rpc.from;
    const request = this.#reader.read(messageOf(rpc), 'learned', 'candidate');
    const earlier = request && this.#votesOf(node).get(request.term);
    if (request === undefined || earlier === undefined || earlier.isLate) return;
    if (earlier.candidateId === request.candidateId) return;
    const own = {
      candidateId: request.candidateId,
      incarnation: node.incarnation,
      event: this.#clock.event,
      isLate: false,
    };
    throw twoVotes(node, request.term, [earlier, own], { isCandidacy: true });
  }

  onReply(rpc: Rpc, value: string): void {
    const request = this.#reader.read(messageOf(rpc), 'likely', 'candidate');
    if (request === undefined) return;
    const { term, candidateId } = request;
    const isLate = this.#elections.electionOf(rpc.from, term) !== undefined;
    const vote = { candidateId, incarnation: rpc.to.incarnation, event: this.#clock.event, isLate };
    this.#doubts.add(this.#reader.grantIn(request, value), () => this.#count(rpc.to, term, vote));
  }

  /** An election may show that earlier replies were grants. */
  onRole(): void {
    this.#doubts.reconsider(this.#reader.revision);
  }

  #count(voter: SimNode, term: number, vote: Vote): void {
    const votes = this.#votesOf(voter);
    const other = votes.get(term) ?? vote;
    const [earlier, later] = other.event <= vote.event ? [other, vote] : [vote, other];
    votes.set(term, earlier);
    if (earlier.candidateId !== later.candidateId && !later.isLate) throw twoVotes(voter, term, [earlier, later]);
  }
}

function twoVotes(
  node: SimNode,
  term: number,
  [first, second]: [Vote, Vote],
  { isCandidacy = false } = {},
): PropertyViolated {
  const again: Action = isCandidacy
    ? { kind: 'asks-for-votes', term }
    : { kind: 'votes-again', candidate: `candidate ${second.candidateId}`, term };
  return new PropertyViolated(voteOnce, {
    kind: 'two-votes',
    node: node.spec.name,
    term,
    first,
    second,
    isCandidacy,
    isAfterRestart: first.incarnation !== second.incarnation,
    evidence: [
      evidence(
        'before',
        { node, event: first.event },
        { kind: 'votes', candidate: `candidate ${first.candidateId}`, term },
      ),
      evidence('mistake', { node, event: second.event }, again),
    ],
  });
}
