import { known } from '../../../base/assert.ts';
import { shownText } from '../../../base/shown-text.ts';
import { type AnyFault, kindOf } from '../../../harness/faults/registry.ts';
import type { Rpc } from '../../../harness/network/rpc.ts';
import { type EffectSink, placesOf, readEffects } from '../../../harness/nodes/effects/read-effects.ts';
import { EVENT, type NodeEvent, ProtocolViolation, STANDALONE } from '../../../harness/nodes/protocol.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { READING_CHARS, READING_LEVEL, READINGS_MAX } from '../../../harness/nodes/variables/reading.ts';
import { startsIn } from '../../../harness/nodes/variables/start-note.ts';
import type { Observer } from '../../../harness/observer.ts';
import { REPORTED } from '../../../harness/storage/file-operation.ts';
import type { TraceEntry } from '../../../harness/trace/trace.ts';
import type { World } from '../../../harness/world.ts';
import type { RunOptions } from '../run-test.ts';
import { shownFailure, type TestRun } from '../test-run.ts';
import { CodeRecorder } from './code-recorder.ts';
import { LOG_DATE } from './log-entry.ts';
import { describeFault, isCutOff } from './recorded-fault.ts';
import type { RecordedMessage, RecordedStep, RunRecord } from './run-record.ts';
import { TextTable } from './text-table.ts';

/** Maximum number of characters kept per printed line. */
const PRINT_CHARS_MAX = 2_000;
/** Maximum number of printed lines kept per step. */
const PRINTS_MAX = 50;
/** Maximum number of stacks kept per step. */
const PLACES_MAX = 4;

const TOLD = Object.fromEntries(Object.entries(EVENT).map(([name, kind]) => [kind, name])) as Record<
  NodeEvent['kind'],
  RecordedStep['told']
>;

/** Effects in the order in which their places tell about a step; those that are missing here are no news. */
const TELLING_EFFECTS = 'AIPQGRVOFXST';

type Effects = Omit<RecordedStep, 'event' | 'atMs' | 'node' | 'told'>;

type Prints = NonNullable<RecordedStep['prints']>;

/** Puts readings among the prints of steps, and drops those of the earliest steps when there are too many. */
class LastReadings {
  /** The prints of a step → the number of readings among them. */
  readonly #counts = new Map<Prints, number>();
  #total = 0;

  countIn(prints: Prints): number {
    return this.#counts.get(prints) ?? 0;
  }

  add(prints: Prints, text: string): void {
    if (this.countIn(prints) === READINGS_MAX.perRun) return;
    prints.push({ level: READING_LEVEL, text: shownText(text, 2 * READING_CHARS) });
    this.#counts.set(prints, this.countIn(prints) + 1);
    if (++this.#total < 2 * READINGS_MAX.perRun) return;
    for (const [earliest, count] of this.#counts) {
      if (this.#total - count < READINGS_MAX.perRun) return;
      earliest.splice(0, earliest.length, ...earliest.filter(({ level }) => level !== READING_LEVEL));
      this.#counts.delete(earliest);
      this.#total -= count;
    }
  }
}

/** Writes down everything that happens in a run. */
export class RunRecorder implements Observer {
  #world!: World;
  #effects: Effects = {};
  readonly #readings = new LastReadings();
  readonly #steps: RecordedStep[] = [];
  readonly #messages: RecordedMessage[] = [];
  readonly #faults: RunRecord['faults'][number][] = [];
  readonly #stops: RunRecord['stops'][number][] = [];
  readonly #goroutines: NonNullable<RunRecord['goroutines']>[number][] = [];
  readonly #texts = new TextTable();
  readonly #code = new CodeRecorder();
  readonly #stacks = new Map<string, number>();
  /** RPC id → position of the message. */
  readonly #byRpc = new Map<number, number>();
  /** `node incarnation rpcId`, as the sender counts → position of the message. */
  readonly #bySender = new Map<string, number>();
  readonly #timers = new Map<string, number>();
  readonly #snapshots = new Map<number, string>();
  /** Call id → the event of that call. */
  readonly #calls = new Map<number, number>();

  readonly options: Partial<RunOptions> = {
    notesPlaces: true,
    onWorld: (world) => {
      this.#world = world;
      world.observers.add(this);
    },
    onTrace: (entry) => this.#add(entry),
    onGoroutines: (node, waiting) => this.#goroutines.push(...waiting.map((each) => ({ ...each, node }))),
    onLog: ({ level, text }) => {
      const prints = (this.#effects.prints ??= []);
      if (level === READING_LEVEL) this.#readings.add(prints, text);
      else if (prints.length - this.#readings.countIn(prints) < PRINTS_MAX)
        prints.push({ level, text: shownText(text.replace(LOG_DATE, ''), PRINT_CHARS_MAX) });
    },
  };

  recordOf(run: Pick<TestRun, 'losses'> & Partial<TestRun>): RunRecord {
    const { losses } = run;
    for (const { event, place } of shownFailure(run)?.evidence ?? []) {
      const step = place ? this.#steps.findLast((each) => each.event === event) : undefined;
      if (step !== undefined && place) step.named = place;
    }
    for (const { rpcId, direction } of losses) {
      const message = this.#messages[this.#byRpc.get(rpcId) ?? -1];
      if (message !== undefined) message.lost = { what: direction, why: 'chance' };
    }
    for (const message of this.#messages)
      if (message.failed !== undefined && message.arrived === undefined)
        message.lost ??= { what: 'request', why: 'down' };
    return {
      endMs: this.#world.nowMs,
      nodes: this.#world.nodes.map((node) => ({
        name: node.spec.name,
        kind: kindOfNode(node),
        ...(node.spec.program === STANDALONE && { isStandalone: true }),
      })),
      steps: this.#steps,
      messages: this.#messages,
      faults: this.#faults,
      stops: this.#stops,
      texts: this.#texts.list,
      stacks: [...this.#stacks.keys()],
      ...(this.#goroutines.length > 0 && { goroutines: this.#goroutines }),
      code: this.#code.code,
    };
  }

  onStop({ id }: SimNode): void {
    this.#stops.push({ event: this.#world.event, atMs: rounded(this.#world.nowMs), node: id });
  }

  onFault(given: { readonly kind: string }, isRepair: boolean): void {
    const [world, fault] = [this.#world, given as AnyFault];
    const servers = world.nodes.filter((node) => kindOfNode(node) === 'server');
    this.#faults.push({
      event: world.event,
      atMs: rounded(world.nowMs),
      text: describeFault(fault, world),
      kind: fault.kind,
      groups: kindOf(fault).groups(fault),
      isRepair,
      ...(fault.kind === 'clock' && !fault.jumpMs && { rate: fault.rate }),
      cutOff: servers.filter((server) => isCutOff(server, world, servers)).map(({ id }) => id),
    });
  }

  onSend(rpc: Rpc): void {
    const { from, to, method, args } = rpc;
    const message: RecordedMessage = {
      from: from.id,
      to: to.id,
      method,
      args: this.#texts.idOf(args),
      sent: this.#world.event,
    };
    const why = this.#obstacle(from, to);
    if (why !== undefined) message.lost = { what: 'request', why };
    this.#bySender.set(senderKey(rpc), this.#messages.length);
    this.#note('sends', this.#addMessage(rpc, message));
  }

  onArrival(rpc: Rpc): void {
    let place = this.#byRpc.get(rpc.id);
    if (place === undefined) {
      const original = known(this.#bySender.get(senderKey(rpc)), () => `message that RPC ${rpc.id} is a copy of`);
      const { from, to, method, args, sent } = this.#messageAt(original);
      place = this.#addMessage(rpc, { from, to, method, args, sent, isCopy: true });
    }
    this.#messageAt(place).arrived = this.#world.event;
  }

  onReply(rpc: Rpc, value: string): void {
    const place = this.#placeOf(rpc.id);
    const message = this.#messageAt(place);
    message.replied = this.#world.event;
    message.value = this.#texts.idOf(value);
    if (!rpc.isDuplicate && this.#isReplyCutOff(rpc)) message.lost = { what: 'reply', why: 'cut off' };
    this.#note('replies', place);
  }

  onPersist({ id }: SimNode, state: string, snapshot: string | undefined): void {
    const save = this.#texts.saveOf(id, state);
    if (this.#effects.replies !== undefined) save.isAfterReply = true;
    // The hand-outs since 2023 save the snapshot again with every state.
    const isNew = snapshot !== undefined && snapshot !== (this.#snapshots.get(id) ?? '');
    if (isNew) this.#snapshots.set(id, snapshot);
    this.#note('persists', isNew ? { ...save, snapshot: this.#texts.idOf(snapshot) } : save);
  }

  onApply(_node: SimNode, index: number, command: string): void {
    this.#note('applies', { index, command: this.#texts.idOf(command) });
  }

  onApplySnapshot(_node: SimNode, index: number, term: number, snapshot: string): void {
    this.#note('installs', { index, term, snapshot: this.#texts.idOf(snapshot) });
  }

  onRole(_node: SimNode, term: number, isLeader: boolean): void {
    this.#effects.role = { term, isLeader };
  }

  onReturn(_node: SimNode, method: string, _args: string, value: string, callId: number): void {
    const calledAt = this.#calls.get(callId) ?? this.#world.event;
    this.#note('returns', { method, value: this.#texts.idOf(value), calledAt });
  }

  onObserve(_node: SimNode, topic: string, value: string): void {
    this.#note('observes', { topic, value: this.#texts.idOf(value) });
  }

  onRequest(_node: SimNode, requestId: number, operation: string, args: string): void {
    if (requestId === REPORTED) this.#note('requests', { operation, args: this.#texts.idOf(args) });
  }

  #note<Name extends 'sends' | 'replies' | 'persists' | 'applies' | 'installs' | 'returns' | 'observes' | 'requests'>(
    name: Name,
    value: NonNullable<Effects[Name]>[number],
  ): void {
    const list = (this.#effects[name] ??= []) as (typeof value)[];
    list.push(value);
  }

  #messageAt(place: number): RecordedMessage {
    return known(this.#messages[place], () => `message ${place}`);
  }

  #placeOf(rpcId: number): number {
    return known(this.#byRpc.get(rpcId), () => `message of RPC ${rpcId}`);
  }

  #addMessage(rpc: Rpc, message: RecordedMessage): number {
    const place = this.#messages.push(message) - 1;
    this.#byRpc.set(rpc.id, place);
    return place;
  }

  /** The reason why nothing gets from one node to the other, apart from chance. */
  #obstacle(from: SimNode, to: SimNode): 'cut off' | 'down' | undefined {
    const { isEnabled, isCut } = this.#world.network.link(from.id, to.id);
    if (!isEnabled || isCut) return 'cut off';
    return to.isAlive ? undefined : 'down';
  }

  #isReplyCutOff({ from, to }: Rpc): boolean {
    const { network } = this.#world;
    return !network.link(from.id, to.id).isEnabled || network.link(to.id, from.id).isCut;
  }

  #add({ event, atMs, node, told, effects, notes }: TraceEntry): void {
    const step: RecordedStep = { event, atMs: rounded(atMs), node, told: TOLD[told.kind], ...this.#effects };
    this.#effects = {};
    this.#addCause(step, told);
    const { timers, requests, ends } = unobservedIn(effects, notes);
    if (ends[0] !== undefined) step.ends = ends[0];
    for (const timer of timers) this.#timers.set(`${node} ${timer}`, event);
    if (requests.length > 0) {
      step.requests = requests.map(({ operation, args }) => ({ operation, args: this.#texts.idOf(args) }));
    }
    for (const { command, index, isLeader } of startsIn(notes))
      (step.starts ??= []).push({ command: this.#texts.idOf(command), index, isLeader });
    const places = this.#placesIn(effects, notes);
    if (places.length > 0) step.places = places;
    this.#steps.push(Object.assign(step, this.#code.add(event, notes, step.node)));
  }

  #addCause(step: RecordedStep, { kind, id, detail, method, json }: NodeEvent): void {
    const node = this.#world.node(step.node);
    if (kind === EVENT.rpc) step.message = this.#placeOf(id);
    if (kind === EVENT.boot && node.isRestarted) step.isRestart = true;
    if (kind === EVENT.timer) {
      const setBy = this.#timers.get(`${node.id} ${id}`);
      if (setBy !== undefined) step.setBy = setBy;
    }
    if (kind === EVENT.call) {
      step.call = { method, args: this.#texts.idOf(json) };
      this.#calls.set(id, step.event);
    }
    if (kind === EVENT.reply) {
      const place = this.#bySender.get(`${node.id} ${node.incarnation} ${id}`);
      if (place === undefined) return;
      step.message = place;
      if (this.#world.holds.mayHold(node)) step.mayBeLate = true;
      if (detail === 1) this.#messageAt(place).returned = step.event;
      else this.#messageAt(place).failed = step.event;
    }
  }

  #placesIn(effects: string, notes: string): NonNullable<RecordedStep['places']> {
    // Of the lines of a standalone program, a reply says least: the handler has also sent something else.
    const isReply = (position: number) =>
      effects.startsWith('Oline\t', position) &&
      effects.slice(position, effects.indexOf('\n', position)).includes('in_reply_to');
    const found = placesOf(notes)
      .toSorted((a, b) => Number(isReply(a.position)) - Number(isReply(b.position)))
      .map(({ position, stack }) => ({ effect: effects[position] ?? 'X', stack }))
      .filter(({ effect }) => TELLING_EFFECTS.includes(effect))
      .sort((a, b) => TELLING_EFFECTS.indexOf(a.effect) - TELLING_EFFECTS.indexOf(b.effect));
    const places = new Map<number, string>();
    for (const { effect, stack } of found) {
      if (places.size === PLACES_MAX) break;
      const place = this.#stacks.get(stack) ?? this.#stacks.size;
      this.#stacks.set(stack, place);
      if (!places.has(place)) places.set(place, effect);
    }
    return [...places].map(([stack, effect]) => ({ effect, stack }));
  }
}

/** To the microsecond: more digits say nothing to people, and make a page longer. */
export function rounded(ms: number): number {
  return Math.round(ms * 1000) / 1000;
}

function kindOfNode({ spec }: SimNode): 'server' | 'client' {
  return spec.isClient ? 'client' : 'server';
}

function senderKey({ from, fromIncarnation, senderRpcId }: Rpc): string {
  return `${from.id} ${fromIncarnation} ${senderRpcId}`;
}

/**
 * The effects that no observer may ask for: a world without devices refuses requests and exits because nobody observes them,
 * and timers are the scheduler's own matter.
 */
function unobservedIn(effects: string, notes: string) {
  const ends: NonNullable<RecordedStep['ends']>[] = [];
  const timers: number[] = [];
  const requests: { operation: string; args: string }[] = [];
  const pass = () => true;
  const sink: EffectSink = {
    send: pass,
    reply: pass,
    clearTimer: pass,
    persist: pass,
    apply: pass,
    applySnapshot: pass,
    returned: pass,
    role: pass,
    observe: pass,
    news: pass,
    exit: (code) => ends.push(code) > 0,
    log: pass,
    error: () => ends.push('error') > 0,
    setTimer: (timerId) => timers.push(timerId) > 0,
    // Of a system call, only the report of its device is recorded.
    request: (_requestId, operation, args) =>
      /^(os|socket)\./.test(operation) || requests.push({ operation, args }) > 0,
  };
  try {
    readEffects(effects, sink, notes);
  } catch (error) {
    // The rest of the node's effects cannot be read. The run's failure says so.
    if (!(error instanceof ProtocolViolation)) throw error;
  }
  return { timers, requests, ends };
}
