import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Observer } from '../../harness/observer.ts';
import { parseFileOperation } from '../../harness/storage/file-operation.ts';
import type { Clock } from '../../testkit/lab-test/failure.ts';
import type { LastChange } from '../../testkit/lab-test/observations/job-state.ts';
import { isOutputName, Publications } from '../../testkit/lab-test/observations/output-files.ts';

/** Records who has written or removed the output files of a job. */
export class OutputChanges implements Observer {
  readonly device = 'files';
  readonly publications = new Publications<SimNode>();
  readonly #clock: Clock;
  readonly #all: LastChange[] = [];

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  lastOf(name: string): LastChange | undefined {
    return this.#all.findLast((change) => change.name === name);
  }

  /** The first output file that a worker has written since an event. */
  nextWrittenBy(worker: SimNode, since: number): string | undefined {
    return this.#all.find(
      ({ name, node, does, event }) =>
        node === worker.spec.name && does === 'write' && event >= since && this.publications.isOutput(name),
    )?.name;
  }

  onObserve(worker: SimNode, topic: string): void {
    this.publications.noteCall(worker, topic);
  }

  onRequest(worker: SimNode, _requestId: number, method: string, args: string): void {
    // The worker was killed before the operation began.
    if (!worker.isAlive) return;
    const { operation, first, second } = parseFileOperation(method, args);
    this.publications.noteOperation(worker, operation, first, second);
    if (operation === 'write') this.#add(worker, 'write', first);
    if (operation === 'remove' || operation === 'rename') this.#add(worker, 'remove', first);
    if (operation === 'rename' || operation === 'link') this.#add(worker, 'write', second);
  }

  #add({ spec }: SimNode, does: LastChange['does'], name: string): void {
    const { event, nowMs: atMs } = this.#clock;
    if (isOutputName(name)) this.#all.push({ name, node: spec.name, does, event, atMs });
  }
}
