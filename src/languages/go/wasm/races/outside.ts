import { type Clock, join } from './clock.ts';

/** No message that a server gets so soon after a reply can be its consequence (`network/profile.ts`). */
const ROUND_TRIP_MS = 2;
/** A request is known by its receiver, its length, and so many characters. Requests that look alike are one. */
const KEY_CHARS = 96;

/** @param codeAt the request's characters. */
export function requestKey(to: number, length: number, codeAt: (index: number) => number): number {
  let hash = Math.imul(to + 1, 0x9e3779b1) ^ length;
  for (let index = Math.min(length, KEY_CHARS) - 1; index >= 0; index--)
    hash = Math.imul(hash ^ codeAt(index), 0x01000193);
  return hash >> 2;
}

/**
 * The happens-before edges that leave a program and come back: through the tester, and through other nodes.
 *
 * The course's labrpc has more of them. Its one channel also orders requests that never arrive, and so hides the race of
 * a leader that overwrites the entries of such a request.
 */
export class Outside {
  /** Constructors, the tester's calls and applies come one after the other. */
  readonly tester: Clock = [];
  /** Everything that a message may be a consequence of. */
  readonly #network: Clock = [];
  /** Requests that have not arrived, by {@link requestKey}. */
  readonly #requests = new Map<number, Clock>();
  /** Replies that are too recent to have had consequences, oldest first. */
  readonly #replies: { atMs: number; clock: Clock }[] = [];

  /** All later messages come after this clock. */
  publish(clock: Clock): void {
    join(this.#network, clock);
  }

  request(key: number, clock: Clock): void {
    const known = this.#requests.get(key);
    if (known === undefined) this.#requests.set(key, clock.slice());
    else join(known, clock);
  }

  onArrived(key: number): void {
    join(this.#network, this.#requests.get(key));
    this.#requests.delete(key);
  }

  reply(atMs: number, clock: Clock): void {
    const last = this.#replies.at(-1);
    if (last?.atMs === atMs) join(last.clock, clock);
    else this.#replies.push({ atMs, clock: clock.slice() });
  }

  /** The clock of a message that arrives now. */
  heardAt(nowMs: number): Clock {
    const replies = this.#replies;
    while (replies.length > 0 && replies[0]!.atMs + ROUND_TRIP_MS <= nowMs) join(this.#network, replies.shift()?.clock);
    return this.#network;
  }
}
