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
      message: `${node.spec.name} is a candidate in term ${term}, in which it has already voted for another server`,
      expected: `a later term: ${node.spec.name} has voted for candidate ${earlier.candidateId} in term ${term}`,
      actual: `${node.spec.name} asks for votes in term ${term}, so it has voted for itself too`,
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
    const isAfterRestart = earlier.incarnation !== incarnation;
    throw new PropertyViolated(voteOnce, {
      message: `${voter.spec.name} voted for two candidates in term ${term}`,
      expected: `no vote for candidate ${candidateId}: ${voter.spec.name} has voted for candidate ${earlier.candidateId} in term ${term}`,
      actual: `${voter.spec.name} granted its vote to candidate ${candidateId} too${isAfterRestart ? ', after a restart' : ''}`,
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
