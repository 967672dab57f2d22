import { newRpc, type Rpc } from '../../../../src/harness/network/rpc.ts';
import { SimNode } from '../../../../src/harness/nodes/sim-node.ts';
import type { Observer } from '../../../../src/harness/observer.ts';
import { PropertyViolated } from '../../../../src/testkit/lab-test/failure.ts';
import { worded } from '../../../../src/testkit/lab-test/worded.ts';
import { ElectionSafety } from '../../../../src/testkit/raft/invariants/election-safety.ts';
import type { MessageReader } from '../../../../src/testkit/raft/messages/message-reader.ts';
import { MessageWatch } from '../../../../src/testkit/raft/messages/message-watch.ts';

/** The events of a Raft group, reported to one invariant as the world reports them. */
export class RaftEvents {
  nowMs = 0;
  event = 0;
  readonly servers: readonly SimNode[];
  /** The elections that an invariant is told of. */
  readonly elections = new ElectionSafety(this);
  /** It is told of no step, so it understands only the names of Figure 2. */
  readonly reader: MessageReader;
  readonly holds = { mayHold: () => false };
  readonly #watch: MessageWatch;
  readonly #invariant: Observer;
  #calls = 0;

  constructor(invariant: (events: RaftEvents) => Observer, count = 3) {
    this.servers = Array.from({ length: count }, (_, id) => {
      const spec = { name: `server ${id}`, program: 'raft', options: null };
      return new SimNode(id, spec);
    });
    this.#watch = new MessageWatch(this, this.servers);
    this.reader = this.#watch.reader;
    this.#invariant = invariant(this);
    for (const id of this.servers.keys()) this.restart(id);
  }

  server(id: number): SimNode {
    return this.servers[id] as SimNode;
  }

  /** Crashes the server if it is running, and boots it from its disk. */
  restart(id: number): void {
    const node = this.server(id);
    if (node.isAlive) this.#invariant.onStop?.(node);
    this.event++;
    node.isAlive = true;
    node.incarnation++;
    this.#invariant.onBoot?.(node);
  }

  role(id: number, term: number, isLeader = false): void {
    this.#invariant.onRole?.(this.server(id), term, isLeader);
  }

  persist(id: number, state: string, snapshot?: string): void {
    this.server(id).disk.write(state, snapshot);
    this.#invariant.onPersist?.(this.server(id), state, snapshot);
  }

  apply(id: number, index: number, command: unknown): void {
    this.#invariant.onApply?.(this.server(id), index, JSON.stringify(command), 0);
  }

  applySnapshot(id: number, index: number, snapshot: string): void {
    this.#invariant.onApplySnapshot?.(this.server(id), index, 1, snapshot, 0);
  }

  /** Reports that the harness has called start on a server. */
  started(id: number, value: unknown): void {
    this.#invariant.onReturn?.(this.server(id), 'start', '["x"]', JSON.stringify(value ?? null));
  }

  /** Reports that a request was sent. */
  request(from: number, to: number, method: string, args: unknown): Rpc {
    const number = ++this.#calls;
    const ends = { from: this.server(from), fromIncarnation: this.server(from).incarnation, to: this.server(to) };
    const rpc = newRpc(number, { ...ends, senderRpcId: number, method, args: JSON.stringify(args) }, false);
    this.#watch.onSend(rpc);
    this.#invariant.onSend?.(rpc);
    return rpc;
  }

  /** Reports that a request was sent and arrived. */
  ask(from: number, to: number, method: string, args: unknown): Rpc {
    const rpc = this.request(from, to, method, args);
    this.event++;
    this.#invariant.onArrival?.(rpc);
    return rpc;
  }

  reply(rpc: Rpc, value: unknown): void {
    this.#watch.onReply(rpc, JSON.stringify(value));
    this.#invariant.onReply?.(rpc, JSON.stringify(value));
  }
}

/** The arguments of RequestVote, named as in Figure 2. */
export function voteArgs(term: number, candidateId: number) {
  return { term, candidateId, lastLogIndex: 0, lastLogTerm: 0 };
}

/** The arguments of AppendEntries, named as in Figure 2, with entries of the given terms after `prevLogIndex`. */
export function appendArgs(term: number, prevLogIndex: number, entryTerms: readonly number[]) {
  const entries = entryTerms.map((entryTerm) => ({ term: entryTerm, command: 'x' }));
  return { term, leaderId: 0, prevLogIndex, prevLogTerm: 0, entries, leaderCommit: 0 };
}

/** The invariant's verdict on a sequence of events: `legal`, or the whole complaint. */
export function verdict(tell: () => void): unknown {
  try {
    tell();
    return 'legal';
  } catch (error) {
    if (!(error instanceof PropertyViolated)) throw error;
    const { message, expected, actual } = worded(error.details);
    return { property: error.property.name, message, expected, actual };
  }
}
