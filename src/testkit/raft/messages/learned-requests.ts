import { remembered } from '../../../base/remembered.ts';
import type { Sighting } from '../../lab-test/failure.ts';
import { type Call, callOf, type SenderRole } from './call.ts';
import { type Contents, replyContents, requestContents } from './contents.ts';
import type { Message } from './message.ts';
import { TermField } from './term-field.ts';
import { haveSameForm, type Reply, YesPattern } from './yes-pattern.ts';

/** A program can invent any number of messages. */
const SHAPES_MAX = 64;
/** A leader's later requests, and a server's later replies in a term, teach nothing new. */
const LESSONS_PER_ROLE = 16;

interface Shape {
  method: string;
  /** Who sent it first. `newcomer`: a server sent it before any election, as it does a pre-vote. */
  sender: SenderRole | 'newcomer';
  term: TermField;
  replyTerm: TermField;
}

/** The answers to a server's requests for votes in one term. */
interface Candidacy {
  replies: (Reply & Sighting)[];
  /** True if the same kind of request has reached the candidate in this term. That might be the real answer. */
  wasAsked: boolean;
}

class Server {
  term = 0;
  isLeader = false;
  ledIn = 0;
  /** The number of messages that it has sent in its present term and role. */
  sent = 0;
  /** The methods and arguments of the requests that it has sent as a candidate. */
  readonly asked = new Set<string>();
  readonly candidacyIn = remembered((_term: number): Candidacy => ({ replies: [], wasAsked: false }));
  /** The servers that have answered a request of this one which could not be read. Each may have voted for it. */
  readonly mayHaveVoted = new Map<number, Sighting>();
}

/**
 * Learns a group's requests from what its servers do, and reads no name. RequestVote is the request that servers send while
 * they do not lead, and whose replies make them leaders. If two kinds of request fit, it reads nothing.
 */
export class LearnedRequests {
  readonly grants = new YesPattern();
  readonly #group: readonly number[];
  readonly #servers: ReadonlyMap<number, Server>;
  readonly #shapes = new Map<string, Shape>();
  /** The methods that only leaders call. */
  #leadersMethods = new Set<string>();
  /** The only shape that candidates send. Null: there are several, or leaders use it for other purposes. */
  #voteShape: Shape | null | undefined;
  /** True once a server has become leader after replies to that shape. */
  #isConfirmed = false;
  /** Some servers begin in term 1, and some start an election at once. */
  #firstTerm: number | undefined;
  /** The messages of the present step. A server reports its role only after them. */
  #sends: Message[] = [];
  #replies: { message: Message; value: string }[] = [];
  /** Undefined unless the server has reported its role in the present step. */
  #wasLeader: boolean | undefined;

  constructor(group: readonly number[]) {
    this.#group = group;
    this.#servers = new Map(group.map((node) => [node, new Server()]));
  }

  get isConfirmed(): boolean {
    return this.#isConfirmed;
  }

  /** False as long as servers might answer with requests of their own, so that a reply says nothing. */
  get answersInReplies(): boolean {
    return Boolean(this.#voteShape);
  }

  /** Reads only the term, and takes every request of a leader for an AppendEntries. */
  read(message: Message, role?: SenderRole): Call | undefined {
    const voteTerm = role === 'leader' ? undefined : this.voteTerm(message);
    if (voteTerm !== undefined) {
      const certainty = this.#isConfirmed ? 'learned' : 'likely';
      return callOf(message, { kind: 'vote', certainty, term: voteTerm, candidateId: this.positionOf(message.from) });
    }
    if (role === 'candidate' || !this.#isConfirmed || !this.#voteShape) return undefined;
    const [shape, contents] = this.#lookUp(message);
    const term = shape && shape.sender === 'leader' ? shape.term.read(contents) : undefined;
    if (term === undefined) return undefined;
    // In a leader's request without a term, another number may have looked like one.
    return callOf(message, {
      kind: 'append',
      certainty: term === this.ledIn(message.from) ? 'learned' : 'likely',
      term,
    });
  }

  /** The term in which a request asks for a vote. */
  voteTerm(message: Message): number | undefined {
    if (message.method !== this.#voteShape?.method) return undefined;
    const [shape, contents] = this.#lookUp(message);
    return shape && shape === this.#voteShape ? shape.term.read(contents) : undefined;
  }

  /** The numbers of a request that cannot be read now, but whose copy may later be read as a RequestVote. */
  unreadNumbers(message: Message): number[] {
    if (this.#voteShape === null || (this.#voteShape && message.method !== this.#voteShape.method)) return [];
    const [shape, contents] = this.#lookUp(message);
    const isUnread = shape ? shape === this.#voteShape && shape.term.read(contents) === undefined : !this.#voteShape;
    return isUnread ? [...(requestContents(message.args)?.numbers.values() ?? [])] : [];
  }

  /** The term in the reply to a candidate's or a leader's request, if it is the request's or the server's own. */
  replyTerm(message: Message, value: string): number | undefined {
    if (!this.#isConfirmed || !this.#voteShape) return undefined;
    const [shape, request] = this.#lookUp(message);
    const reply = replyContents(value);
    if (shape === undefined || shape.sender === 'newcomer' || reply === undefined) return undefined;
    const term = shape.replyTerm.read(reply);
    return term === this.#servers.get(message.to)?.term || term === shape.term.read(request) ? term : undefined;
  }

  positionOf(node: number): number {
    return this.#group.indexOf(node);
  }

  /** The last term in which a server has led; 0: none. */
  ledIn(node: number): number {
    return this.#servers.get(node)?.ledIn ?? 0;
  }

  /** A reply that is being sent now. */
  reply({ from, to }: Message, value: string, term: number, index = Number.NaN): Reply {
    return {
      value,
      term,
      termBefore: this.#servers.get(to)?.term ?? 0,
      position: this.positionOf(to),
      caller: this.positionOf(from),
      index,
    };
  }

  /** The servers that may have voted for a candidate in a term; undefined if that is unknown. */
  votersOf(node: number, term: number): Sighting[] | undefined {
    const server = this.#servers.get(node);
    if (server === undefined || !this.#isConfirmed || !this.#voteShape) return undefined;
    const voters = new Map(server.mayHaveVoted);
    for (const reply of server.candidacyIn(term).replies)
      if (!this.grants.isNo(reply) && !voters.has(reply.node.id)) voters.set(reply.node.id, reply);
    voters.delete(node);
    return [...voters.values()];
  }

  onBoot(node: number): void {
    const server = this.#servers.get(node);
    if (server !== undefined) server.isLeader = false;
  }

  onSend(message: Message): void {
    if (this.#servers.has(message.from) && this.#servers.has(message.to)) this.#sends.push(message);
  }

  onArrival(message: Message): void {
    const term = this.voteTerm(message);
    const server = this.#servers.get(message.to);
    if (term !== undefined && server !== undefined && message.from !== message.to)
      server.candidacyIn(term).wasAsked = true;
  }

  onReply(message: Message, value: string, sighting: Sighting): void {
    const caller = this.#servers.get(message.from);
    if (caller === undefined || !this.#servers.has(message.to)) return;
    this.#replies.push({ message, value });
    if (this.#voteShape === null || this.#leadersMethods.has(message.method)) return;
    const [shape, contents] = this.#lookUp(message);
    if (shape !== undefined && shape.sender !== 'candidate') return;
    const term = shape?.term.read(contents);
    if (term === undefined) caller.mayHaveVoted.set(message.to, sighting);
    else if (message.to !== message.from)
      caller.candidacyIn(term).replies.push({ ...this.reply(message, value, term), ...sighting });
  }

  onRole(node: number, term: number, isLeader: boolean): void {
    const server = this.#servers.get(node);
    if (server === undefined) return;
    this.#firstTerm ??= this.#sends.length > 0 ? 0 : term;
    this.#wasLeader = server.isLeader;
    Object.assign(server, { term, isLeader, sent: 0 });
    if (!isLeader || server.ledIn === term) return;
    server.ledIn = term;
    this.#learnFromVictory(server.candidacyIn(term));
  }

  /** @param reportsChanges tells whether the server would have reported a new role in this step. */
  onStepEnd(node: number, reportsChanges: () => boolean): void {
    const wasLeader = this.#wasLeader;
    this.#wasLeader = undefined;
    if (this.#sends.length === 0 && this.#replies.length === 0) return;
    const sends = this.#sends;
    const replies = this.#replies;
    this.#sends = [];
    this.#replies = [];
    const server = this.#servers.get(node);
    // A server that has crashed within the step, or whose goroutine is held, may be in a role that it has not reported.
    const isRoleKnown = wasLeader !== undefined || reportsChanges();
    if (server === undefined || !isRoleKnown || this.#firstTerm === undefined) return;
    for (const message of wasLeader ? [] : sends)
      if (!server.isLeader || server.sent++ < LESSONS_PER_ROLE) this.#learnFromRequest(message, server);
    for (const { message, value } of replies) {
      if (server.isLeader || server.sent++ >= LESSONS_PER_ROLE) continue;
      const reply = replyContents(value);
      if (reply !== undefined) this.#lookUp(message)[0]?.replyTerm.learn(reply, node, server.term);
    }
  }

  #learnFromRequest({ from, method, args }: Message, server: Server): void {
    const contents = requestContents(args);
    // A candidate may repeat its request, even when the election is over.
    if (contents === undefined || server.asked.has(method + args)) return;
    const sender = server.isLeader ? 'leader' : server.term > (this.#firstTerm ?? 0) ? 'candidate' : 'newcomer';
    const key = method + contents.shape;
    const shape = this.#shapes.get(key) ?? this.#add(key, method, sender);
    if (shape?.sender === sender) shape.term.learn(contents, from, server.term);
    else if (shape === undefined || shape === this.#voteShape) this.#voteShape = null;
    if (shape?.sender === 'candidate') server.asked.add(method + args);
  }

  #add(key: string, method: string, sender: Shape['sender']): Shape | undefined {
    if (this.#shapes.size >= SHAPES_MAX) return undefined;
    const shape: Shape = { method, sender, term: new TermField(), replyTerm: new TermField() };
    this.#shapes.set(key, shape);
    if (sender === 'candidate') this.#voteShape = this.#voteShape === undefined ? shape : null;
    const shapes = [...this.#shapes.values()];
    const others = shapes.filter((each) => each.sender !== 'leader').map((each) => each.method);
    this.#leadersMethods = new Set(shapes.map((each) => each.method).filter((each) => !others.includes(each)));
    return shape;
  }

  /** If the replies that a winner got are all alike, they are grants. */
  #learnFromVictory({ replies, wasAsked }: Candidacy): void {
    if (!this.#voteShape || replies.length === 0) return;
    this.#isConfirmed = true;
    const voters = new Set(replies.map(({ node }) => node)).size;
    if (wasAsked || (voters + 1) * 2 <= this.#group.length) return;
    // A winner that has counted refusals must not turn their meaning around.
    if (replies.some((reply) => this.grants.isNo(reply))) return;
    const all = replies.map(({ value }) => replyContents(value));
    const [first] = all;
    if (first === undefined || !all.every((each) => each !== undefined && haveSameForm(first, each))) return;
    // Without a flag, one of the numbers is the answer.
    if (first.others.size === 0 && replies.some(({ value }) => value !== replies[0]?.value)) return;
    for (const reply of replies) this.grants.learn(reply);
  }

  #lookUp({ from, to, method, args }: Message): [Shape, Contents] | [undefined, undefined] {
    const contents = this.#servers.has(from) && this.#servers.has(to) ? requestContents(args) : undefined;
    const shape = contents && this.#shapes.get(method + contents.shape);
    return contents && shape ? [shape, contents] : [undefined, undefined];
  }
}
