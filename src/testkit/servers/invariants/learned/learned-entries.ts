import { remembered } from '../../../../base/remembered.ts';
import type { Rpc } from '../../../../harness/network/rpc.ts';
import type { SimNode } from '../../../../harness/nodes/sim-node.ts';
import { type Contents, contentsOf, requestContents } from './contents.ts';
import type { LearnedRequests } from './learned-requests.ts';
import { type Reply, YesPattern } from './yes-pattern.ts';

/** An element of a list in a request. */
export interface CarriedEntry {
  text: string;
  /** What `start` returned for its command. Undefined for a no-op, or if it could be one of several entries. */
  place: Place | undefined;
}

export interface Place {
  index: number;
  term: number;
  /** JSON. */
  command: string;
}

/** The requests that have brought a command to a server. */
interface Deliveries {
  unanswered: number;
  /** The first reply. Null if a later one was different. */
  reply?: Reply | null;
}

/** A number that is the same in the first yes and in the second may be a constant. After one yes, every number is. */
const INDICES_MIN = 2;

/**
 * Recognizes log entries by their commands, which the test has chosen. A server that applies an entry has accepted one of the
 * requests that carried it. So if it gave them all the same reply, that reply means success.
 */
export class LearnedEntries {
  readonly #requests: LearnedRequests;
  readonly #successes = new YesPattern();
  /** The first indices that these successes were about. */
  readonly #indices = new Set<number>();
  /** By command. A test may submit a command several times. */
  readonly #places = new Map<unknown, Place[]>();
  readonly #entries = new WeakMap<Contents, CarriedEntry[]>();
  /** By server and command. Null: the server has accepted that command from the test, or has applied it. */
  readonly #deliveriesTo = remembered((_server: SimNode) => new Map<string, Deliveries | null>());
  /** The greatest index that any server has applied, and the same when the last snapshot was saved. */
  #applied = 0;
  #compacted = 0;

  constructor(requests: LearnedRequests) {
    this.#requests = requests;
  }

  get revision(): number {
    return this.#successes.revision + this.#indices.size;
  }

  /** No snapshot covers a later index. */
  get compacted(): number {
    return this.#compacted;
  }

  /** The texts of a request's entries. Their places may still be unknown, because `start` has not yet returned. */
  textsIn({ args }: Rpc): string[] {
    return (requestContents(args)?.lists ?? []).flat().map((entry) => JSON.stringify(entry));
  }

  /** The entries of a request that has arrived. */
  entriesIn({ args }: Rpc): readonly CarriedEntry[] {
    const contents = requestContents(args);
    if (contents === undefined || contents.lists.length === 0) return [];
    let entries = this.#entries.get(contents);
    if (entries === undefined) {
      entries = contents.lists.flat().map((entry) => ({ text: JSON.stringify(entry), place: this.#placeOf(entry) }));
      this.#entries.set(contents, entries);
    }
    return entries;
  }

  /** The entries that a request may carry outside its lists. They are not judged, but their receiver has heard of them. */
  looseIn({ args }: Rpc): Place[] {
    const contents = requestContents(args);
    return contents === undefined ? [] : this.#placesIn(contents);
  }

  /** Reads a reply that is being sent now. @returns undefined if the request has no entry that can be judged. */
  reply(rpc: Rpc, value: string): Reply | undefined {
    const index = this.entriesIn(rpc).findLast(({ place }) => place !== undefined)?.place?.index;
    const contents = requestContents(rpc.args);
    // A follower may ignore a snapshot, and with it the entries that come in the same request.
    if (index === undefined || contents === undefined || (contents.hasData && this.#compacted > 0)) return undefined;
    const term = this.#requests.ledIn(rpc.from);
    return [...contents.numbers.values()].includes(term) ? this.#requests.reply(rpc, value, term, index) : undefined;
  }

  isSuccess(reply: Reply): boolean | undefined {
    if (!this.#requests.answersInReplies) return false;
    const isYes = this.#successes.isYes(reply);
    return isYes && this.#indices.size < INDICES_MIN ? undefined : isYes;
  }

  onStart(leader: SimNode, args: string, index: number, term: number): void {
    const [command] = JSON.parse(args) as unknown[];
    if (typeof command !== 'string' && typeof command !== 'number') return;
    const place = { index, term, command: JSON.stringify(command) };
    this.#places.set(command, [...(this.#places.get(command) ?? []), place]);
    this.#deliveriesTo(leader).set(place.command, null);
  }

  onArrival(rpc: Rpc): void {
    const deliveries = this.#deliveriesTo(rpc.to);
    for (const { place } of this.entriesIn(rpc)) {
      if (place === undefined) continue;
      const earlier = deliveries.get(place.command);
      if (earlier === undefined) deliveries.set(place.command, { unanswered: 1 });
      else if (earlier !== null) earlier.unanswered++;
    }
  }

  onReply(rpc: Rpc, reply: Reply | undefined): void {
    const deliveries = this.#deliveriesTo(rpc.to);
    for (const { place } of this.entriesIn(rpc)) {
      const earlier = place && deliveries.get(place.command);
      if (!earlier) continue;
      earlier.unanswered--;
      if (earlier.reply === undefined) earlier.reply = reply ?? null;
      else if (earlier.reply?.value !== reply?.value) earlier.reply = null;
    }
  }

  onApply(node: SimNode, index: number, command: string): void {
    this.#applied = Math.max(this.#applied, index);
    const deliveries = this.#deliveriesTo(node);
    const { unanswered, reply } = deliveries.get(command) ?? {};
    deliveries.set(command, null);
    // Of a command that was submitted twice, the server may have got the other entry.
    if (unanswered !== 0 || !reply || this.#places.get(JSON.parse(command))?.length !== 1) return;
    this.#successes.learn(reply);
    if (this.#indices.size < INDICES_MIN) this.#indices.add(reply.index);
  }

  onSnapshot(): void {
    this.#compacted = this.#applied;
  }

  #placeOf(entry: unknown): Place | undefined {
    if (typeof entry !== 'object' || entry === null) return undefined;
    const contents = contentsOf(entry);
    const terms = [...contents.numbers.values()];
    const places = this.#placesIn(contents).filter(({ term }) => terms.includes(term));
    return places.length === 1 ? places[0] : undefined;
  }

  #placesIn({ numbers, others }: Contents): Place[] {
    return [...numbers.values(), ...others.values()].flatMap((value) => this.#places.get(value) ?? []);
  }
}
