import { known } from '../../../base/assert.ts';
import { remembered } from '../../../base/remembered.ts';
import { persistBeforeReply } from '../../../contract/raft.ts';
import type { Rpc } from '../../../harness/network/rpc.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Observer } from '../../../harness/observer.ts';
import { type Clock, evidence, PropertyViolated } from '../../lab-test/failure.ts';
import { showUnsaved, type Unsaved } from '../../lab-test/observations/votes.ts';
import type { ElectionSafety } from './election-safety.ts';
import { asAppendRequest, isSuccess, snapshotIndex } from './figure-2.ts';
import { Doubts } from './learned/doubts.ts';
import { LearnedEntries } from './learned/learned-entries.ts';
import type { MessageReader } from './message-reader.ts';

/** Marks a fact that need not be persisted any more. */
const SETTLED = -1;

class Server {
  /** The event in which the persisted state last changed. */
  persistedIn = 0;
  lastState = '';
  /** A fact (a vote, an entry) → the event in which the server first heard of it. */
  readonly knownSince = new Map<string, number>();
  /** A snapshot covers the log up to this index. */
  snapshotIndex = 0;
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
  readonly #entries: LearnedEntries;
  readonly #votesInDoubt = new Doubts();
  readonly #entriesInDoubt = new Doubts();
  /** True once entries were sent and acknowledged in the paper's words. */
  #usesFigure2 = false;
  /** The same for a snapshot. */
  #namesSnapshots = false;
  /** Nobody does before the part on persistence, whose tests notice if it stays like that. */
  #doesAnybodyPersist = false;

  /** @param group the servers whose elections these are. */
  constructor(clock: Clock, elections: ElectionSafety, group: readonly SimNode[], reader: MessageReader) {
    this.#reader = reader;
    this.#entries = new LearnedEntries(reader.learned);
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
    // The learner sees no replies once the paper's words are known, so it would take an earlier refusal for the success.
    if (!this.#usesFigure2) this.#entriesInDoubt.reconsider(this.#entries.revision);
  }

  onSend(rpc: Rpc): void {
    const append = asAppendRequest(rpc.method, rpc.args);
    for (const fact of append === undefined ? [] : entriesOf(append)) this.#of(rpc.from).settles(fact.key);
    for (const text of this.#learnedFor(rpc)?.textsIn(rpc) ?? []) this.#of(rpc.from).settles(text);
  }

  onReturn(node: SimNode, method: string, args: string, value: string): void {
    if (method !== 'start') return;
    const result = JSON.parse(value) as { index: number; term: number; isLeader?: boolean } | null;
    if (!result?.isLeader) return;
    this.#of(node).settles(entryKey(result.index, result.term));
    if (this.#group.includes(node)) this.#entries.onStart(node, args, result.index, result.term);
  }

  onArrival(rpc: Rpc): void {
    const server = this.#of(rpc.to);
    const { event } = this.#clock;
    const vote = this.#reader.possibleVote(rpc);
    for (const { term, candidateId } of vote === undefined ? this.#reader.unreadVotes(rpc) : [vote])
      server.hears(voteKey(term, candidateId), event);
    const append = asAppendRequest(rpc.method, rpc.args);
    for (const fact of append === undefined ? [] : entriesOf(append)) server.hears(fact.key, event);
    server.snapshotIndex = Math.max(server.snapshotIndex, snapshotIndex(rpc.method, rpc.args) ?? 0);
    this.#namesSnapshots ||= server.snapshotIndex > 0;
    const learned = this.#learnedFor(rpc);
    if (learned === undefined) return;
    learned.onArrival(rpc);
    for (const { index, term } of learned.looseIn(rpc)) server.hears(entryKey(index, term), event);
    // A leader that crashes in `start` tells no place, and the text changes if an entry has a field such as `isCommitted`.
    for (const { text, place } of learned.entriesIn(rpc)) {
      server.hears(text, event);
      if (place !== undefined) server.hears(entryKey(place.index, place.term), event);
    }
  }

  onReply(rpc: Rpc, value: string): void {
    if (!this.#doesAnybodyPersist || !this.#group.includes(rpc.to)) return;
    this.#checkVote(rpc, value);
    const append = asAppendRequest(rpc.method, rpc.args);
    if (append !== undefined && isSuccess(append, value)) {
      this.#usesFigure2 = true;
      const server = this.#of(rpc.to);
      const compacted = this.#namesSnapshots ? server.snapshotIndex : (this.#entries.compacted ?? 0);
      const covered = Math.max(compacted, server.lastApplied);
      const unsaved = entriesOf(append).find(({ index, key }) => index > covered && !server.hasPersisted(key));
      if (unsaved !== undefined) throw this.#violation(rpc.to, unsaved.key, { index: unsaved.index })();
    }
    this.#checkLearnedEntries(rpc, value);
  }

  #checkVote(rpc: Rpc, value: string): void {
    const vote = this.#reader.possibleVote(rpc);
    if (vote === undefined) return;
    const server = this.#of(rpc.to);
    const { term, candidateId } = vote;
    const fact = voteKey(term, candidateId);
    const election = this.#elections.electionOf(rpc.from, term) ?? Number.POSITIVE_INFINITY;
    if (server.hasPersisted(fact) || election <= server.persistedIn) return;
    const violation = this.#violation(rpc.to, fact, { term, candidateId });
    this.#votesInDoubt.add(this.#reader.grantIn(rpc, vote, value), () => {
      throw violation();
    });
  }

  #checkLearnedEntries(rpc: Rpc, value: string): void {
    const learned = this.#learnedFor(rpc);
    if (learned === undefined) return;
    const reply = learned.reply(rpc, value);
    learned.onReply(rpc, reply);
    if (reply === undefined) return;
    const server = this.#of(rpc.to);
    const covered = Math.max(learned.compacted, server.lastApplied);
    for (const { text, place } of learned.entriesIn(rpc)) {
      if (place === undefined || place.index <= covered) continue;
      const key = entryKey(place.index, place.term);
      if (server.hasPersisted(key) || server.hasPersisted(text)) continue;
      const violation = this.#violation(rpc.to, key, { index: place.index });
      this.#entriesInDoubt.add(
        () => learned.isSuccess(reply),
        () => {
          throw violation();
        },
      );
      return;
    }
  }

  /** Undefined for a request that needs no learning, or is not the group's. */
  #learnedFor({ to }: Rpc): LearnedEntries | undefined {
    return this.#usesFigure2 || !this.#group.includes(to) ? undefined : this.#entries;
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

function entryKey(index: number | undefined, term: number | undefined): string {
  return `entry ${index} ${term}`;
}

function entriesOf({ prevLogIndex, entries }: { prevLogIndex: number; entries: { term: number }[] }) {
  return entries.map(({ term }, offset) => {
    const index = prevLogIndex + 1 + offset;
    return { index, key: entryKey(index, term) };
  });
}
