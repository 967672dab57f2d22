import type { RandomStream } from '../../../base/random.ts';
import type { Rpc } from '../../../harness/network/rpc.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Observer } from '../../../harness/observer.ts';
import { parseFileOperation } from '../../../harness/storage/file-operation.ts';
import type { TaskKind } from '../../../sdk/programs/worker.ts';
import type { Draws } from '../../../testkit/search/draws.ts';
import { Triggers } from '../../../testkit/search/triggers.ts';
import type { MapReduceCluster } from '../cluster.ts';
import { TASK_TIMEOUT_MS } from '../task-log.ts';
import type { WorkerCrashes } from '../worker-crashes.ts';

/** The steps of a task. `call` is one of map or reduce, and `report` the first RPC after the task's files. */
const STEPS = ['read', 'call', 'write', 'rename', 'remove', 'report'] as const;
type Step = (typeof STEPS)[number];

/** The triggers at which a straggler resumes. */
const RESUMING = [
  'contested file',
  'contested file',
  'contested file',
  'contested file',
  'file read',
  'file write',
  'file rename',
  'reduce-begin',
  'report',
];

/** A paused worker waits this long for the trigger that resumes it. */
const TRIGGER_MS = 12_000;
/** The job has the rest of its time without new faults. */
const LAST_FAULT_MS = 70_000;
/** An operation on a short file takes about this long. */
const OPERATION_MS = 2;

/** The fault that awaits a worker in its task. */
interface Doom {
  step: Step;
  /** So many of these steps pass first. */
  skip: number;
}

/**
 * Crashes and pauses workers at any step of a task. The nemesis of the other labs would miss a task, which takes a few
 * milliseconds, and its faults are over long before the coordinator's ten seconds. No message is lost or late, since the
 * course runs a job on one machine.
 */
export class WorkerFaults implements Observer {
  readonly device = 'files';
  readonly #cluster: MapReduceCluster;
  readonly #crashes: WorkerCrashes;
  readonly #random: RandomStream;
  readonly #triggers: Triggers;
  readonly #onFault: () => void;
  readonly #steps: readonly Step[];
  /** The share of the tasks that have a fault, and of the faults that are crashes. */
  readonly #shares: Readonly<Record<TaskKind | 'crash', number>>;
  /** The workers that have used a file since their last RPC. */
  readonly #busy = new Map<SimNode, Doom | undefined>();
  /** The files that were written when a straggler's task was overdue. The straggler may write them again. */
  readonly #contested = new Set<string>();
  #overdue = 0;
  #left: number;

  /** @param onFault called whenever a worker is lost, for good or for a while. */
  constructor(cluster: MapReduceCluster, draws: Draws, crashes: WorkerCrashes, onFault: () => void) {
    const { random } = draws;
    this.#cluster = cluster;
    this.#crashes = crashes;
    this.#random = random;
    this.#onFault = onFault;
    this.#triggers = new Triggers(cluster.world);
    this.#steps = [...draws.some(STEPS, 3), 'read', random.pick(['read', 'write'] as const)];
    const share = () => random.pick([0, 0.4, 0.7, 0.9]);
    this.#shares = { map: share(), reduce: share(), crash: random.pick([0, 0, 0.3, 0.5, 1]) };
    this.#left = random.pick([0, 1, 2, 3, 4, 6, 6]);
    cluster.faults.mayOmit = (isRepair) => !isRepair;
    cluster.world.observers.add(this);
  }

  /** Resumes all workers. No fault follows. */
  end(): void {
    this.#left = 0;
    for (const worker of this.#cluster.workers) this.#resume(worker);
  }

  onRequest(node: SimNode, _requestId: number, operation: string, args: string): void {
    if (node === this.#cluster.coordinator) return;
    const { first, second } = parseFileOperation(operation, args);
    if (operation === 'read' && this.#contested.has(first)) this.#triggers.fire({ kind: 'contested file', node });
    if (this.#overdue > 0 && operation !== 'read') this.#contested.add(operation === 'rename' ? second : first);
    if (!this.#busy.has(node)) this.#busy.set(node, this.#drawDoom());
    this.#onStep(node, operation);
  }

  onObserve(node: SimNode, topic: string): void {
    if (!topic.endsWith('-begin')) return;
    this.#triggers.fire({ kind: topic, node });
    this.#onStep(node, 'call');
  }

  onSend({ from: node }: Rpc): void {
    this.#onStep(node, 'report');
    if (this.#busy.delete(node)) this.#triggers.fire({ kind: 'report', node });
  }

  #drawDoom(): Doom | undefined {
    const random = this.#random;
    if (!random.chance(this.#shares[this.#cluster.tasks.unmapped.length > 0 ? 'map' : 'reduce'])) return undefined;
    const step = random.pick(this.#steps);
    return { step, skip: step === 'report' || random.chance(0.7) ? 0 : random.int(1, this.#cluster.job.nReduce) };
  }

  #onStep(worker: SimNode, step: string): void {
    const doom = this.#busy.get(worker);
    const { world, tasks } = this.#cluster;
    if (doom?.step !== step || doom.skip-- !== 0 || this.#left === 0 || world.nowMs > LAST_FAULT_MS) return;
    if (!worker.isAlive || worker.deferred !== undefined) return;
    this.#left--;
    tasks.excused.add(worker);
    if (this.#random.chance(this.#shares.crash)) this.#crash(worker);
    else void this.#pause(worker);
    this.#onFault();
  }

  #crash(worker: SimNode): void {
    const { event, scheduler } = this.#cluster.world;
    const delayMs = this.#random.chance(0.3) ? 0 : this.#random.between(0, OPERATION_MS);
    scheduler.scheduleTask(delayMs, () => this.#crashes.crash(worker, event));
  }

  /** A straggler mostly resumes after its timeout, at a step of another worker. It may have a second fault then. */
  async #pause(worker: SimNode): Promise<void> {
    const cluster = this.#cluster;
    const random = this.#random;
    cluster.pause(worker);
    if (random.chance(0.2)) await cluster.sleep(random.between(0, 2 * TASK_TIMEOUT_MS));
    else {
      await cluster.sleep(TASK_TIMEOUT_MS - random.between(0, 100));
      const kind = random.pick(RESUMING);
      this.#overdue++;
      const deadlineMs = cluster.world.nowMs + TRIGGER_MS;
      for (let left = random.pick([1, 1, 1, 1, 2, 3]); left > 0; left--) {
        if ((await this.#triggers.next(kind, Math.max(0, deadlineMs - cluster.world.nowMs))) === undefined) break;
      }
      this.#overdue--;
      if (random.chance(0.2)) await cluster.sleep(random.between(0, random.pick([OPERATION_MS, 1_000])));
    }
    if (this.#busy.has(worker)) this.#busy.set(worker, this.#drawDoom());
    this.#resume(worker);
  }

  #resume(worker: SimNode): void {
    if (worker.deferred !== undefined) this.#cluster.resume(worker);
  }
}
