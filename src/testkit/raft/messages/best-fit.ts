import { type Call, callOf, type SenderRole } from './call.ts';
import { isTag } from './contents.ts';
import type { Message } from './message.ts';
import { type Fields, parseMessage } from './parse-message.ts';
import { entriesOf, RequestShape } from './request-shape.ts';
import type { Step } from './step.ts';

/** A program can invent any number of messages. */
const SHAPES_MAX = 32;

/** Guesses all fields of a group's requests: each shape of request is read in the way that has fitted the steps best. */
export class BestFit {
  readonly #servers: Map<number, { position: number; term: number; isLeader: boolean; applied: number }>;
  readonly #ledTerms = new Set<number>();
  /** Null: these requests are not the paper's, as those of a pre-vote. */
  readonly #shapes = new Map<string, RequestShape | null>();
  readonly #keys = new WeakMap<Fields, { method: string; key: string }>();
  /** The index that stands for an empty log in a leader's requests. */
  #zero = 0;
  #firstTerm: number | undefined;

  constructor(group: readonly number[]) {
    this.#servers = new Map(group.map((node, position) => [node, { position, term: 0, isLeader: false, applied: 0 }]));
  }

  /** Learns from the next step of a server. @returns whether earlier messages are read differently now. */
  learn(step: Step): boolean {
    const server = this.#servers.get(step.node);
    if (server === undefined) return false;
    const { term: termBefore, isLeader: wasLeader } = server;
    if (step.isBoot) Object.assign(server, { isLeader: false, applied: 0 });
    if (step.role !== undefined) Object.assign(server, step.role);
    // Some servers begin in term 1, and some start an election at once.
    this.#firstTerm ??= step.sends.length > 0 ? 0 : step.role?.term;
    server.applied = step.applies.at(-1) ?? step.installs.at(-1) ?? server.applied;
    // A candidate may win and stop in one step, and then it never reports its role.
    if (server.isLeader || (step.isCut && step.returned !== undefined)) this.#ledTerms.add(server.term);
    const mayBeYes: boolean = server.isLeader && (!wasLeader || step.applies.length > 0) && !step.mayBeLate;
    if (step.isCut || (step.sends.length === 0 && step.replies.length === 0 && !mayBeYes)) return false;
    const taught = new Set<RequestShape>();
    const shapesBefore = this.#shapes.size;
    for (const message of step.sends) {
      const fields = this.#fieldsOf(message);
      if (fields === undefined) continue;
      const shape = this.#shapeFor(message, fields, server.term, wasLeader || server.isLeader);
      // A candidate whose event loop is held does not answer `getState`.
      const mayBeAhead = shape?.kind === 'vote' && step.role === undefined;
      if (shape?.learnRequest(fields, { ...server, mayBeAhead }, this.#ledTerms)) taught.add(shape);
    }
    for (const message of step.replies) {
      const shape = this.#shapeOf(message);
      const reply = parseMessage(message.reply ?? '');
      if (reply && shape?.learnReply(reply, [termBefore, server.term])) taught.add(shape);
    }
    if (step.returned !== undefined && mayBeYes) {
      const shape = this.#shapeOf(step.returned);
      const reply = parseMessage(step.returned.reply ?? '');
      if (shape && reply) shape.learnYes(reply);
      if (shape && (!wasLeader || shape.meanings.yes === undefined)) taught.add(shape);
    }
    let hasChanged = this.#shapes.size > shapesBefore;
    for (const shape of taught) hasChanged = shape.decide() || hasChanged;
    if (hasChanged) this.#zero = this.#findZero();
    return hasChanged;
  }

  /** @returns undefined for a message that is not one of the paper's, or cannot be read. */
  read(message: Message, role?: SenderRole): Call | undefined {
    const fields = this.#fieldsOf(message);
    const shape = fields && this.#shapes.get(this.#keyOf(message, fields));
    if (!fields || !shape || shape.meanings.term === undefined) return undefined;
    const { kind, meanings: names } = shape;
    const term = shape.numberFor('term', fields);
    if (Number.isNaN(term) || role === (kind === 'vote' ? 'leader' : 'candidate')) return undefined;
    const zero = kind === 'vote' && names.zero >= 0 ? names.zero : this.#zero;
    return callOf(message, {
      kind,
      certainty: 'guessed',
      names,
      term,
      candidateId: this.#servers.get(message.from)?.position ?? Number.NaN,
      // A −1 may only mark the empty log of a program that counts from 1.
      index: Math.max(0, shape.numberFor('index', fields) - zero),
      zero,
      logTerm: shape.numberFor('logTerm', fields),
      entries: entriesOf(fields, shape.list),
      leaderCommit: shape.numberFor('commit', fields) - names.commitZero,
    });
  }

  /** Votes tell how the log is numbered until AppendEntries does. */
  #findZero(): number {
    const all = [...this.#shapes.values()].flatMap((shape) => shape ?? []);
    const appends = all.filter(({ kind }) => kind === 'append').map(({ meanings }) => meanings);
    if (appends.some(({ hasZero }) => hasZero)) return 0;
    return all.some(({ meanings }) => meanings.zero < 0) ? -1 : (appends[0]?.zero ?? 0);
  }

  #fieldsOf({ from, to, args }: Message): Fields | undefined {
    return this.#servers.has(from) && this.#servers.has(to) ? parseMessage(args) : undefined;
  }

  #shapeOf(message: Message): RequestShape | null | undefined {
    const fields = this.#fieldsOf(message);
    return fields && this.#shapes.get(this.#keyOf(message, fields));
  }

  /** The first request of a shape decides its kind. A pre-vote comes before its sender has raised its term. */
  #shapeFor(message: Message, fields: Fields, term: number, isLeader: boolean): RequestShape | null | undefined {
    const key = this.#keyOf(message, fields);
    if (this.#shapes.has(key) || this.#shapes.size >= SHAPES_MAX) return this.#shapes.get(key);
    const names = Object.keys(fields);
    const list = names.find((name) => Array.isArray(fields[name]) || fields[name] === null);
    const hasData = Object.values(fields).some((value) => typeof value === 'string' && !isTag(value));
    const isFirstVote =
      term > (this.#firstTerm ?? 0) && ![...this.#shapes.values()].some((shape) => shape?.kind === 'vote');
    const ofLeader = hasData && list === undefined ? 'snapshot' : 'append';
    const kind = isLeader || list !== undefined ? ofLeader : isFirstVote ? 'vote' : undefined;
    const shape = kind === undefined ? null : new RequestShape(kind, fields, list);
    this.#shapes.set(key, shape);
    return shape;
  }

  /** The method, the names of the fields, and the values of tags and flags. */
  #keyOf({ method }: Message, fields: Fields): string {
    const known = this.#keys.get(fields);
    if (known?.method === method) return known.key;
    let key = method;
    for (const name in fields) {
      const value = fields[name];
      key += isTag(value) ? ` ${name}=${value}` : ` ${name}`;
    }
    this.#keys.set(fields, { method, key });
    return key;
  }
}
