import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { FileOperation } from '../../harness/storage/file-operation.ts';
import { leastWriteMs } from '../../harness/storage/shared-files.ts';
import type { TaskKind } from '../../sdk/programs/worker.ts';
import type { MapReduceCluster } from './cluster.ts';
import type { WorkerCrashes } from './worker-crashes.ts';

/** A moment at which one worker is killed. */
interface CrashMoment {
  during: TaskKind;
  operation: FileOperation;
  /** The delay after the operation began, ms, given the least time that it takes; undefined: right before it begins. */
  delayMs: ((leastMs: number) => number) | undefined;
  /** The number of such operations that pass first. */
  skip: number;
}

/** A shorter write has too little to cut off. */
const WRITE_CHARS_MIN = 50;

/** Kills workers at the end of a task: in a write, between write and rename, and after the rename. */
export class CrashesAtFiles {
  readonly #cluster: MapReduceCluster;
  readonly #moments: CrashMoment[];
  readonly #crashes: WorkerCrashes;

  constructor(cluster: MapReduceCluster, crashes: WorkerCrashes) {
    const { random } = cluster;
    this.#cluster = cluster;
    this.#crashes = crashes;
    const within = (leastMs: number) => leastMs * random.between(0.1, 0.9);
    this.#moments = [
      { during: 'map', operation: 'write', delayMs: within, skip: random.int(0, 5) },
      { during: 'reduce', operation: 'write', delayMs: within, skip: random.int(0, 2) },
      { during: 'reduce', operation: 'rename', delayMs: undefined, skip: random.int(0, 2) },
      { during: 'reduce', operation: 'rename', delayMs: (leastMs) => leastMs / 2, skip: random.int(0, 2) },
    ];
    cluster.files.onOperation = (worker, operation, _name, second) => this.#onOperation(worker, operation, second);
  }

  #onOperation(worker: SimNode, operation: FileOperation, text: string): void {
    if (operation === 'write' && text.length < WRITE_CHARS_MIN) return;
    const kind = this.#cluster.tasks.lastOf(worker)?.kind;
    const moment = this.#moments.find(
      (candidate) => candidate.during === kind && candidate.operation === operation && candidate.skip-- === 0,
    );
    if (moment === undefined) return;
    const { event } = this.#cluster.world;
    if (moment.delayMs === undefined) this.#crashes.crash(worker, event);
    else {
      const leastMs = leastWriteMs(operation === 'write' ? text : '');
      this.#cluster.world.scheduler.scheduleTask(moment.delayMs(leastMs), () => this.#crashes.crash(worker, event));
    }
  }
}
