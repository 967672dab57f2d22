import { voteOnce } from '../../../contract/raft.ts';
import type { Rpc } from '../../../harness/network/rpc.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Observer } from '../../../harness/observer.ts';
import { type Clock, evidence } from '../../lab-test/evidence.ts';
import { PropertyViolated } from '../../lab-test/failure.ts';
import type { ElectionSafety } from './election-safety.ts';
import { asVoteRequest, isGranted } from './figure-2.ts';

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

  constructor(clock: Clock, elections: ElectionSafety) {
    this.#clock = clock;
    this.#elections = elections;
  }

  /** A candidate has voted for itself. A server in Go breaks this if it reads its term in one critical section, and raises it in the next. */
  checkCandidacy({ from: node, method, args }: Rpc): void {
    const request = asVoteRequest(method, args);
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
    const request = asVoteRequest(rpc.method, rpc.args);
    if (request === undefined || !isGranted(request, value)) return;
    const voter = rpc.to;
    const votes = this.#votes.get(voter) ?? new Map<number, Vote>();
    this.#votes.set(voter, votes);
    const { term, candidateId } = request;
    const { event } = this.#clock;
    const earlier = votes.get(term);
    const isLate = this.#elections.electionOf(rpc.from, term) !== undefined;
    if (earlier === undefined) {
      votes.set(term, { candidateId, incarnation: voter.incarnation, event, isLate });
    } else if (earlier.candidateId !== candidateId && !isLate) {
      const isAfterRestart = earlier.incarnation !== voter.incarnation;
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
}
