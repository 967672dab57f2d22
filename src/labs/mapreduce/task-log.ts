import { known } from '../../base/assert.ts';
import type { Rpc } from '../../harness/network/rpc.ts';
import { ProtocolViolation } from '../../harness/nodes/protocol.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Observer } from '../../harness/observer.ts';
import type { World } from '../../harness/world.ts';
import type { TaskKind } from '../../sdk/programs/worker.ts';
import { beyondCourse, type CheckKind, goingOn } from '../../testkit/lab-test/checks.ts';
import { type Evidence, evidence, PropertyViolated } from '../../testkit/lab-test/failure.ts';
import type { Task } from '../../testkit/lab-test/observations/job-state.ts';
import { cut } from '../../testkit/lab-test/observations/queries.ts';
import { reduceAfterMaps, runOnce } from './contract.ts';
import { REASSIGNED_MS } from './limits.ts';

/** The lab's time for a task. The coordinator reassigns it after that. */
export const TASK_TIMEOUT_MS = 10_000;

/** One call of the application's map or reduce. */
export interface TaskCall {
  worker: SimNode;
  kind: TaskKind;
  /** The file that is mapped, or the key that is reduced. */
  name: string;
  beginMs: number;
  /** The event in which it began. */
  event: number;
  /** The number of workers, this one included, that were in a call of this kind when it began. */
  workersBusy: number;
  state: Task['state'];
  endMs: number | undefined;
}

/** A call for an observation. */
export function seenTask({ worker, kind, name, beginMs, state }: TaskCall): Task {
  return { node: worker.spec.name, task: kind, name: cut(name), beginMs, state };
}

/**
 * Records every call of map and reduce in a job. No reduce may begin before all files have been mapped. Where nothing
 * gives a reason for it, no task may run twice.
 */
export class TaskLog implements Observer {
  readonly device = 'files';
  readonly calls: TaskCall[] = [];
  /** Must every file be mapped and every key be reduced just once? */
  mustRunOnce = false;
  /** The kind of that check. Absent: as in the course's tester, which counts only maps. */
  repeatCheck: CheckKind | undefined;
  /** Workers whose tasks may run again all the same, because a fault has hit them. */
  readonly excused = new Set<SimNode>();
  readonly #world: World;
  readonly #unmapped: Set<string>;
  /** The last part of an input's path → the path. */
  readonly #paths: Map<string, string>;
  readonly #running = new Set<TaskCall>();
  /** Worker → the arrival of its last request, and whether it has used a file since. */
  readonly #lastHeard = new Map<SimNode, { atMs: number; hasUsedFile?: true }>();
  readonly #waiting = new Map<(log: this) => boolean, () => void>();

  constructor(world: World, fileNames: readonly string[]) {
    this.#world = world;
    this.#unmapped = new Set(fileNames);
    this.#paths = new Map(fileNames.filter((path) => path.includes('/')).map((path) => [lastPartOf(path), path]));
  }

  /** The path of an input as the coordinator has got it. A worker may call the file otherwise. */
  inputCalled(name: string): string {
    return this.#paths.get(lastPartOf(name)) ?? name;
  }

  /** Files that no worker has mapped yet. */
  get unmapped(): string[] {
    return [...this.#unmapped];
  }

  get running(): readonly TaskCall[] {
    return [...this.#running];
  }

  /** An overdue call whose task nobody can have reported, and which no other worker has got since. */
  get neglectedCall(): TaskCall | undefined {
    return this.calls.find((call) => {
      if (!this.#isUnreported(call) || this.#world.nowMs - call.beginMs <= REASSIGNED_MS) return false;
      const attempts = this.callsOf(call.kind, call.name);
      return attempts.every((each) => this.#isUnreported(each)) && attempts.at(-1)?.worker === call.worker;
    });
  }

  callsOf(kind: TaskKind, name?: string): TaskCall[] {
    return this.calls.filter((call) => call.kind === kind && (name === undefined || call.name === name));
  }

  /** The calls that have finished, by default of both kinds. */
  finished(kind?: TaskKind): TaskCall[] {
    return this.calls.filter((call) => call.state === 'finished' && call.kind === (kind ?? call.kind));
  }

  hasFinished(kind: TaskKind, name: string): boolean {
    return this.callsOf(kind, name).some(({ state }) => state === 'finished');
  }

  lastOf(worker: SimNode): TaskCall | undefined {
    return this.calls.findLast((call) => call.worker === worker);
  }

  /** The last time that somebody began a task, as evidence; empty when nobody did. */
  lastBegun(kind: TaskKind, name: string): Evidence[] {
    const last = this.callsOf(kind, name).at(-1);
    if (last === undefined) return [];
    return [
      evidence(
        'before',
        { node: last.worker, event: last.event },
        { kind: 'begins-last-attempt', task: kind, name, state: last.state },
      ),
    ];
  }

  /** Resolves when the condition holds: a call begins or ends, or a worker ends. */
  until(condition: (log: this) => boolean): Promise<void> {
    if (condition(this)) return Promise.resolve();
    return new Promise((resolve) => this.#waiting.set(condition, resolve));
  }

  onObserve(worker: SimNode, topic: string, value: string): void {
    const name = topic.startsWith('map-') ? this.inputCalled(parseName(value)) : parseName(value);
    switch (topic) {
      case 'map-begin':
        this.#begin(worker, 'map', name);
        break;
      case 'reduce-begin':
        beyondCourse(this.#world, 'further check', () => this.#requireMaps(worker, name));
        this.#begin(worker, 'reduce', name);
        break;
      case 'map-end':
        this.#end(worker, 'map', name);
        this.#unmapped.delete(name);
        break;
      case 'reduce-end':
        this.#end(worker, 'reduce', name);
        break;
    }
    this.#wake();
  }

  onArrival({ from }: Rpc): void {
    this.#lastHeard.set(from, { atMs: this.#world.nowMs });
  }

  onRequest(worker: SimNode): void {
    const heard = this.#lastHeard.get(worker);
    if (heard !== undefined) heard.hasUsedFile = true;
  }

  onStop(worker: SimNode): void {
    for (const call of this.#running) {
      if (call.worker !== worker) continue;
      call.state = 'lost';
      this.#running.delete(call);
    }
    this.#wake();
  }

  #begin(worker: SimNode, kind: TaskKind, name: string): void {
    if (this.mustRunOnce) {
      const requireFirst = () => this.#requireFirst(worker, kind, name);
      if (kind === 'map' && this.repeatCheck === undefined) goingOn(this.#world, requireFirst);
      else beyondCourse(this.#world, this.repeatCheck ?? 'further check', requireFirst);
    }
    const call: TaskCall = {
      worker,
      kind,
      name,
      beginMs: this.#world.nowMs,
      event: this.#world.event,
      workersBusy: 0,
      state: 'running',
      endMs: undefined,
    };
    this.calls.push(call);
    this.#running.add(call);
    const busy = [...this.#running].filter((other) => other.kind === kind).map((other) => other.worker);
    call.workersBusy = new Set(busy).size;
  }

  #end(worker: SimNode, kind: TaskKind, name: string): void {
    for (const call of this.#running) {
      if (call.worker !== worker || call.kind !== kind || call.name !== name) continue;
      call.state = 'finished';
      call.endMs = this.#world.nowMs;
      this.#running.delete(call);
      return;
    }
  }

  #requireMaps(worker: SimNode, key: string): void {
    if (this.#unmapped.size === 0) return;
    throw new PropertyViolated(reduceAfterMaps, {
      kind: 'early-reduce',
      node: worker.spec.name,
      key: cut(key),
      unmapped: this.unmapped,
      event: this.#world.event,
      evidence: [
        ...this.lastBegun('map', known(this.unmapped[0], 'file that is not mapped')),
        evidence('consequence', { node: worker, event: this.#world.event }, { kind: 'begins-to-reduce', key }),
      ],
    });
  }

  #requireFirst(worker: SimNode, kind: TaskKind, name: string): void {
    const first = this.callsOf(kind, name).find(
      (call) => !this.#mayBeAbandoned(call) && !this.excused.has(call.worker),
    );
    if (first === undefined || this.excused.has(worker)) return;
    throw new PropertyViolated(runOnce, {
      kind: 'task-repeated',
      first: seenTask(first),
      node: worker.spec.name,
      moment: { event: this.#world.event, atMs: this.#world.nowMs },
      evidence: [
        evidence('before', { node: first.worker, event: first.event }, { kind: 'begins-task', task: kind, name }),
        evidence(
          'consequence',
          { node: worker, event: this.#world.event },
          { kind: 'begins-task-again', task: kind, name },
        ),
      ],
    });
  }

  /** True only if the run shows it: the call has not finished, or its worker has ended and was not heard of after the call. */
  #isUnreported({ worker, endMs }: TaskCall): boolean {
    const heard = this.#lastHeard.get(worker);
    return endMs === undefined || (!worker.isAlive && heard !== undefined && heard.atMs < endMs);
  }

  /** Such a task may have to run again. A request that is followed by work on a file need not have been its report. */
  #mayBeAbandoned(call: TaskCall): boolean {
    const heard = this.#lastHeard.get(call.worker);
    return !call.worker.isAlive && (heard === undefined || heard.hasUsedFile || this.#isUnreported(call));
  }

  #wake(): void {
    for (const [condition, resolve] of this.#waiting) {
      if (!condition(this)) continue;
      this.#waiting.delete(condition);
      resolve();
      this.#world.wakeDriver();
    }
  }
}

function lastPartOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

function parseName(json: string): string {
  try {
    return String(JSON.parse(json));
  } catch {
    throw new ProtocolViolation(`the name of a task is not JSON: ${json.slice(0, 80)}`);
  }
}
