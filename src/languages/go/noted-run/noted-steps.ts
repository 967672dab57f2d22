import type { RecordedStep } from '../../../testkit/lab-test/observed-run/run-record.ts';
import { rounded } from '../../../testkit/lab-test/observed-run/run-recorder.ts';
import type { NotedRoot, NotedValue } from '../wasm/process-notes.ts';
import { learnRoles, type RoleSample, type ServerState } from './learn-roles.ts';
import { NotedCluster } from './noted-cluster.ts';
import { OUTPUT_NODE } from './noted-prints.ts';
import { type Scalars, scalarsOf, type Values } from './noted-values.ts';

/** The longest delay of a new goroutine (`Begin` in `src/languages/go/guest/system`), and a little more. */
const START_DELAY_MS = 4.5;

/** One incarnation of a Raft server. In a traced build it includes its service, and may also be a node without Raft. */
export interface Server {
  node: number;
  /** Its number in its group. */
  me: number;
  /** The label of its goroutines. */
  label: number;
  /** False once it is no longer followed. */
  isUp: boolean;
  isKilled?: true;
  /** Its struct; undefined until the constructor has returned. */
  value?: NotedValue;
  scalars?: Scalars;
  /** The copy from which these were read. */
  readParts?: unknown;
  /** Those with which it has last told a service its role. */
  answered?: Scalars | undefined;
  /** The results of its constructors, the outermost first. */
  roots?: NotedRoot[];
  /** True if the tester has called another constructor than Raft's, and while that one runs. */
  hasService?: true;
  isBeingMade?: boolean;
  lacksRaft?: true;
  /** Its latest step, and whether its work still belongs to that step. */
  step?: RecordedStep;
  isInStep?: boolean;
  /** Its latest request or reply. */
  input?: { atMs: number; text: string };
}

/** A noted function that a goroutine is in. */
export interface Frame {
  server?: Server;
  /** The goroutine's label within the function; absent: the one that it has. */
  label?: number;
  onReturn?(results: Values): void;
}

/**
 * Divides the work of servers into steps. The goroutines of a process run in any order, so a server's step lasts until it
 * gets its next message, or until all goroutines wait.
 */
export class NotedSteps {
  readonly list: RecordedStep[] = [];
  readonly cluster = new NotedCluster();
  nowMs = 0;
  readonly #onEnd: (server: Server, step: RecordedStep) => void;
  readonly #states = new Map<RecordedStep, ServerState>();
  readonly #samples: RoleSample[] = [];

  constructor(onEnd: (server: Server, step: RecordedStep) => void) {
    this.#onEnd = onEnd;
  }

  get moment(): { event: number; atMs: number } {
    return { event: this.list.length, atMs: this.nowMs };
  }

  advanceTo(nowMs: number): void {
    this.nowMs = rounded(nowMs);
  }

  /** All goroutines of the server's process wait. */
  pause(server: Server): void {
    this.look(server);
    server.isInStep = false;
  }

  #add(node: number, told: RecordedStep['told']): RecordedStep {
    this.cluster.settle();
    const step = { event: this.list.length + 1, atMs: this.nowMs, node, told };
    this.list.push(step);
    return step;
  }

  /** @param input the content of the request or reply that begins the step. */
  begin(server: Server, told: RecordedStep['told'], input?: string): RecordedStep {
    this.look(server);
    const [step, last] = [this.#next(server, told), server.input];
    if (input === undefined) return step;
    if (told === 'reply' && last && last.text !== input && this.nowMs - last.atMs < START_DELAY_MS)
      step.mayBeLate = true;
    server.input = { atMs: this.nowMs, text: step.mayBeLate ? '' : input };
    return step;
  }

  /** The step to which the server's work belongs now. */
  current(server: Server): RecordedStep {
    return server.isInStep && server.step ? server.step : this.#next(server, 'timer');
  }

  /** The step in which a call returns. It is later than all that the call has done, even if its RPCs are not recorded. */
  ofReturn(server: Server): RecordedStep {
    const step = this.current(server);
    const isLatest = step === this.list.at(-1) && step.atMs === this.nowMs;
    return isLatest || step.told === 'reply' ? step : this.#next(server, 'timer');
  }

  /** The step for output that is no server's. */
  ofOutput(): RecordedStep {
    const { nodes } = this.cluster;
    if (!nodes.includes(OUTPUT_NODE)) nodes.push(OUTPUT_NODE);
    return this.aside(nodes.indexOf(OUTPUT_NODE));
  }

  /** A step of a node that is no work of a running server. */
  aside(node: number): RecordedStep {
    const last = this.list.at(-1);
    return last?.told === 'output' && last.node === node && last.atMs === this.nowMs ? last : this.#add(node, 'output');
  }

  /** A goroutine has begun after its delay. Its work belongs to the step that has started it. */
  resume(server: Server): void {
    const { event = 0, atMs = 0 } = server.step ?? {};
    this.cluster.settle();
    if (this.nowMs - atMs < START_DELAY_MS && (this.cluster.faults.at(-1)?.event ?? 0) < event) server.isInStep = true;
  }

  /** Reads the server's variables. */
  look(server: Server): void {
    if (server.value?.parts && server.value.parts === server.readParts) return;
    server.readParts = server.value?.parts;
    const [before, scalars] = [server.scalars, server.value && scalarsOf(server.value)];
    if (scalars === undefined || (before && [...scalars].every(([path, text]) => before.get(path) === text))) return;
    server.scalars = scalars;
    this.#states.set(this.current(server), { scalars, node: server.node, me: server.me });
  }

  sample(server: Server, sample: Omit<RoleSample, keyof ServerState>): void {
    this.look(server);
    // A service may ask for the state all the time.
    if (sample.isAnswer && server.hasService && server.answered === server.scalars) return;
    if (sample.isAnswer) server.answered = server.scalars;
    if (server.scalars) this.#samples.push({ ...sample, scalars: server.scalars, node: server.node, me: server.me });
  }

  /** Ends the last step of a server. */
  leave(server: Server): void {
    this.look(server);
    server.isUp = false;
    if (server.step) this.#onEnd(server, server.step);
  }

  /** Gives the steps the terms and roles that they end with, if these can be learned. */
  addRoles(): void {
    const roleOf = learnRoles(this.#samples);
    const roles = new Map<number, RecordedStep['role']>();
    for (const step of this.list) {
      if (step.told === 'boot') roles.delete(step.node);
      const state = this.#states.get(step);
      const [was, is] = [roles.get(step.node), state && roleOf?.(state)];
      if (is === undefined || (is.term === was?.term && is.isLeader === was.isLeader)) continue;
      // A leader that steps down may be read after it has set its term, while it saves that or is held.
      if (is.isInferred && was?.isLeader) continue;
      step.role = is;
      roles.set(step.node, is);
    }
  }

  #next(server: Server, told: RecordedStep['told']): RecordedStep {
    server.isInStep = true;
    // A constructor may take time, and has not restored the state before its end.
    if (server.step && server.value === undefined && !server.lacksRaft && told === 'timer') return server.step;
    if (server.step) this.#onEnd(server, server.step);
    server.step = this.#add(server.node, told);
    return server.step;
  }
}
