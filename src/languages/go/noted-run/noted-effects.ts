import { STARTS_MAX } from '../../../harness/nodes/variables/start-note.ts';
import { withoutType } from '../../../testkit/lab-test/go-names.ts';
import type { ClientCall, RecordedStep } from '../../../testkit/lab-test/observed-run/run-record.ts';
import { TextTable } from '../../../testkit/lab-test/observed-run/text-table.ts';
import { parseMessage } from '../../../testkit/raft/messages/parse-message.ts';
import { ownFrames } from '../wasm/read-goroutines.ts';
import { type Call, matchCalls, type Side } from './match-calls.ts';
import { NotedCode } from './noted-code.ts';
import { NotedSteps, type Server } from './noted-steps.ts';
import type { Delivery } from './noted-values.ts';
import { TracedCode } from './traced-code.ts';

/** A client's RPC with its values in JSON, and its stack as Go prints it. */
export type NotedCall = Omit<ClientCall, 'args' | 'reply'> & { args: string; reply: string | undefined };

/** Writes what servers do into their steps. A function that a method returns takes the end of what has begun. */
export class NotedEffects {
  readonly code: NotedCode | undefined;
  readonly traced: TracedCode | undefined;
  readonly steps = new NotedSteps((server, step) => (this.code ?? this.traced)?.endStep(server, step));
  readonly texts = new TextTable();
  readonly calls: Call[] = [];
  /** False once something could not be read. The record then has no roles, without which no rule of Raft speaks. */
  isUnderstood = true;
  hasUnseenCalls = false;
  readonly #handlers: Side[] = [];
  /** By node. */
  readonly #disks = new Map<number, { state: string; snapshot: string }>();
  #notes = 0;

  constructor(looksAtCode: boolean | 'traced') {
    this.code = looksAtCode === true ? new NotedCode() : undefined;
    this.traced = looksAtCode === 'traced' ? new TracedCode() : undefined;
  }

  send(
    server: Server,
    { to, method, args, clientEnd }: { to: number; method: string; args: string; clientEnd?: string },
  ): (reply: string | undefined) => void {
    const { steps, calls } = this;
    const fields = Object.values(parseMessage(args) ?? {});
    const terms = fields.filter((field) => typeof field === 'number');
    // A request with only numbers asks for a vote, unless the program has a heartbeat of its own.
    const isLeader = fields.some(Array.isArray)
      ? true
      : terms.length === fields.length && terms.length === 4
        ? false
        : undefined;
    const isOfService = clientEnd !== undefined;
    const obstacle = () =>
      isOfService ? steps.cluster.obstacleOf(clientEnd) : steps.cluster.obstacle(server.node, to);
    if (!isOfService) steps.sample(server, { isAnswer: false, terms, isLeader });
    const first = steps.current(server);
    const message = { from: server.node, to, method, args: this.#textOf(args), sent: first.event };
    const side = this.#side(first, `${to} ${withoutType(method)} ${message.args}`);
    const call: Call = { ...side, message, place: calls.length, obstacles: [obstacle()], isOfService };
    (first.sends ??= []).push(calls.push(call) - 1);
    return (reply) => {
      call.obstacles.push(obstacle());
      this.#end(call, steps.begin(server, 'reply', reply), reply);
    };
  }

  handle(server: Server, method: string, args: string, isOfService = false): (reply: string) => void {
    const side = this.#side(this.steps.begin(server, 'rpc', args), `${server.node} ${method} ${this.#textOf(args)}`);
    this.#handlers.push(Object.assign(side, { isOfService }));
    return (reply) => this.#end(side, this.steps.current(server), reply);
  }

  start(server: Server, command: string): (result: { index: number; term: number; isLeader: boolean }) => void {
    const step = this.steps.begin(server, 'call');
    step.call = { method: 'start', args: this.texts.idOf(`[${command}]`) };
    return (result) => {
      const value = this.texts.idOf(JSON.stringify(result));
      (this.steps.current(server).returns ??= []).push({ method: 'start', value, calledAt: step.event });
    };
  }

  /** The call of a service is a part of its step. */
  startOfService(server: Server, command: string): (result: { index: number; isLeader: boolean }) => void {
    return ({ index, isLeader }) => {
      const starts = (this.steps.current(server).starts ??= []);
      if (starts.length < STARTS_MAX) starts.push({ command: this.texts.idOf(command), index, isLeader });
    };
  }

  /** The tester calls a clerk or a service. */
  operate(server: Server, name: string, args: readonly string[]): (results: readonly string[]) => void {
    const method = name.replace(/./, (first) => first.toLowerCase());
    const step = this.steps.begin(server, 'call');
    step.call = { method, args: this.texts.idOf(`[${args}]`) };
    return (results) => {
      const value = this.texts.idOf(resultOf(method, results));
      (this.steps.ofReturn(server).returns ??= []).push({ method, value, calledAt: step.event });
    };
  }

  takeSnapshot(server: Server, index: number, length: number): void {
    const value = this.texts.idOf(JSON.stringify({ index, length }));
    (this.steps.current(server).observes ??= []).push({ topic: 'snapshot', value });
  }

  save(server: Server, saved: { state?: string | undefined; snapshot?: string | undefined }): void {
    const before = this.#disks.get(server.node) ?? { state: '', snapshot: '' };
    const { state = before.state, snapshot = before.snapshot } = saved;
    this.#disks.set(server.node, { state, snapshot });
    (this.steps.current(server).persists ??= []).push({
      ...this.texts.saveOf(server.node, state),
      ...(snapshot !== before.snapshot && { snapshot: this.texts.idOf(snapshot) }),
    });
  }

  /** @param stack as Go prints it; undefined in WebAssembly. */
  deliver(server: Server, delivery: Delivery | undefined, stack: string | undefined): void {
    if (server.isUp) this.isUnderstood &&= delivery !== undefined;
    if (typeof delivery !== 'object') return;
    const step = server.isUp ? this.steps.current(server) : this.steps.aside(server.node);
    if (stack !== undefined) step.stack = ownFrames(stack).join('\n');
    if (!server.isUp) (step.appliesAfterKill ??= []).push(delivery.index);
    else if ('command' in delivery)
      (step.applies ??= []).push({ ...delivery, command: this.texts.idOf(delivery.command) });
    else (step.installs ??= []).push({ ...delivery, snapshot: this.texts.idOf(delivery.snapshot) });
  }

  recordedCall(call: NotedCall | undefined): ClientCall | undefined {
    if (call === undefined) return undefined;
    const reply = call.reply === undefined ? undefined : this.texts.idOf(call.reply);
    return { ...call, args: this.texts.idOf(call.args), reply, stack: ownFrames(call.stack).join('\n') };
  }

  /** Completes the messages and the roles, once all servers have left. */
  finish(): void {
    const match = (isOfService: boolean) => {
      const fits = (side: Side) => side.isOfService === isOfService;
      return matchCalls(this.calls.filter(fits), this.#handlers.filter(fits));
    };
    match(true);
    if (match(false) && this.isUnderstood) this.steps.addRoles();
  }

  #textOf(json: string): number {
    const id = this.texts.idOf(json);
    this.isUnderstood &&= this.texts.list[id]?.length === json.length;
    return id;
  }

  #side(first: RecordedStep, key: string): Side {
    return { key, first, begin: ++this.#notes, end: Number.POSITIVE_INFINITY };
  }

  #end(side: Side, last: RecordedStep, reply: string | undefined): void {
    Object.assign(side, { last, end: ++this.#notes }, reply !== undefined && { reply: this.#textOf(reply) });
  }
}

/** The JSON of a method's results. Those of a versioned `Get` have the form that our own tests give them. */
function resultOf(method: string, results: readonly string[]): string {
  const [value = 'null', version, err] = results;
  if (method === 'get' && err !== undefined) return `{"value":${value},"version":${version},"err":${err}}`;
  return results.length > 1 ? `[${results}]` : value;
}
