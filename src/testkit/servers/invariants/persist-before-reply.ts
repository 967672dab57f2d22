import { known } from '../../../base/assert.ts';
import { persistBeforeReply } from '../../../contract/raft.ts';
import type { Rpc } from '../../../harness/network/rpc.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Observer } from '../../../harness/observer.ts';
import { type Clock, evidence } from '../../lab-test/evidence.ts';
import { PropertyViolated } from '../../lab-test/failure.ts';
import type { ElectionSafety } from './election-safety.ts';
import { asAppendRequest, asVoteRequest, isGranted, isSuccess, snapshotIndex } from './figure-2.ts';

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
  readonly #servers = new Map<SimNode, Server>();
  readonly #group: readonly SimNode[] | undefined;
  readonly #clock: Clock;
  readonly #elections: ElectionSafety;
  /** Nobody does before the part on persistence, whose tests notice if it stays like that. */
  #doesAnybodyPersist = false;

  /** @param group the servers whose elections these are; absent: all nodes. */
  constructor(clock: Clock, elections: ElectionSafety, group?: readonly SimNode[]) {
    this.#group = group;
    this.#clock = clock;
    this.#elections = elections;
  }

  onPersist(node: SimNode, state: string): void {
    this.#doesAnybodyPersist = true;
    const server = this.#of(node);
    if (state === server.lastState) return;
    server.lastState = state;
    server.persistedIn = this.#clock.event;
  }

  onBoot(node: SimNode): void {
    this.#of(node).lastApplied = 0;
  }

  onApply(node: SimNode, index: number): void {
    this.#of(node).lastApplied = index;
  }

  onSend(rpc: Rpc): void {
    const append = asAppendRequest(rpc.method, rpc.args);
    for (const fact of append === undefined ? [] : entriesOf(append)) this.#of(rpc.from).settles(fact.key);
  }

  onReturn(node: SimNode, method: string, _args: string, value: string): void {
    if (method !== 'start') return;
    const result = JSON.parse(value) as { index?: number; term?: number; isLeader?: boolean } | null;
    if (result?.isLeader) this.#of(node).settles(entryKey(result.index, result.term));
  }

  onArrival(rpc: Rpc): void {
    const server = this.#of(rpc.to);
    const { event } = this.#clock;
    const vote = asVoteRequest(rpc.method, rpc.args);
    if (vote !== undefined) server.hears(voteKey(vote.term, vote.candidateId), event);
    const append = asAppendRequest(rpc.method, rpc.args);
    for (const fact of append === undefined ? [] : entriesOf(append)) server.hears(fact.key, event);
    server.snapshotIndex = Math.max(server.snapshotIndex, snapshotIndex(rpc.method, rpc.args) ?? 0);
  }

  onReply(rpc: Rpc, value: string): void {
    if (!this.#doesAnybodyPersist || this.#group?.includes(rpc.to) === false) return;
    const server = this.#of(rpc.to);
    const vote = asVoteRequest(rpc.method, rpc.args);
    if (vote !== undefined && isGranted(vote, value)) {
      const { term, candidateId } = vote;
      const fact = voteKey(term, candidateId);
      const election = this.#elections.electionOf(rpc.from, term) ?? Number.POSITIVE_INFINITY;
      if (!server.hasPersisted(fact) && election > server.persistedIn) {
        throw this.#violation(
          rpc.to,
          fact,
          `its vote for candidate ${candidateId} in term ${term}`,
          'granted the vote',
        );
      }
    }
    const append = asAppendRequest(rpc.method, rpc.args);
    if (append === undefined || !isSuccess(append, value)) return;
    for (const { index, key } of entriesOf(append)) {
      if (index > Math.max(server.snapshotIndex, server.lastApplied) && !server.hasPersisted(key)) {
        throw this.#violation(rpc.to, key, `the entry at index ${index}`, 'acknowledged the entry');
      }
    }
  }

  #violation(node: SimNode, fact: string, what: string, did: string): PropertyViolated {
    const heardIn = known(this.#of(node).knownSince.get(fact), `event in which ${node.spec.name} learned ${what}`);
    return new PropertyViolated(persistBeforeReply, {
      message: `${node.spec.name} replied before it persisted ${what}`,
      expected: `${node.spec.name} persists the change before it replies`,
      actual: `${node.spec.name} ${did}, but its persisted state has not changed since the request arrived`,
      evidence: [
        ...(heardIn < this.#clock.event ? [evidence('before', { node, event: heardIn }, `hears of ${what}`)] : []),
        evidence('mistake', { node, event: this.#clock.event }, `replies, and has not persisted ${what}`),
      ],
    });
  }

  #of(node: SimNode): Server {
    let server = this.#servers.get(node);
    if (server === undefined) {
      server = new Server();
      this.#servers.set(node, server);
    }
    return server;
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
