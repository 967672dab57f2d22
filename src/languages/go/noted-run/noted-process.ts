import type { RecordedStep } from '../../../testkit/lab-test/observed-run/run-record.ts';
import { KIND } from '../release/layouts/go-types.ts';
import { LABELS_MAX } from '../wasm/machine/go-note.ts';
import type { NotedTurn, NotedValue, ProcessNotes } from '../wasm/process-notes.ts';
import type { NotedCall, NotedEffects } from './noted-effects.ts';
import { NotedServices, UNBORN } from './noted-services.ts';
import type { Frame, Server } from './noted-steps.ts';
import { deliveryIn, jsonOf, nameOfEnd, type Values } from './noted-values.ts';
import { addTurn } from './turns.ts';

/** The kinds of Raft's methods that a service calls. */
const OF_SERVICE = ['start', 'state', 'snapshot', 'stop'];
const PEERS_MAX = 64;
/** A clerk may start a goroutine for each RPC, so only the last RPCs of at most this many goroutines are kept. */
const CALLERS_MAX = 100;

/**
 * Finds the Raft servers of a process in its notes (`src/languages/go/guest/prepare/notes.go`). A server is the result of a function that
 * takes ends of the tester's network, its own position among them, and a channel.
 */
export class NotedProcess {
  readonly #notes: ProcessNotes;
  readonly #effects: NotedEffects;
  /** By label. */
  readonly #servers: Server[] = [];
  /** By address: the struct of a server, and the things that its constructor was given. An end leads to a node. */
  readonly #owned = new Map<number, { server: Server; type: number; to?: number }>();
  /** By goroutine: its frames, each with the label outside of it, and the offers of its `select`. */
  readonly #frames = new Map<number, (Frame & { outer: number })[]>();
  readonly #offers = new Map<string, Parameters<NotedEffects['deliver']>>();
  /** By goroutine, with the latest call last. */
  readonly #lastCalls = new Map<number, NotedCall>();
  /** By goroutine: the time since which it waits for a service to take a message. */
  readonly #blocked = new Map<number, { server: Server; sinceMs: number }>();
  /** Present in a traced build. */
  readonly #services: NotedServices | undefined;
  /** A goroutine loses its label while a panic unwinds its frames, so its step is kept here. */
  #panic: { goroutine: number; step: RecordedStep | undefined } | undefined;

  constructor(notes: ProcessNotes, effects: NotedEffects) {
    this.#notes = notes;
    this.#effects = effects;
    this.#services = effects.traced && new NotedServices(notes, effects, this.#servers);
  }

  get servers(): Server[] {
    return this.#servers.filter(({ isUp }) => isUp);
  }

  /** The time since which a server has been waiting for its service; infinite if none is. */
  get blockedSinceMs(): number {
    return [...this.#blocked.values()].reduce(
      (first, { server, sinceMs }) => (server.isUp ? Math.min(first, sinceMs) : first),
      Number.POSITIVE_INFINITY,
    );
  }

  /** The server for which a goroutine works. */
  serverOf(goroutine: number = this.#notes.goroutine): Server | undefined {
    const label = this.#notes.labelOf(goroutine);
    return label >= 0 && this.#servers[label]?.isUp ? this.#servers[label] : undefined;
  }

  /** The instance for which the running goroutine works, even if that was killed. A process with one server works only for it. */
  ownerOfGoroutine(): Server | undefined {
    const { goroutine } = this.#notes;
    const called = this.#frames.get(goroutine)?.find(({ server }) => server)?.server;
    return called ?? this.#servers[this.#servers.length === 1 ? 0 : this.#notes.labelOf(goroutine)];
  }

  /** The last RPC that the running goroutine has made as a client, or else that of any other goroutine. */
  get lastCall(): NotedCall | undefined {
    return this.#lastCalls.get(this.#notes.goroutine) ?? [...this.#lastCalls.values()].at(-1);
  }

  /** The step in which the running goroutine has panicked, if it has. Undefined if that goroutine works for no running server. */
  get stepOfPanic(): RecordedStep | undefined {
    return this.#panic?.goroutine === this.#notes.goroutine ? this.#panic.step : this.#ownStep();
  }

  #ownStep(): RecordedStep | undefined {
    const server = this.serverOf() ?? (this.#servers.length === 1 ? this.servers[0] : undefined);
    return server && this.#effects.steps.current(server);
  }

  onLines(turns: readonly NotedTurn[]): void {
    const { steps, traced } = this.#effects;
    if (traced === undefined) return;
    for (const { goroutine, label, marks, entries } of turns) {
      const server = this.#servers[label];
      addTurn(traced.turnsOf(this), [marks, goroutine, server?.isUp ? steps.current(server).event : 0]);
      if (server?.isUp || server?.node === UNBORN) traced.addLines(server, goroutine, entries);
    }
  }

  /** @throws RangeError if the note cannot be read. */
  onNote(kind: string, values: Values): void {
    const notes = this.#notes;
    const { goroutine } = notes;
    if (kind === 'offer' || kind === 'sent') this.#onSend(goroutine, values);
    else if (kind === 'root') this.#services?.onRoot(values, this.#frames.get(goroutine) ?? []);
    else if (kind === 'resume') {
      const server = this.serverOf(goroutine);
      if (server) this.#effects.steps.resume(server);
    } else if (kind === 'return') {
      const frames = this.#frames.get(goroutine);
      const frame = frames?.pop();
      if (frames?.length === 0) this.#frames.delete(goroutine);
      const { isPanicking } = notes;
      if (isPanicking && this.#panic?.goroutine !== goroutine) this.#panic = { goroutine, step: this.#ownStep() };
      if (frame?.server?.isUp !== false && !isPanicking) frame?.onReturn?.(values);
      if (frame?.label !== undefined) notes.setLabel(goroutine, isPanicking ? -1 : frame.outer);
    } else {
      const frames = this.#frames.get(goroutine) ?? [];
      const frame = { outer: notes.labelOf(goroutine) };
      this.#frames.set(goroutine, frames);
      frames.push(frame);
      const { label }: Frame = Object.assign(frame, this.#enter(kind, values[0]?.bytes ?? '', values.slice(1)));
      if (label !== undefined) notes.setLabel(goroutine, label);
    }
  }

  stop(server: Server): void {
    const { steps } = this.#effects;
    steps.leave(server);
    server.isKilled = true;
    if (server.lacksRaft) steps.cluster.endNode(server.node, steps.moment);
    else steps.cluster.stop(server.node, steps.moment);
  }

  #ownerOf(value: NotedValue | undefined): { server: Server; to?: number } | undefined {
    const isChannel = value?.type.kind === KIND.chan;
    const owner = isChannel || value?.type.kind === KIND.pointer ? this.#owned.get(value.address) : undefined;
    // The first field of a struct has its address. A channel has another type for each direction.
    return owner?.server.isUp && (isChannel || owner.type === value?.target?.type.address) ? owner : undefined;
  }

  #enter(kind: string, name: string, values: Values): Frame {
    const [effects, [receiver, first, second]] = [this.#effects, values];
    const { cluster, moment } = effects.steps;
    if (kind === 'make') return this.serverOf() ? {} : this.#make(values);
    if (kind === 'connect' && /connect/i.test(name))
      cluster.connect(jsonOf(first), `${receiver?.address} ${jsonOf(second)}`);
    if (kind === 'enable' && /enable/i.test(name)) cluster.enable(jsonOf(first), second?.scalar === 'true', moment);
    const { server, to } = this.#ownerOf(receiver) ?? {};
    if (server === undefined) return this.#enterOther(kind, name, values);
    if (receiver?.address === server.value?.at) {
      // The calls that a Raft makes to itself are no events, but those of its service are.
      const isFromOutside = !this.serverOf() || (server.hasService && OF_SERVICE.includes(kind));
      return isFromOutside && kind !== 'method'
        ? { server, ...this.#method(server, { kind, name }, values.slice(1)) }
        : {};
    }
    if (kind === 'save') {
      const isSnapshot = second === undefined && /snap/i.test(name);
      effects.save(server, isSnapshot ? { snapshot: first?.bytes } : { state: first?.bytes, snapshot: second?.bytes });
    }
    // A service may use the ends of its Raft.
    if (kind !== 'call' || to === undefined || this.serverOf() !== server) return {};
    const end = effects.send(server, { to, method: first?.bytes ?? '', args: jsonOf(second) });
    return {
      server,
      label: -1,
      onReturn: ([ok, reply]) => end(ok?.target?.scalar === 'true' ? jsonOf(reply) : undefined),
    };
  }

  /** A function whose receiver is no part of a Raft. */
  #enterOther(kind: string, name: string, values: Values): Frame {
    const frames = this.#frames.get(this.#notes.goroutine) ?? [];
    const frame = this.#services?.enter({ kind, name, isOutermost: frames.length === 1 }, values) ?? {};
    if (kind === 'stop' && frame.server?.lacksRaft) this.stop(frame.server);
    if (kind !== 'call') return frame;
    const last = this.#callOfClient(values);
    const onReturn = (results: Values) => {
      last.onReturn?.(results);
      frame.onReturn?.(results);
    };
    return { ...frame, onReturn };
  }

  #callOfClient([end, method, args, _reply, stack]: Values): Frame {
    const { steps } = this.#effects;
    const receiver = steps.cluster.ofClientEnd(nameOfEnd(end));
    if (receiver === undefined) return {};
    const { goroutine } = this.#notes;
    const call = { ...receiver, method: method?.bytes ?? '', args: jsonOf(args), stack: stack?.bytes ?? '' };
    const onReturn = ([ok, value]: Values) => {
      const reply = ok?.target?.scalar === 'true' ? jsonOf(value) : undefined;
      this.#lastCalls.delete(goroutine);
      const [oldest = 0] = this.#lastCalls.set(goroutine, { ...call, atMs: steps.nowMs, reply }).keys();
      if (this.#lastCalls.size > CALLERS_MAX) this.#lastCalls.delete(oldest);
    };
    return { onReturn };
  }

  /** The tester, its network or a service calls a server. */
  #method(server: Server, { kind, name }: { kind: string; name: string }, [first, second]: Values): Frame {
    const [effects, { label }] = [this.#effects, server];
    const numbersOf = (results: Values) => results.slice(0, -1).map((result) => Number(result?.target?.scalar));
    const isLeaderIn = (results: Values) => results.at(-1)?.target?.scalar === 'true';
    switch (kind) {
      case 'handle': {
        const end = effects.handle(server, name, jsonOf(first));
        return { label, onReturn: ([reply]) => end(jsonOf(reply)) };
      }
      case 'start': {
        const command = jsonOf(first);
        const end = this.serverOf() ? effects.startOfService(server, command) : effects.start(server, command);
        const onReturn = (results: Values) => {
          const [index = 0, term = 0] = numbersOf(results);
          const isLeader = isLeaderIn(results);
          effects.steps.sample(server, { isAnswer: true, terms: isLeader ? [term] : [], isLeader });
          end({ index, term, isLeader });
        };
        return { label, onReturn };
      }
      case 'state':
        return {
          onReturn: (results) =>
            effects.steps.sample(server, {
              isAnswer: true,
              terms: numbersOf(results).slice(-1),
              isLeader: isLeaderIn(results),
            }),
        };
      case 'snapshot':
        effects.takeSnapshot(server, Number(first?.scalar), second?.bytes?.length ?? 0);
        return { label };
      case 'stop':
        this.stop(server);
        return {};
      default:
        return { label };
    }
  }

  #make(values: Values): Frame {
    const { steps, code } = this.#effects;
    const ends: NotedValue[] = [];
    for (const end of values.find((value) => value?.type.kind === KIND.slice)?.items() ?? [])
      if (ends.push(end) > PEERS_MAX) return {};
    const names = ends.map(nameOfEnd);
    const me = Number(values.find((value) => value?.isInteger && value.type.name !== 'time.Duration')?.scalar);
    const group = ends[me] && steps.cluster.groupOf(names);
    const node = group?.[me];
    if (group === undefined || node === undefined) return {};
    if (this.#servers.length === LABELS_MAX) throw new RangeError('there are too many servers');
    for (const earlier of this.servers) if (earlier.node === node) this.stop(earlier);
    const unborn = this.#services?.unborn;
    // A service and the Raft that its constructor makes are one node.
    const server: Server = Object.assign(unborn ?? { label: this.#servers.length }, { node, me, isUp: true });
    this.#servers[server.label] = server;
    const own = (value: NotedValue | undefined, more = {}) => {
      const target = value?.target;
      const at = target?.type.kind === KIND.chan ? target.address : target !== value && target?.at;
      if (target && at) this.#owned.set(at, { server, type: target.type.address, ...more });
    };
    for (const value of values) own(value);
    for (const [peer, end] of ends.entries()) own(end, { to: group[peer] });
    const isRestart = steps.cluster.start(
      node,
      new Map(group.map((to, peer) => [to, names[peer] ?? ''])),
      steps.moment,
    );
    Object.assign(steps.begin(server, 'boot'), isRestart && { isRestart });
    const [network = ''] = ends[me]?.target?.type.name.split('.') ?? [];
    const { module } = this.#notes;
    if (module)
      code?.watch({ node, network }, module, (goroutine) => {
        const acting = this.serverOf(goroutine);
        if (acting) steps.current(acting);
        return acting;
      });
    const onReturn = ([result]: Values) => {
      const value = result?.target && this.#notes.follow(result.target);
      if (value === undefined) return;
      steps.current(server);
      server.value = value;
      own(result);
      if (this.#notes.rootAt) (server.roots ??= []).push(this.#notes.rootAt(value.at));
      if (module) code?.follow(server, module);
      steps.look(server);
    };
    return { server, label: server.label, onReturn };
  }

  /** A send counts at once, because its receiver may end the test. That of a `select` counts when it has been chosen. */
  #onSend(goroutine: number, [number, channel, message, stack]: Values): void {
    const key = `${goroutine} ${number?.scalar}`;
    const offer = this.#offers.get(key);
    const server = this.#ownerOf(channel)?.server ?? this.#killedOwnerOf(channel);
    this.#offers.delete(key);
    if (channel === undefined) {
      this.#blocked.delete(goroutine);
      if (offer) this.#effects.deliver(...offer);
    } else if (server !== undefined) {
      this.#blocked.set(goroutine, { server, sinceMs: this.#effects.steps.nowMs });
      if (number?.scalar === '0') this.#effects.deliver(server, deliveryIn(message), stack?.bytes);
      else this.#offers.set(key, [server, deliveryIn(message), stack?.bytes]);
    }
  }

  /** Another channel may have got the address of a killed server's, so the sender has to be that server's, too. */
  #killedOwnerOf(channel: NotedValue | undefined): Server | undefined {
    const server = channel?.type.kind === KIND.chan ? this.#owned.get(channel.address)?.server : undefined;
    return server?.isKilled && server === this.ownerOfGoroutine() ? server : undefined;
  }
}
