import { remembered } from '../../../../base/remembered.ts';
import type { Rpc } from '../../../../harness/network/rpc.ts';
import type { SimNode } from '../../../../harness/nodes/sim-node.ts';
import type { Observer } from '../../../../harness/observer.ts';
import type { Clock, Sighting } from '../../../lab-test/failure.ts';
import { type Contents, replyContents, requestContents } from './contents.ts';
import { haveSameForm, type Reply, YesPattern } from './yes-pattern.ts';

/** A program can invent any number of messages. */
const SHAPES_MAX = 64;
/** A leader's later requests, and a server's later replies in a term, teach nothing new. */
const LESSONS_PER_ROLE = 16;

/** Finds the term in one kind of message: it is the number that equals its sender's term most often. */
class TermField {
  /** Each server counts once in each term, so that a long term proves no more than a short one. */
  readonly #lessons = new Set<string>();
  readonly #scores = new Map<string, number>();
  #best: string[] = [];

  learn({ numbers }: Contents, sender: number, term: number): void {
    const before = this.#lessons.size;
    if (term <= 0 || this.#lessons.add(`${sender} ${term}`).size === before) return;
    for (const [path, value] of numbers) if (value === term) this.#scores.set(path, (this.#scores.get(path) ?? 0) + 1);
    const most = Math.max(...this.#scores.values());
    const best = [...this.#scores.keys()].filter((path) => this.#scores.get(path) === most);
    this.#best = most * 2 > this.#lessons.size ? best : [];
  }

  /** Undefined while several fields fit equally well, unless they have the same value in this message. */
  read({ numbers }: Contents): number | undefined {
    const term = numbers.get(this.#best[0] ?? '');
    return this.#best.every((path) => numbers.get(path) === term) ? term : undefined;
  }
}

interface Shape {
  method: string;
  /** Who sent it first. `newcomer`: a server sent it before any election, as it does a pre-vote. */
  sender: 'leader' | 'candidate' | 'newcomer';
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
  /** The arguments of the requests that it has sent as a candidate. */
  readonly asked = new Set<string>();
  readonly candidacyIn = remembered((_term: number): Candidacy => ({ replies: [], wasAsked: false }));
  /** The servers that have answered a request of this one which could not be read. Each may have voted for it. */
  readonly mayHaveVoted = new Map<SimNode, Sighting>();
}

interface Stepping extends Clock {
  readonly holds: { mayHold(node: SimNode): boolean };
}

/**
 * Learns a group's requests from what its servers do, and reads no name. RequestVote is the request that servers send while
 * they do not lead, and whose replies make them leaders. If two kinds of request fit, it reads nothing.
 */
export class LearnedRequests implements Observer {
  readonly grants = new YesPattern();
  readonly #world: Stepping;
  readonly #group: readonly SimNode[];
  readonly #servers: ReadonlyMap<SimNode, Server>;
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
  #sends: Rpc[] = [];
  #replies: { rpc: Rpc; value: string }[] = [];
  /** Undefined unless the server has reported its role in the present step. */
  #wasLeader: boolean | undefined;

  constructor(world: Stepping, group: readonly SimNode[]) {
    this.#world = world;
    this.#group = group;
    this.#servers = new Map(group.map((node) => [node, new Server()]));
  }

  /** False as long as servers might answer with requests of their own, so that a reply says nothing. */
  get answersInReplies(): boolean {
    return Boolean(this.#voteShape);
  }

  /** The term in which a request asks for a vote. That is only a guess until a reply has been read as a grant. */
  voteTerm(rpc: Rpc): number | undefined {
    if (rpc.method !== this.#voteShape?.method) return undefined;
    const [shape, contents] = this.#lookUp(rpc);
    return shape && shape === this.#voteShape ? shape.term.read(contents) : undefined;
  }

  /** The numbers of a request that cannot be read now, but whose copy may later be read as a RequestVote. */
  unreadNumbers(rpc: Rpc): number[] {
    if (this.#voteShape === null || (this.#voteShape && rpc.method !== this.#voteShape.method)) return [];
    const [shape, contents] = this.#lookUp(rpc);
    const isUnread = shape ? shape === this.#voteShape && shape.term.read(contents) === undefined : !this.#voteShape;
    return isUnread ? [...(requestContents(rpc.args)?.numbers.values() ?? [])] : [];
  }

  /** The term of a request that is known to be a candidate's or a leader's. */
  termOf(rpc: Rpc, sender: 'candidate' | 'leader'): number | undefined {
    if (!this.#isConfirmed || !this.#voteShape) return undefined;
    const [shape, contents] = this.#lookUp(rpc);
    return shape && shape.sender === sender ? shape.term.read(contents) : undefined;
  }

  /** The term in the reply to such a request, if it is the request's or the server's own. */
  replyTerm(rpc: Rpc, value: string): number | undefined {
    if (!this.#isConfirmed || !this.#voteShape) return undefined;
    const [shape, request] = this.#lookUp(rpc);
    const reply = replyContents(value);
    if (shape === undefined || shape.sender === 'newcomer' || reply === undefined) return undefined;
    const term = shape.replyTerm.read(reply);
    return term === this.#servers.get(rpc.to)?.term || term === shape.term.read(request) ? term : undefined;
  }

  positionOf(node: SimNode): number {
    return this.#group.indexOf(node);
  }

  /** The last term in which a server has led; 0: none. */
  ledIn(node: SimNode): number {
    return this.#servers.get(node)?.ledIn ?? 0;
  }

  /** A reply that is being sent now. */
  reply({ from, to }: Rpc, value: string, term: number, index = Number.NaN): Reply {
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
  votersOf(node: SimNode, term: number): Sighting[] | undefined {
    const server = this.#servers.get(node);
    if (server === undefined || !this.#isConfirmed || !this.#voteShape) return undefined;
    const voters = new Map(server.mayHaveVoted);
    for (const reply of server.candidacyIn(term).replies)
      if (!this.grants.isNo(reply) && !voters.has(reply.node)) voters.set(reply.node, reply);
    voters.delete(node);
    return [...voters.values()];
  }

  onBoot(node: SimNode): void {
    const server = this.#servers.get(node);
    if (server !== undefined) server.isLeader = false;
  }

  onSend(rpc: Rpc): void {
    if (this.#servers.has(rpc.from) && this.#servers.has(rpc.to)) this.#sends.push(rpc);
  }

  onArrival(rpc: Rpc): void {
    const term = this.voteTerm(rpc);
    const server = this.#servers.get(rpc.to);
    if (term !== undefined && server !== undefined && rpc.from !== rpc.to) server.candidacyIn(term).wasAsked = true;
  }

  onReply(rpc: Rpc, value: string): void {
    const caller = this.#servers.get(rpc.from);
    if (caller === undefined || !this.#servers.has(rpc.to)) return;
    this.#replies.push({ rpc, value });
    if (this.#voteShape === null || this.#leadersMethods.has(rpc.method)) return;
    const [shape, contents] = this.#lookUp(rpc);
    if (shape !== undefined && shape.sender !== 'candidate') return;
    const term = shape?.term.read(contents);
    const sighting = { node: rpc.to, event: this.#world.event };
    if (term === undefined) caller.mayHaveVoted.set(rpc.to, sighting);
    else if (rpc.to !== rpc.from)
      caller.candidacyIn(term).replies.push({ ...this.reply(rpc, value, term), ...sighting });
  }

  onRole(node: SimNode, term: number, isLeader: boolean): void {
    const server = this.#servers.get(node);
    if (server === undefined) return;
    this.#firstTerm ??= this.#sends.length > 0 ? 0 : term;
    this.#wasLeader = server.isLeader;
    Object.assign(server, { term, isLeader, sent: 0 });
    if (!isLeader || server.ledIn === term) return;
    server.ledIn = term;
    this.#learnFromVictory(server.candidacyIn(term));
  }

  onStepEnd(node: SimNode): void {
    const wasLeader = this.#wasLeader;
    this.#wasLeader = undefined;
    if (this.#sends.length === 0 && this.#replies.length === 0) return;
    const [sends, replies] = [this.#sends, this.#replies];
    [this.#sends, this.#replies] = [[], []];
    const server = this.#servers.get(node);
    // A server that has crashed within the step, or whose goroutine is held, may be in a role that it has not reported.
    const isRoleKnown = wasLeader !== undefined || (node.isAlive && !this.#world.holds.mayHold(node));
    if (server === undefined || !isRoleKnown || this.#firstTerm === undefined) return;
    for (const rpc of wasLeader ? [] : sends)
      if (!server.isLeader || server.sent++ < LESSONS_PER_ROLE) this.#learnFromRequest(rpc, server);
    for (const { rpc, value } of replies) {
      if (server.isLeader || server.sent++ >= LESSONS_PER_ROLE) continue;
      const reply = replyContents(value);
      if (reply !== undefined) this.#lookUp(rpc)[0]?.replyTerm.learn(reply, node.id, server.term);
    }
  }

  #learnFromRequest({ from, method, args }: Rpc, server: Server): void {
    const contents = requestContents(args);
    // A candidate may repeat its request, even when the election is over.
    if (contents === undefined || server.asked.has(args)) return;
    const sender = server.isLeader ? 'leader' : server.term > (this.#firstTerm ?? 0) ? 'candidate' : 'newcomer';
    const key = method + contents.shape;
    const shape = this.#shapes.get(key) ?? this.#add(key, method, sender);
    if (shape?.sender === sender) shape.term.learn(contents, from.id, server.term);
    else if (shape === undefined || shape === this.#voteShape) this.#voteShape = null;
    if (shape?.sender === 'candidate') server.asked.add(args);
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

  #lookUp({ from, to, method, args }: Rpc): [Shape, Contents] | [undefined, undefined] {
    const contents = this.#servers.has(from) && this.#servers.has(to) ? requestContents(args) : undefined;
    const shape = contents && this.#shapes.get(method + contents.shape);
    return contents && shape ? [shape, contents] : [undefined, undefined];
  }
}
