import { shownLine, shownText } from '../base/shown-text.ts';
import type { Holds } from './holds.ts';
import type { Network } from './network/network.ts';
import { type Diagnostic, NOTICE_LEVEL } from './nodes/diagnostic.ts';
import type { EffectSink } from './nodes/effects/read-effects.ts';
import { HOLD_LEVEL } from './nodes/hold.ts';
import { EVENT, ProtocolViolation } from './nodes/protocol.ts';
import { NodeError, type SimNode } from './nodes/sim-node.ts';
import type { ObserverList } from './observer.ts';
import { RUN_LIMITS } from './run-limits.ts';
import type { Scheduler } from './simulation/scheduler.ts';

/** That of a program in Go. */
const PANIC_EXIT_CODE = 2;

/** Many students colour their logs. The colours are left out, and other escape sequences are shown by name. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: they are what is looked for
const COLOURS = /\u001B\[[\d;]*m/g;

/** The effects that a crash point can wait for. */
export type CrashableEffect = 'send' | 'reply' | 'persist' | 'apply';

/** Called after each crashable effect of a step. True: the node crashes here. */
export type CrashPoint = (node: SimNode, effect: CrashableEffect) => boolean;

/** The world as far as effects change it. */
interface ChangedWorld {
  readonly nodes: readonly SimNode[];
  readonly network: Network;
  readonly observers: ObserverList;
  readonly scheduler: Scheduler;
  readonly holds: Holds;
  readonly survives: ((crash: NodeError) => boolean) | undefined;
  readonly isLogging: boolean;
  log(node: string, level: string, text: string): void;
  stop(node: SimNode): void;
  diagnosticsOf(node: SimNode): Diagnostic[];
  completeCall(node: SimNode, callId: number, value: string): void;
}

/**
 * Carries out the effects of a step, in order. A crash point ends the node between two effects; the later ones
 * never happen.
 */
export class StepEffects implements EffectSink {
  readonly #world: ChangedWorld;
  readonly #crashPoints = new Set<CrashPoint>();
  #node!: SimNode;
  #incarnation = 0;

  constructor(world: ChangedWorld) {
    this.#world = world;
  }

  /** The sink for effects of this node, until the next call. */
  of(node: SimNode): EffectSink {
    this.#node = node;
    this.#incarnation = node.incarnation;
    return this;
  }

  /** @returns what takes the point back. */
  addCrashPoint(point: CrashPoint): () => void {
    this.#crashPoints.add(point);
    return () => this.#crashPoints.delete(point);
  }

  removeCrashPoints(): void {
    this.#crashPoints.clear();
  }

  send(to: number, rpcId: number, method: string, args: string): boolean {
    const target = this.#world.nodes[to];
    if (target === undefined) throw new ProtocolViolation(`a message to node ${to}, which does not exist`);
    if (++this.#node.rpcsInProgress > RUN_LIMITS.rpcsPerNode) {
      throw new ProtocolViolation(`more than ${RUN_LIMITS.rpcsPerNode} RPCs to other servers are in progress`);
    }
    this.#world.network.send(this.#node, rpcId, target, method, args);
    return this.#survives('send');
  }

  reply(rpcId: number, value: string): boolean {
    this.#world.network.reply(this.#node, rpcId, value);
    return this.#survives('reply');
  }

  setTimer(timerId: number, delayMs: number): boolean {
    const node = this.#node;
    if (node.timers.size >= RUN_LIMITS.timersPerNode) {
      throw new ProtocolViolation(`more than ${RUN_LIMITS.timersPerNode} timers are pending`);
    }
    this.clearTimer(timerId);
    node.timers.set(
      timerId,
      this.#world.scheduler.scheduleEvent(delayMs / (node.clock?.rate ?? 1), EVENT.timer, node, timerId),
    );
    return true;
  }

  clearTimer(timerId: number): boolean {
    const timer = this.#node.timers.get(timerId);
    if (timer !== undefined) {
      timer.isCancelled = true;
      this.#node.timers.delete(timerId);
    }
    return true;
  }

  persist(kept: number, rest: string, snapshot: string | undefined): boolean {
    const before = this.#node.disk.state;
    if (kept > before.length) {
      throw new ProtocolViolation(`a state that keeps ${kept} characters of one that has ${before.length}`);
    }
    const state = kept === 0 ? rest : before.slice(0, kept) + rest;
    this.#node.disk.write(state, snapshot);
    this.#node.load?.write(state.length + (snapshot?.length ?? 0));
    this.#world.observers.onPersist?.(this.#node, state, snapshot);
    return this.#survives('persist');
  }

  apply(applyId: number, index: number, command: string): boolean {
    this.#world.observers.onApply?.(this.#node, index, command, applyId);
    return this.#survives('apply');
  }

  applySnapshot(applyId: number, index: number, term: number, snapshot: string): boolean {
    this.#world.observers.onApplySnapshot?.(this.#node, index, term, snapshot, applyId);
    return this.#survives('apply');
  }

  returned(callId: number, value: string): boolean {
    this.#world.completeCall(this.#node, callId, value);
    return this.#isRunning;
  }

  role(term: number, isLeader: boolean): boolean {
    this.#world.observers.onRole?.(this.#node, term, isLeader);
    return this.#isRunning;
  }

  observe(topic: string, value: string): boolean {
    this.#world.observers.onObserve?.(this.#node, topic, value);
    return this.#isRunning;
  }

  request(requestId: number, operation: string, args: string): boolean {
    const { observers } = this.#world;
    if (!observers.hasDeviceFor(operation)) {
      throw new ProtocolViolation(`the request '${operation}' to a machine that has no such device`);
    }
    observers.onRequest?.(this.#node, requestId, operation, args);
    return this.#isRunning;
  }

  news(nodeId: number): boolean {
    const other = this.#world.nodes[nodeId];
    if (other === undefined) throw new ProtocolViolation(`news of node ${nodeId}, which does not exist`);
    // A timer that the node has never set: it is given nothing but the moment.
    if (other.isAlive) this.#world.scheduler.scheduleEvent(0, EVENT.timer, other, 0);
    return true;
  }

  log(level: string, text: string): boolean {
    const world = this.#world;
    if (level === HOLD_LEVEL) world.holds.add(this.#node, String(parse(text)));
    else if (level === NOTICE_LEVEL) world.observers.onNotice?.(this.#node, String(parse(text)));
    else if (world.isLogging) {
      const plain = String(parse(text)).replaceAll(COLOURS, '');
      world.log(this.#node.spec.name, shownLine(level), shownText(plain, Number.POSITIVE_INFINITY));
    }
    return true;
  }

  error(description: string): boolean {
    const { message, stack, isRejection, isOurs } = (parse(description) ?? {}) as Record<string, unknown>;
    const facts = { isRejection: isRejection === true, isOurs: isOurs === true };
    const crash = new NodeError(this.#node, String(message), String(stack), facts);
    if (!this.#world.survives?.(crash)) throw crash;
    return this.exit(PANIC_EXIT_CODE);
  }

  exit(code: number): boolean {
    const { observers } = this.#world;
    if (observers.onExit === undefined) {
      throw new ProtocolViolation(`the server exited with code ${code}`);
    }
    if (code !== 0) this.#node.lastWords = this.#world.diagnosticsOf(this.#node).find(({ kind }) => kind === 'exit');
    this.#world.stop(this.#node);
    observers.onExit(this.#node, code);
    return false;
  }

  /** Does the node still run, or has an effect of this step ended it? */
  get #isRunning(): boolean {
    return this.#node.isAlive && this.#node.incarnation === this.#incarnation;
  }

  #survives(effect: CrashableEffect): boolean {
    for (const point of this.#crashPoints) {
      if (!this.#isRunning) break;
      if (point(this.#node, effect)) {
        this.#crashPoints.delete(point);
        this.#world.stop(this.#node);
      }
    }
    return this.#isRunning;
  }
}

function parse(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    throw new ProtocolViolation(`malformed JSON ${JSON.stringify(json.slice(0, 80))}`);
  }
}
