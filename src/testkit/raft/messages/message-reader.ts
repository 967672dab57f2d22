import type { Sighting } from '../../lab-test/failure.ts';
import { BestFit } from './best-fit.ts';
import { answerTo, type Call, isAcceptedInTerm, isSureEnough, type ReadingCertainty, type SenderRole } from './call.ts';
import { LearnedRequests } from './learned-requests.ts';
import type { Message } from './message.ts';
import { NamedVotes } from './named-votes.ts';
import { hasFieldsOfGrant, namedKind, namedReplyTerm, readNames } from './paper-names.ts';
import type { Step } from './step.ts';

/** The servers that have voted for a candidate. Unless their replies are `named`, all count that are not known to have refused. */
export interface Voters {
  votes: Sighting[];
  certainty: ReadingCertainty;
}

/**
 * Reads the messages of one Raft group as the calls of Figures 2 and 13, in whatever words the program has, and says how sure
 * each reading is. It knows the paper's names from the start. `MessageWatch` teaches it the readings that are learned or
 * likely, and `learnFromStep` the guesses.
 */
export class MessageReader {
  readonly learned: LearnedRequests;
  readonly namedVotes = new NamedVotes();
  readonly #bestFit: BestFit;

  /** @param group the ids of the servers. */
  constructor(group: readonly number[]) {
    this.learned = new LearnedRequests(group);
    this.#bestFit = new BestFit(group);
  }

  /** Changes whenever an earlier reply may turn out to be a grant. */
  get revision(): number {
    return this.learned.grants.revision + Number(this.learned.isConfirmed);
  }

  /** @returns whether earlier messages are guessed differently now. */
  learnFromStep(step: Step): boolean {
    return this.#bestFit.learn(step);
  }

  /**
   * The surest reading of a request. A caller that accepts a guess always gets the guess, because only a guess has all fields of
   * any program, and knows how the log is numbered.
   *
   * @param role limits the reading to a candidate's or a leader's request.
   * @returns undefined if no reading is as sure as needed, or the request is none of the paper's, such as a pre-vote.
   */
  read(message: Message, needed: ReadingCertainty, role?: SenderRole): Call | undefined {
    // A candidate's request may go out so late that its sender already leads.
    if (role === 'leader' && namedKind(message) === 'vote') return undefined;
    if (needed === 'guessed') return this.#bestFit.read(message, role);
    const named = readNames(message, role);
    const call = named !== undefined && !Number.isNaN(named.term) ? named : this.learned.read(message, role);
    return call !== undefined && isSureEnough(call, needed) ? call : undefined;
  }

  /** The term in a reply, if it is named or learned. */
  replyTerm(message: Message, value: string): number | undefined {
    return namedReplyTerm(message, value) ?? this.learned.replyTerm(message, value);
  }

  /**
   * Reads the reply to a vote when it is sent. A grant is named or learned, and confirms the reading of a `likely` request.
   *
   * @returns a function that tells whether the reply is a grant, or returns undefined while that is unknown.
   */
  grantIn(vote: Call, value: string): () => boolean | undefined {
    if (isAcceptedInTerm(vote, value)) return () => true;
    const { learned } = this;
    const isLearned = () => learned.voteTerm(vote.message) === vote.term;
    if (!isLearned() || answerTo(vote, value).isAccepted === false) return () => false;
    // A pre-vote may have the same fields, so only an election shows that this request is the real one.
    if (hasFieldsOfGrant(vote.message, value)) return () => isLearned() && (learned.isConfirmed || undefined);
    const reply = learned.reply(vote.message, value, vote.term);
    return () => isLearned() && learned.grants.isYes(reply);
  }

  /** The votes that a request asks for, or that its copy may turn out to ask for. */
  possibleVotes(message: Message): Pick<Call, 'term' | 'candidateId'>[] {
    const vote = this.read(message, 'likely', 'candidate');
    if (vote !== undefined) return [vote];
    const candidateId = this.learned.positionOf(message.from);
    return this.learned.unreadNumbers(message).map((term) => ({ term, candidateId }));
  }

  /** Undefined unless the requests for votes are named or learned. */
  votersOf(candidate: number, term: number): Voters | undefined {
    const named = this.namedVotes.votersOf(candidate, term);
    if (named !== undefined) return { votes: named, certainty: 'named' };
    const learned = this.learned.votersOf(candidate, term);
    return learned && { votes: learned, certainty: 'learned' };
  }
}
