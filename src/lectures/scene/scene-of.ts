import { isDeepStrictEqual } from 'node:util';
import { known } from '../../base/assert.ts';
import { STATE_MARK, STATE_SEPARATOR } from '../../sdk/programs/show-state.ts';
import type { RecordedMessage, RecordedStep, RunRecord } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { Stage } from '../stage.ts';
import { callWords, resultWords, withoutNoise } from './call-words.ts';
import { faultWords } from './fault-words.ts';
import { messageWords, oneSidedWords } from './message-words.ts';
import type { Lane, Row, Scene } from './scene.ts';

/** A message is late when it takes this many times the longest latency of its link, and a millisecond more. */
const LATE_FACTOR = 3;

/** Everything that the named nodes did after the set-up; all nodes, if the question has named none. */
export function sceneOf(stage: Stage, record: RunRecord, module: string): Scene {
  return new SceneReader(stage, record, module).read();
}

class SceneReader {
  readonly #stage: Stage;
  readonly #record: RunRecord;
  readonly #module: string;
  /** Node id → name of its lane. */
  readonly #lanes: Map<number, string>;
  readonly #states = new Map<number, readonly string[]>();
  /** Lines of a state, with their lane, that a node has left behind. A slower replica may still have them. */
  readonly #outdated = new Set<string>();
  readonly #steps: Map<number, RecordedStep>;
  readonly #rows: { event: number; row: Row }[] = [];

  constructor(stage: Stage, record: RunRecord, module: string) {
    this.#stage = stage;
    this.#record = record;
    this.#module = module;
    const { names, world } = stage;
    this.#lanes = new Map(
      names.size > 0
        ? [...names].map(([{ id }, name]) => [id, name])
        : world.nodes.map(({ id, spec }) => [id, spec.name]),
    );
    this.#steps = new Map(record.steps.map((step) => [step.event, step]));
  }

  read(): Scene {
    const { beginning, notes } = this.#stage;
    for (const step of this.#record.steps) {
      const change = this.#changeIn(step);
      const lane = this.#lanes.get(step.node);
      if (lane !== undefined && step.event > beginning.event) this.#readStep(step, lane, change);
    }
    for (const note of notes) this.#add(note, { kind: 'note', text: note.text });
    this.#readFaults();
    return {
      lanes: [...new Set(this.#lanes.values())].map((name) => this.#laneOf(name)),
      rows: this.#rows.sort((a, b) => a.event - b.event).map(({ row }) => row),
    };
  }

  #add({ event, atMs }: { event: number; atMs: number }, row: Omit<Row, 'atMs'> | undefined): void {
    if (row === undefined || !this.#isWanted(row.text)) return;
    const step = row.kind === 'note' || row.kind === 'fault' ? {} : { event };
    this.#rows.push({ event, row: { ...step, ...row, atMs: Math.max(0, atMs - this.#stage.beginning.atMs) } });
  }

  #isWanted(text: string): boolean {
    return !this.#stage.unwanted.some((pattern) => pattern.test(text));
  }

  /** Takes over the node's state after a step. @returns the lines that are new, or else those that are gone. */
  #changeIn({ node, prints = [] }: RecordedStep): string {
    const printed = prints.findLast(({ text }) => text.startsWith(STATE_MARK));
    if (printed === undefined) return '';
    const before = this.#states.get(node) ?? [];
    const inLane = (line: string) => `${this.#lanes.get(node)}: ${line}`;
    const after = withoutNoise(printed.text.slice(STATE_MARK.length))
      .split(STATE_SEPARATOR)
      .filter((line) => line !== '' && (!this.#isWanted(line) || this.#isWanted(inLane(line))));
    this.#states.set(node, after);
    const added = after.filter((line) => !before.includes(line));
    for (const line of before) if (!after.includes(line)) this.#outdated.add(inLane(line));
    for (const line of added) this.#outdated.delete(inLane(line));
    const gone = before.filter((line) => !after.includes(line) && this.#isWanted(line)).join(', ');
    return added.length > 0 ? added.filter((line) => this.#isWanted(line)).join(', ') : gone && `gone: ${gone}`;
  }

  #readStep(step: RecordedStep, lane: string, change: string): void {
    const isClient = this.#stage.system.clients.some(({ id }) => id === step.node);
    if (step.isRestart) this.#add(step, { kind: 'fault', lane, text: this.#ofLane(step.node, 'restarts') });
    const call = isClient ? this.#callIn(step) : undefined;
    if (call !== undefined) this.#add(step, { kind: 'call', lane, text: call });
    const arrival = this.#arrivalIn(step);
    if (arrival !== undefined)
      this.#add(arrival.fate === undefined ? this.#beforeCrash(step) : step, {
        ...arrival,
        event: step.event,
        ...(change !== '' && { change }),
      });
    else if (change !== '') this.#add(step, { kind: 'state', lane, text: change });
    for (const { text } of step.prints ?? []) {
      if (!text.startsWith(STATE_MARK)) this.#add(step, { kind: 'state', lane, text: withoutNoise(text) });
    }
    this.#readDepartures(step);
    this.#readOneSided(step, lane);
    for (const { method, value, calledAt } of isClient ? (step.returns ?? []) : []) {
      const called = this.#callIn(this.#steps.get(calledAt) ?? step);
      if (called !== undefined)
        this.#add(step, { kind: 'result', lane, text: `${called} → ${resultWords(method, this.#parsed(value))}` });
    }
  }

  #callIn({ call }: RecordedStep): string | undefined {
    return call && callWords(call.method, this.#parsed(call.args) as unknown[]);
  }

  #arrivalIn({ told, message: place, event, atMs }: RecordedStep): Omit<Row, 'atMs'> | undefined {
    const message = this.#record.messages[place ?? -1];
    if (message === undefined || message.failed === event) return undefined;
    if (message.isCopy) return this.#arrow(message, 'request', 'a copy');

    const leftAtMs = this.#steps.get(told === 'rpc' ? message.sent : (message.replied ?? event))?.atMs ?? atMs;
    const isLate = this.#isLate(message, atMs - leftAtMs);
    return this.#arrow(message, told === 'rpc' ? 'request' : 'reply', isLate ? 'late' : undefined);
  }

  #isLate({ from, to }: RecordedMessage, travelMs: number): boolean {
    const { deployment, world } = this.#stage;
    const [, usualMs] = deployment.topology.latencyMs(
      deployment.siteOf(world.node(from)),
      deployment.siteOf(world.node(to)),
    );
    return travelMs > LATE_FACTOR * usualMs + 1;
  }

  /** The place of an arrival among the rows. A sender's last message stands above its crash, which it has outlived. */
  #beforeCrash(step: RecordedStep): { event: number; atMs: number } {
    const { from, to, sent, replied = sent } = known(this.#record.messages[step.message ?? -1], 'message');
    const [sender, left] = step.told === 'rpc' ? [from, sent] : [to, replied];
    return this.#record.stops.find(({ node, event }) => node === sender && event >= left && event < step.event) ?? step;
  }

  /** Messages that are lost, or too slow to arrive before the end, have their row when they leave. */
  #readDepartures(step: RecordedStep): void {
    const messagesAt = (places: readonly number[] = []) =>
      places.map((place) => known(this.#record.messages[place], 'message'));
    for (const message of messagesAt(step.sends)) {
      const [latencyMs = 0] = this.#stage.world.network.link(message.from, message.to).latencyMs ?? [];
      if (message.arrived === undefined && (message.lost || this.#isLate(message, latencyMs)))
        this.#add(step, this.#arrow(message, 'request', message.lost ? 'lost' : 'on its way'));
    }
    for (const message of messagesAt(step.replies)) {
      if (message.lost?.what === 'reply') this.#add(step, this.#arrow(message, 'reply', 'lost'));
    }
  }

  /** FaRM's messages are requests to the network card. */
  #readOneSided(step: RecordedStep, lane: string): void {
    for (const { operation, args } of step.requests ?? []) {
      if (operation !== 'rdma.read' && operation !== 'rdma.append') continue;
      const [target, address, record] = this.#parsed(args) as [number, string, unknown];
      const to = this.#lanes.get(target);
      const text = oneSidedWords(address, record);
      const isLost = record !== undefined && this.#mayBeLost(step) && !this.#isPolled(target, record);
      if (to !== undefined && to !== lane)
        this.#add(step, { kind: 'request', lane, to, text, ...(isLost && { fate: 'lost' }) });
    }
  }

  /** Without a fault, a record that is unread is only on its way when the run ends. */
  #mayBeLost({ atMs }: RecordedStep): boolean {
    return this.#stage.faults.schedule.length > 0 && this.#stage.world.nowMs - atMs > 1;
  }

  /** Tells whether a record has reached a node's log, where the node has found it. */
  #isPolled(target: number, record: unknown): boolean {
    return this.#record.steps.some(
      ({ node, call }) =>
        node === target &&
        call?.method === 'poll' &&
        isDeepStrictEqual((this.#parsed(call.args) as unknown[])[1], record),
    );
  }

  #arrow(message: RecordedMessage, kind: 'request' | 'reply', fate: Row['fate']): Omit<Row, 'atMs'> | undefined {
    const ends = [this.#lanes.get(message.from), this.#lanes.get(message.to)];
    const [lane, to] = kind === 'request' ? ends : ends.reverse();
    if (lane === undefined || to === undefined || lane === to) return undefined;
    const words = (direction: typeof kind, text = -1) =>
      messageWords(
        this.#module,
        { method: message.method, direction, json: known(this.#record.texts[text], 'text'), isLate: fate === 'late' },
        (node) => this.#lanes.get(node) ?? this.#stage.world.node(node).spec.name,
      );
    const request = words('request', message.args);
    const text = kind === 'request' ? request : request && words('reply', message.value);
    return text === undefined || !this.#isWanted(text) ? undefined : { kind, lane, to, text, ...(fate && { fate }) };
  }

  #readFaults(): void {
    const { beginning, faults } = this.#stage;
    for (const [place, { fault }] of faults.schedule.entries()) {
      const text = place < beginning.faults ? undefined : faultWords(fault, (node) => this.#lanes.get(node));
      if (text !== undefined) this.#add(known(this.#record.faults[place], 'recorded fault'), { kind: 'fault', text });
    }
    for (const stop of this.#record.stops) {
      const lane = this.#lanes.get(stop.node);
      if (lane !== undefined && stop.event >= beginning.event)
        this.#add(stop, { kind: 'fault', lane, text: this.#ofLane(stop.node, 'crashes') });
    }
  }

  /** A verb of one node, which may share its lane with others. */
  #ofLane(node: number, verb: string): string {
    return this.#nodesOf(this.#lanes.get(node)).length > 1 ? `a server ${verb}` : verb;
  }

  #nodesOf(lane: string | undefined): number[] {
    return [...this.#lanes].flatMap(([node, name]) => (name === lane ? [node] : []));
  }

  #laneOf(name: string): Lane {
    const nodes = this.#nodesOf(name);
    const alive = nodes.filter((node) => this.#stage.world.node(node).isAlive);
    const lines = (alive.length > 0 ? alive : nodes).flatMap((node) => this.#states.get(node) ?? []);
    const current = lines.filter((line) => !this.#outdated.has(`${name}: ${line}`));
    return { name, state: [...new Set(current)], isDown: alive.length === 0 };
  }

  #parsed(text: number): unknown {
    return JSON.parse(known(this.#record.texts[text], 'text'));
  }
}
