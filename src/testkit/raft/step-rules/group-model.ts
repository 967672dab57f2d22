import { known } from '../../../base/assert.ts';
import type { Action } from '../../lab-test/actions/action.ts';
import type { NamedPlace } from '../actions/entries.ts';
import type { Call } from '../messages/call.ts';
import type { Message } from '../messages/message.ts';
import type { MessageReader } from '../messages/message-reader.ts';
import type { Saved, Step } from '../messages/step.ts';
import type { StepRuleName } from './statements.ts';

/** What a server has done in a step. */
export interface SeenStep {
  node: number;
  event: number;
  action: Action;
}

/** A step that the Raft paper does not allow. It fails nobody: only harm that is visible from outside does. */
export interface Suspicion extends SeenStep {
  rule: StepRuleName;
  /** False if correct but unusual code may do the same. */
  isSure: boolean;
  /** True if a snapshot may explain what was seen. The suspicion then only aims the search. */
  mayBeCompaction?: boolean;
  /** The earlier steps that this one contradicts. */
  basis?: readonly SeenStep[];
  /** The term whose election is at stake. */
  term?: number;
  /** The step does harm only if this term gets a leader. */
  electing?: number;
  /** The first and the last log index that are at stake. */
  indices?: readonly [from: number, to: number];
  /** The field of a request that the step has filled wrongly, as the message names it. */
  field?: string;
}

/** An entry. By Log Matching (Raft §5.3) it also names the whole log that ends with it. */
export interface Tip {
  index: number;
  term: number;
}

export const EMPTY: Tip = { index: 0, term: 0 };

/** A term that has a leader. The leader's log is `base`, followed by entries of this term alone. */
export interface Leadership {
  leader: number;
  /** Undefined: unknown. */
  base: Tip | undefined;
  /** Follower → the last index that it has acknowledged, whether or not the reply has arrived. */
  acknowledged: Map<number, number>;
  /** Index → the mark in the command of an entry of this term. */
  marks: Map<number, string>;
  /** The last index that the leader has sent. */
  sent: number;
  /** The last yes to a call of an earlier term that has reached the leader in this one. */
  stale?: { call: Call; event: number };
}

export interface Candidacy {
  /** The first request, and the event in which it was sent. */
  call: Call;
  event: number;
  /** The servers whose votes have arrived. */
  voters: Set<number>;
  /** The last vote that has arrived and must not count. */
  miscounted?: Omit<Suspicion, 'isSure'>;
}

/** A server as far as its steps show it. Its log lies between two bounds. */
export class Server {
  term = 0;
  isLeader = false;
  hasBooted = false;
  /** The event of its last restart; 0: none. */
  restartedIn = 0;
  /** The greatest term that it has told others. */
  told = 0;
  /** The latest term of a leader that has called it, or in which it has led. */
  heard = 0;
  /** The lower bound: it has acknowledged this entry, and no later leader without the entry has called. */
  least = EMPTY;
  leastSince: SeenStep | undefined;
  /** The last call since then that it has accepted, and that ends before that entry. */
  shorter: { call: Call; event: number } | undefined;
  /** The last entry that it has acknowledged or sent, and the last step in which a leader replaced such a one. */
  last = EMPTY;
  conflictIn = 0;
  /** The upper bound. Term → the last index of that term that it can have. */
  readonly reached = new Map<number, number>();
  /** No snapshot of this server goes further. */
  trimmed = 0;
  /** The last index that it has handed to its service since it started, and the greatest one ever. */
  applied = 0;
  appliedMax = 0;
  /** The last InstallSnapshot that has reached it since it started. */
  snapshot: { call: Call; event: number } | undefined;
  saved: Saved | undefined;
  hasSnapshot = false;
  /** True if its Raft may still have to trim the log for a snapshot that the service handed over in an earlier step. */
  isCompacting = false;
  /** The last snapshot of its service, if the value of the snapshot's last entry is not in it. */
  incomplete: { event: number; index: number; mark: string } | undefined;
  /** Follower → the event in which its last yes arrived. */
  readonly confirmedIn = new Map<number, number>();
  readonly votes = new Map<number, { candidate: number; step: SeenStep }>();
  readonly candidacies = new Map<number, Candidacy>();
}

/** The receiver of a request before it has handled the request. */
export interface Arrival {
  event: number;
  term: number;
  least: Tip;
  /** False if it is certain that the receiver lacked the entry before those of the request. */
  mayMatch: boolean;
}

/**
 * The logs of a Raft group as far as its messages show them. One entry for each term says what the leader had when it was
 * elected, and that decides the term at every index of every log. A rule speaks only if it is broken for every log
 * between a server's bounds.
 */
export class GroupModel {
  suspicions: Suspicion[] = [];
  readonly servers: ReadonlyMap<number, Server>;
  readonly leaderships = new Map<number, Leadership>();
  readonly arrivals = new WeakMap<Message, Arrival>();
  readonly name: (node: number) => string;
  /** By applied index: a mark in the command. And the other way round, the last index whose command has a mark. */
  readonly appliedMarks: (string | undefined)[] = [];
  readonly lastIndexOfMark = new Map<string, number>();
  /** True if the servers call other groups, from which their state may get values. */
  callsOthers = false;
  /** The last entry that is committed, or that a leader has called so. */
  committed = EMPTY;
  /** 1 if a leader's requests name the index after the last committed one. */
  commitZero = 0;
  /** True once entries may have travelled in a message that cannot be read. The rules about logs are silent then. */
  isBlind = false;
  /** True once a request that was read may have had more entries. Suspicions about logs then only aim the search. */
  hasMissedEntries = false;
  /** True once a candidate's requests could not be read. Suspicions about its votes then only aim the search. */
  hasMissedVotes = false;
  readonly #reader: MessageReader;
  readonly #calls = new WeakMap<Message, Call | undefined>();

  constructor(group: readonly number[], reader: MessageReader, name: (node: number) => string) {
    this.servers = new Map(group.map((node) => [node, new Server()]));
    this.#reader = reader;
    this.name = name;
  }

  get size(): number {
    return this.servers.size;
  }

  server(node: number): Server {
    return known(this.servers.get(node), 'server of the group');
  }

  read(message: Message | undefined): Call | undefined {
    if (message === undefined) return undefined;
    if (!this.#calls.has(message)) this.#calls.set(message, this.#reader.read(message, 'guessed'));
    return this.#calls.get(message);
  }

  /** Raises a suspicion about a step. It is a sure one unless `more` says otherwise. */
  suspect(
    { node, event }: Pick<Step, 'node' | 'event'>,
    rule: StepRuleName,
    action: Action,
    more: Partial<Suspicion> = {},
  ): void {
    if (this.isBlind && more.indices !== undefined) return;
    this.suspicions.push({ rule, node, event, action, isSure: true, ...more });
  }

  /** The suspicions that may be shown, because the messages on which they rest were read. */
  get wellFounded(): Suspicion[] {
    const isOfVotes = ({ rule }: Suspicion) =>
      ['raft.leader-needs-a-majority', 'raft.only-leaders-send-entries', 'raft.follows-paper/late-reply'].includes(
        rule,
      );
    return this.suspicions.filter((each) => !each.mayBeCompaction && !(this.hasMissedVotes && isOfVotes(each)));
  }

  /** The term at an index in the log of a term's leader; NaN where that is unknown. */
  termAt(leaderTerm: number, index: number): number {
    if (index <= 0) return 0;
    for (let term = leaderTerm; ;) {
      const base = this.#baseOf(term);
      if (base === undefined || Number.isNaN(index)) return Number.NaN;
      if (index > base.index) return term;
      term = base.term;
    }
  }

  entryAt(leaderTerm: number, index: number): Tip {
    return { index, term: this.termAt(leaderTerm, index) };
  }

  /** Tells whether it is certain that a log has an entry. */
  has(log: Tip, entry: Tip): boolean {
    return entry.index <= log.index && this.termAt(log.term, entry.index) === entry.term;
  }

  /** False if it is certain that a server lacks an entry. */
  mayHave({ reached, trimmed }: Server, { index, term }: Tip): boolean {
    return !(index > trimmed) || Number.isNaN(term) || (reached.get(term) ?? 0) >= index;
  }

  /** The part of a log that the leader of a term has, too, as far as that is known. */
  shared(log: Tip, leaderTerm: number): Tip {
    let own: Tip | undefined = log;
    let other: Tip | undefined = { index: Number.POSITIVE_INFINITY, term: leaderTerm };
    while (own !== undefined && other !== undefined && own.term !== other.term) {
      if (own.term > other.term) own = this.#baseOf(own.term);
      else other = this.#baseOf(other.term);
    }
    return own === undefined || other === undefined ? EMPTY : own.index <= other.index ? own : other;
  }

  /** Raises a server's upper bound by the entries of a leader's log after one index, and up to another. */
  reach({ reached }: Server, leaderTerm: number, after: number, last: number): void {
    for (let index = last; index > after;) {
      const term = this.termAt(leaderTerm, index);
      if (index > (reached.get(term) ?? 0)) reached.set(term, index);
      index = this.#baseOf(term)?.index ?? after;
    }
  }

  /** Lowers the upper bound of a server that has an entry: its entries of earlier terms are those that precede this one. */
  narrow({ reached }: Server, entry: Tip): void {
    const ends = new Map<number, number>();
    for (let base = this.#baseOf(entry.term); base?.index !== 0; base = this.#baseOf(base.term)) {
      if (base === undefined) return;
      ends.set(base.term, base.index);
    }
    for (const term of reached.keys()) if (term < entry.term && !ends.has(term)) reached.delete(term);
    for (const [term, index] of ends) reached.set(term, index);
  }

  /**
   * The most entries that the service has not seen. A leader may begin with a no-op, but there is none before a command
   * that was applied at its index in the log.
   */
  noOpsMax(): number {
    const index = this.appliedMarks.findLastIndex((mark) => mark !== undefined);
    const entry = this.entryAt(this.committed.term, index);
    const since = index > 0 && this.markOf(entry) === this.appliedMarks[index] ? entry.term : 0;
    return [...this.leaderships.keys()].filter((term) => term > since).length;
  }

  markOf({ index, term }: Tip): string | undefined {
    return this.leaderships.get(term)?.marks.get(index);
  }

  /** Tells whether a server's saved state has an entry. Undefined unless some server's state shows that it would. */
  isSaved(server: Server, entry: Tip): boolean | undefined {
    const mark = this.markOf(entry);
    if (mark === undefined || entry.index <= server.trimmed) return undefined;
    const holds = ({ saved }: Server) => (saved?.text().lastIndexOf(mark) ?? -1) >= 0;
    if (holds(server)) return true;
    return !Number.isNaN(server.saved?.size) && [...this.servers.values()].some(holds) ? false : undefined;
  }

  #baseOf(term: number): Tip | undefined {
    const base = this.leaderships.get(term)?.base;
    return base !== undefined && base.term < term ? base : undefined;
  }
}

/** The end of the log that a RequestVote claims. */
export function tipOf({ index, logTerm }: Call): Tip {
  return index <= 0 ? EMPTY : { index, term: logTerm };
}

/** The comparison of Raft §5.4.1. */
export function isBehind(log: Tip, other: Tip): boolean {
  return log.term === other.term ? log.index < other.index : log.term < other.term;
}

/** The entry that a request names, with the program's own names and numbers. */
export function placeOf({ names, index, zero, logTerm }: Call): NamedPlace {
  return { indexField: names.index, index: index + zero, termField: names.logTerm, term: logTerm };
}
