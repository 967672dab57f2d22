import { voteOnce } from '../../../contract/raft.ts';
import type { Rpc } from '../../../harness/network/rpc.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Observer } from '../../../harness/observer.ts';
import { type Clock, evidence } from '../../lab-test/evidence.ts';
import { PropertyViolated } from '../../lab-test/failure.ts';
import type { ElectionSafety } from './election-safety.ts';
import { Doubts } from './learned/doubts.ts';
import { MessageReader } from './message-reader.ts';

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
  readonly #votes = new Map<SimNode, Map<number, Vote>>();
  readonly #clock: Clock;
  readonly #elections: ElectionSafety;
  readonly #reader: MessageReader;
  readonly #doubts = new Doubts();

  constructor(clock: Clock, elections: ElectionSafety, reader: MessageReader = new MessageReader()) {
    this.#reader = reader;
    this.#clock = clock;
    this.#elections = elections;
  }

  /** A candidate has voted for itself. A server in Go breaks this if it reads its term in one critical section, and raises it in the next. */
  checkCandidacy(rpc: Rpc): void {
    const node = rpc.from;
    const request = this.#reader.vote(rpc);
    const earlier = request && this.#votes.get(node)?.get(request.term);
    if (request === undefined || earlier === undefined || earlier.isLate) return;
    if (earlier.candidateId === request.candidateId) return;
    const { term } = request;
    throw new PropertyViolated(voteOnce, {
      kind: 'two-votes',
      node: node.spec.name,
      term,
      first: { candidateId: earlier.candidateId, event: earlier.event },
      second: { candidateId: request.candidateId, event: this.#clock.event },
      isCandidacy: true,
      isAfterRestart: earlier.incarnation !== node.incarnation,
      evidence: [
        evidence(
          'before',
          { node, event: earlier.event },
          `votes for candidate ${earlier.candidateId} in term ${term}`,
        ),
        evidence('mistake', { node, event: this.#clock.event }, `asks for votes in term ${term}`),
      ],
    });
  }

  onReply(rpc: Rpc, value: string): void {
    const request = this.#reader.possibleVote(rpc);
    if (request === undefined) return;
    const { term, candidateId } = request;
    const isLate = this.#elections.electionOf(rpc.from, term) !== undefined;
    const vote = { candidateId, incarnation: rpc.to.incarnation, event: this.#clock.event, isLate };
    this.#doubts.add(this.#reader.grantIn(rpc, request, value), () => this.#count(rpc.to, term, vote));
  }

  /** An election may show that earlier replies were grants. */
  onRole(): void {
    this.#doubts.reconsider(this.#reader.revision);
  }

  #count(voter: SimNode, term: number, vote: Vote): void {
    const votes = this.#votes.get(voter) ?? new Map<number, Vote>();
    this.#votes.set(voter, votes);
    const other = votes.get(term) ?? vote;
    const [earlier, { candidateId, incarnation, event, isLate }] =
      other.event <= vote.event ? [other, vote] : [vote, other];
    votes.set(term, earlier);
    if (earlier.candidateId === candidateId || isLate) return;
    throw new PropertyViolated(voteOnce, {
      kind: 'two-votes',
      node: voter.spec.name,
      term,
      first: { candidateId: earlier.candidateId, event: earlier.event },
      second: { candidateId, event },
      isCandidacy: false,
      isAfterRestart: earlier.incarnation !== incarnation,
      evidence: [
        evidence(
          'before',
          { node: voter, event: earlier.event },
          `votes for candidate ${earlier.candidateId} in term ${term}`,
        ),
        evidence('mistake', { node: voter, event }, `also votes for candidate ${candidateId} in term ${term}`),
      ],
    });
  }
}
