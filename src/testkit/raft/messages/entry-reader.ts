import { remembered } from '../../../base/remembered.ts';
import type { Rpc } from '../../../harness/network/rpc.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { type Call, isAcceptedInTerm, termIn } from './call.ts';
import { type Contents, contentsOf, requestContents } from './contents.ts';
import type { LearnedRequests } from './learned-requests.ts';
import { messageOf } from './message.ts';
import type { MessageReader } from './message-reader.ts';
import { readNames } from './paper-names.ts';
import { type Reply, YesPattern } from './yes-pattern.ts';

/** An entry in a request. */
export interface CarriedEntry {
  /** JSON. An entry that is read by the paper's names needs none. */
  text?: string;
  /** Undefined for a learned entry that is a no-op, or that could be one of several entries. */
  place?: Place | undefined;
}

export interface Place {
  index: number;
  term: number;
}

/** A reply that may acknowledge entries. Its reading is named or learned. */
export interface Acknowledgment {
  entries: readonly CarriedEntry[];
  /** No snapshot of the follower covers a later index. */
  compacted: number;
  /** Undefined while that is unknown. */
  isSuccess(): boolean | undefined;
}

/** The place that `start` has returned for a command. */
interface Started extends Place {
  /** JSON. */
  command: string;
}

/** An element of a list in a request. */
interface ListedEntry {
  text: string;
  place: Started | undefined;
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
 * Reads the entries in a group's requests, and the replies to them. Until a success has come in the paper's words, it also
 * recognizes entries by their commands, which the test has chosen. A server that applies an entry has accepted one of the
 * requests that carried it. So if it gave them all the same reply, that reply means success.
 */
export class EntryReader {
  readonly #requests: LearnedRequests;
  readonly #group: readonly SimNode[];
  /** True once entries were sent and acknowledged in the paper's words. */
  #areEntriesNamed = false;
  /** By server: the greatest index of an InstallSnapshot in the paper's words that has reached it. */
  readonly #namedSnapshots = new Map<SimNode, number>();
  readonly #successes = new YesPattern();
  /** The first indices that these successes were about. */
  readonly #indices = new Set<number>();
  /** By command. A test may submit a command several times. */
  readonly #places = new Map<unknown, Started[]>();
  readonly #entries = new WeakMap<Contents, ListedEntry[]>();
  /** By server and command. Null: the server has accepted that command from the test, or has applied it. */
  readonly #deliveriesTo = remembered((_server: SimNode) => new Map<string, Deliveries | null>());
  /** The greatest index that any server has applied, and the same when the last snapshot was saved. */
  #applied = 0;
  #compacted = 0;

  constructor(reader: MessageReader, group: readonly SimNode[]) {
    this.#requests = reader.learned;
    this.#group = group;
  }

  /** Changes whenever an earlier reply may turn out to be a success. */
  get revision(): number {
    return this.#successes.revision + this.#indices.size;
  }

  /** The entries of a request that is being sent. Learned ones have no place yet, because `start` may not have returned. */
  readSent(rpc: Rpc): CarriedEntry[] {
    const named = namedEntries(readNames(messageOf(rpc), 'leader'));
    const lists = this.#learnsFrom(rpc) ? (requestContents(rpc.args)?.lists ?? []) : [];
    return [...named, ...lists.flat().map((entry) => ({ text: JSON.stringify(entry) }))];
  }

  /** The entries that a request may carry. Those outside its lists are never acknowledged, but its receiver has heard of them. */
  readArrived(rpc: Rpc): CarriedEntry[] {
    const call = readNames(messageOf(rpc), 'leader');
    if (call?.kind === 'snapshot' && call.index > (this.#namedSnapshots.get(rpc.to) ?? 0))
      this.#namedSnapshots.set(rpc.to, call.index);
    const named = namedEntries(call);
    const contents = this.#learnsFrom(rpc) ? requestContents(rpc.args) : undefined;
    if (contents === undefined) return named;
    this.#countDelivery(rpc);
    return [...named, ...this.#placesIn(contents).map((place) => ({ place })), ...this.#listedIn(rpc)];
  }

  /** Reads a reply that is being sent. @returns undefined if it acknowledges no entry that can be judged. */
  readReply(rpc: Rpc, value: string): Acknowledgment | undefined {
    const call = readNames(messageOf(rpc), 'leader');
    if (call !== undefined && call.entries.length > 0 && isAcceptedInTerm(call, value)) {
      this.#areEntriesNamed = true;
      const compacted = this.#namedSnapshots.size > 0 ? (this.#namedSnapshots.get(rpc.to) ?? 0) : this.#compacted;
      return { entries: namedEntries(call), compacted, isSuccess: () => true };
    }
    if (!this.#learnsFrom(rpc)) return undefined;
    const reply = this.#replyTo(rpc, value);
    this.#countReply(rpc, reply);
    if (reply === undefined) return undefined;
    return { entries: this.#listedIn(rpc), compacted: this.#compacted, isSuccess: () => this.#isSuccess(reply) };
  }

  onStart(leader: SimNode, args: string, index: number, term: number): void {
    if (!this.#group.includes(leader)) return;
    const [command] = JSON.parse(args) as unknown[];
    if (typeof command !== 'string' && typeof command !== 'number') return;
    const place = { index, term, command: JSON.stringify(command) };
    this.#places.set(command, [...(this.#places.get(command) ?? []), place]);
    this.#deliveriesTo(leader).set(place.command, null);
  }

  onApply(node: SimNode, index: number, command: string): void {
    this.#applied = Math.max(this.#applied, index);
    // No replies are counted once the paper's words are known, so an earlier refusal would be taken for the success.
    if (this.#areEntriesNamed) return;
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

  #learnsFrom({ to }: Rpc): boolean {
    return !this.#areEntriesNamed && this.#group.includes(to);
  }

  /** The elements of the lists in a request that has arrived. */
  #listedIn({ args }: Rpc): readonly ListedEntry[] {
    const contents = requestContents(args);
    if (contents === undefined || contents.lists.length === 0) return [];
    let entries = this.#entries.get(contents);
    if (entries === undefined) {
      entries = contents.lists.flat().map((entry) => ({ text: JSON.stringify(entry), place: this.#placeOf(entry) }));
      this.#entries.set(contents, entries);
    }
    return entries;
  }

  #replyTo(rpc: Rpc, value: string): Reply | undefined {
    const index = this.#listedIn(rpc).findLast(({ place }) => place !== undefined)?.place?.index;
    const contents = requestContents(rpc.args);
    // A follower may ignore a snapshot, and with it the entries that come in the same request.
    if (index === undefined || contents === undefined || (contents.hasData && this.#compacted > 0)) return undefined;
    const term = this.#requests.ledIn(rpc.from.id);
    if (![...contents.numbers.values()].includes(term)) return undefined;
    return this.#requests.reply(messageOf(rpc), value, term, index);
  }

  #isSuccess(reply: Reply): boolean | undefined {
    if (!this.#requests.answersInReplies) return false;
    const isYes = this.#successes.isYes(reply);
    return isYes && this.#indices.size < INDICES_MIN ? undefined : isYes;
  }

  #countDelivery(rpc: Rpc): void {
    const deliveries = this.#deliveriesTo(rpc.to);
    for (const { place } of this.#listedIn(rpc)) {
      if (place === undefined) continue;
      const earlier = deliveries.get(place.command);
      if (earlier === undefined) deliveries.set(place.command, { unanswered: 1 });
      else if (earlier !== null) earlier.unanswered++;
    }
  }

  #countReply(rpc: Rpc, reply: Reply | undefined): void {
    const deliveries = this.#deliveriesTo(rpc.to);
    for (const { place } of this.#listedIn(rpc)) {
      const earlier = place && deliveries.get(place.command);
      if (!earlier) continue;
      earlier.unanswered--;
      if (earlier.reply === undefined) earlier.reply = reply ?? null;
      else if (earlier.reply?.value !== reply?.value) earlier.reply = null;
    }
  }

  #placeOf(entry: unknown): Started | undefined {
    if (typeof entry !== 'object' || entry === null) return undefined;
    const contents = contentsOf(entry);
    const terms = [...contents.numbers.values()];
    const places = this.#placesIn(contents).filter(({ term }) => terms.includes(term));
    return places.length === 1 ? places[0] : undefined;
  }

  #placesIn({ numbers, others }: Contents): Started[] {
    return [...numbers.values(), ...others.values()].flatMap((value) => this.#places.get(value) ?? []);
  }
}

function namedEntries(call: Call | undefined): CarriedEntry[] {
  if (call === undefined) return [];
  return call.entries.map((_, offset) => {
    const index = call.index + 1 + offset;
    return { place: { index, term: termIn(call, index) } };
  });
}
