import { remembered } from '../../../base/remembered.ts';
import type { Sighting } from '../../lab-test/failure.ts';
import { answerTo } from './call.ts';
import type { Message } from './message.ts';
import { namedKind, readNames } from './paper-names.ts';

/**
 * The votes that were granted in the paper's words. The term in a reply does not matter: some servers tell the term in which
 * they were when the request came.
 */
export class NamedVotes {
  /** By candidate and term: the voters, and when they voted. A server may ask again for votes of a term that it has given up. */
  readonly #votesFor = remembered((_candidate: number) => remembered((_term: number) => new Map<number, Sighting>()));
  /** Have all requests for votes and their replies had the paper's names? Undefined before the first of them. */
  #areAllNamed: boolean | undefined;

  /** Undefined if votes may have been granted in other words. */
  votersOf(candidate: number, term: number): Sighting[] | undefined {
    return this.#areAllNamed ? [...this.#votesFor(candidate)(term).values()] : undefined;
  }

  onSend(message: Message): void {
    if (namedKind(message) === 'vote' && readNames(message) === undefined) this.#areAllNamed = false;
  }

  onReply(message: Message, value: string, sighting: Sighting): void {
    const call = readNames(message, 'candidate');
    if (call === undefined) return;
    const { isAccepted } = answerTo(call, value);
    this.#areAllNamed = isAccepted !== undefined && this.#areAllNamed !== false;
    const votes = this.#votesFor(message.from)(call.term);
    if (isAccepted && !votes.has(message.to)) votes.set(message.to, sighting);
  }
}
