import { known } from '../../../base/assert.ts';
import { remembered } from '../../../base/remembered.ts';
import type { Rpc } from '../../../harness/network/rpc.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Observer } from '../../../harness/observer.ts';
import { type Clock, evidence, PropertyViolated } from '../../lab-test/failure.ts';
import { persistBeforeReply } from '../contract.ts';
import { Doubts } from '../messages/doubts.ts';
import { type CarriedEntry, EntryReader, type Place } from '../messages/entry-reader.ts';
import { messageOf } from '../messages/message.ts';
import type { MessageReader } from '../messages/message-reader.ts';
import { showUnsaved, type Unsaved } from '../observations/votes.ts';
import type { ElectionSafety } from './election-safety.ts';

/** Marks a fact that need not be persisted any more. */
const SETTLED = -1;

class Server {
  /** The event in which the persisted state last changed. */
  persistedIn = 0;
  lastState = '';
  /** A fact (a vote, an entry) → the event in which the server first heard of it. */
  readonly knownSince = new Map<string, number>();
  /**
   * The last index that the server has applied. An entry acknowledged up to there is the one that was applied, or
   * something worse is wrong.
   */
  lastApplied = 0;

  hears(fact: string, event: number): void {
    if (!this.knownSince.has(fact)) this.knownSince.set(fact, event);
  }

  settles(fact: string): void {
    this.knownSince.set(fact, SETTLED);
  }

  /** Has the persisted state changed since the server first heard of the fact? Settles it if so. */
  hasPersisted(fact: string): boolean {
    if ((this.knownSince.get(fact) ?? SETTLED) > this.persistedIn) return false;
    this.settles(fact);
    return true;
  }
}

/**
 * A reply that grants a vote or acknowledges entries must come after the server's persisted state has changed.
 *
 * Sound for any correct server: a vote or an entry that it first heard of at event n cannot be part of a state that
 * was last written before n. What the server put into its log itself does not count as heard.
 */
export class PersistBeforeReply implements Observer {
  readonly #of = remembered((_node: SimNode) => new Server());
  readonly #group: readonly SimNode[];
  readonly #clock: Clock;
  readonly #elections: ElectionSafety;
  readonly #reader: MessageReader;
  readonly #entries: EntryReader;
  readonly #votesInDoubt = new Doubts();
  readonly #entriesInDoubt = new Doubts();
  /** Nobody does before the part on persistence, whose tests notice if it stays like that. */
  #doesAnybodyPersist = false;

  /** @param group the servers whose elections these are. */
  constructor(clock: Clock, elections: ElectionSafety, group: readonly SimNode[], reader: MessageReader) {
    this.#reader = reader;
    this.#entries = new EntryReader(reader, group);
    this.#group = group;
    this.#clock = clock;
    this.#elections = elections;
  }

  onPersist(node: SimNode, state: string, snapshot: string | undefined): void {
    this.#doesAnybodyPersist = true;
    if (snapshot) this.#entries.onSnapshot();
    const server = this.#of(node);
    if (state === server.lastState) return;
    server.lastState = state;
    server.persistedIn = this.#clock.event;
  }

  onBoot(node: SimNode): void {
    this.#of(node).lastApplied = 0;
  }

  onRole(): void {
    this.#votesInDoubt.reconsider(this.#reader.revision);
  }

  onApply(node: SimNode, index: number, command: string): void {
    this.#of(node).lastApplied = index;
    this.#entries.onApply(node, index, command);
    this.#entriesInDoubt.reconsider(this.#entries.revision);
  }

  onSend(rpc: Rpc): void {
    for (const fact of this.#entries.readSent(rpc).flatMap(factsOf)) this.#of(rpc.from).settles(fact);
  }

  onReturn(node: SimNode, method: string, args: string, value: string): void {
    if (method !== 'start') return;
    const result = JSON.parse(value) as { index: number; term: number; isLeader?: boolean } | null;
    if (!result?.isLeader) return;
    this.#of(node).settles(entryKey(result));
    this.#entries.onStart(node, args, result.index, result.term);
  }

  onArrival(rpc: Rpc): void {
    const server = this.#of(rpc.to);
    const { event } = this.#clock;
    for (const { term, candidateId } of this.#reader.possibleVotes(messageOf(rpc)))
      server.hears(voteKey(term, candidateId), event);
    for (const fact of this.#entries.readArrived(rpc).flatMap(factsOf)) server.hears(fact, event);
  }

  onReply(rpc: Rpc, value: string): void {
    if (!this.#doesAnybodyPersist || !this.#group.includes(rpc.to)) return;
    this.#checkVote(rpc, value);
    this.#checkEntries(rpc, value);
  }

  #checkVote(rpc: Rpc, value: string): void {
    const vote = this.#reader.read(messageOf(rpc), 'likely', 'candidate');
    if (vote === undefined) return;
    const server = this.#of(rpc.to);
    const { term, candidateId } = vote;
    const fact = voteKey(term, candidateId);
    const election = this.#elections.electionOf(rpc.from, term) ?? Number.POSITIVE_INFINITY;
    if (server.hasPersisted(fact) || election <= server.persistedIn) return;
    const violation = this.#violation(rpc.to, fact, { term, candidateId });
    this.#votesInDoubt.add(this.#reader.grantIn(vote, value), () => {
      throw violation();
    });
  }

  #checkEntries(rpc: Rpc, value: string): void {
    const acknowledgment = this.#entries.readReply(rpc, value);
    if (acknowledgment === undefined) return;
    const server = this.#of(rpc.to);
    const covered = Math.max(acknowledgment.compacted, server.lastApplied);
    for (const entry of acknowledgment.entries) {
      const { place } = entry;
      if (place === undefined || place.index <= covered) continue;
      if (factsOf(entry).some((fact) => server.hasPersisted(fact))) continue;
      const violation = this.#violation(rpc.to, entryKey(place), { index: place.index });
      this.#entriesInDoubt.add(acknowledgment.isSuccess, () => {
        throw violation();
      });
      return;
    }
  }

  /** @returns what makes the violation by the present reply. Most replies turn out to be refusals, and need none. */
  #violation(node: SimNode, fact: string, unsaved: Unsaved): () => PropertyViolated {
    const what = showUnsaved(unsaved);
    const heardIn = known(this.#of(node).knownSince.get(fact), `event in which ${node.spec.name} learned ${what}`);
    const { event } = this.#clock;
    return () =>
      new PropertyViolated(persistBeforeReply, {
        kind: 'unsaved-reply',
        node: node.spec.name,
        unsaved,
        heard: heardIn,
        replied: event,
        evidence: [
          ...(heardIn < event ? [evidence('before', { node, event: heardIn }, { kind: 'hears-of', unsaved })] : []),
          evidence('mistake', { node, event }, { kind: 'replies-unsaved', unsaved }),
        ],
      });
  }
}

function voteKey(term: number, candidateId: number): string {
  return `vote ${term} ${candidateId}`;
}

function entryKey({ index, term }: Place): string {
  return `entry ${index} ${term}`;
}

/**
 * An entry is known by its place and by its text. Neither is enough: a leader that crashes in `start` tells no place, and the
 * text changes if an entry has a field such as `isCommitted`.
 */
function factsOf({ place, text }: CarriedEntry): string[] {
  return [place && entryKey(place), text].filter((fact) => fact !== undefined);
}
