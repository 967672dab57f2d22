import { stableOutput } from '../../contract/mapreduce.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Observer } from '../../harness/observer.ts';
import { type FileRequest, parseFileOperation, type SharedFolder } from '../../harness/storage/file-operation.ts';
import type { World } from '../../harness/world.ts';
import { evidence } from '../../testkit/lab-test/evidence.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';
import { type FileChange, showChange } from '../../testkit/lab-test/observations/job-output.ts';
import { isOutputName, sortedLinesOf } from '../../testkit/lab-test/observations/output-files.ts';
import { cut } from '../../testkit/lab-test/observations/queries.ts';

interface Publication {
  worker: SimNode;
  atMs: number;
  event: number;
  lines: readonly string[];
}

/**
 * Watches every output file from the rename that publishes it. No task may publish another output than the first time;
 * a slow worker publishes the same one again.
 */
export class PublishedOutput implements Observer {
  readonly device = 'files';
  readonly #world: World;
  readonly #files: SharedFolder;
  readonly #publications = new Map<string, Publication>();

  /** Must observe the world after `files`, which carry an operation out. */
  constructor(world: World, files: SharedFolder) {
    this.#world = world;
    this.#files = files;
  }

  onRequest(worker: SimNode, _requestId: number, operation: string, args: string): void {
    // The worker was killed before the operation began.
    if (!worker.isAlive) return;
    const request = parseFileOperation(operation, args);
    this.#requireUntouched(worker, request);
    if (request.operation === 'rename') this.#publish(worker, request.second);
  }

  #publish(worker: SimNode, name: string): void {
    const text = isOutputName(name) ? this.#files.read(name) : undefined;
    if (text === undefined) return;
    const lines = sortedLinesOf(text);
    const before = this.#publications.get(name);
    if (before !== undefined && before.lines.join('\n') !== lines.join('\n')) {
      this.#fail(name, before, worker, { does: 'replace', lines: lines.length });
    }
    this.#publications.set(name, { worker, atMs: this.#world.nowMs, event: this.#world.event, lines });
  }

  #requireUntouched(worker: SimNode, { operation, first, second, at }: FileRequest): void {
    const before = this.#publications.get(first);
    if (before === undefined) return;
    // Whoever opened the file earlier may write the same into it: that changes nothing.
    if ((operation === 'write' && at === undefined) || operation === 'remove')
      this.#fail(first, before, worker, { does: operation });
    if (operation === 'rename' && second !== first)
      this.#fail(first, before, worker, { does: operation, to: cut(second) });
  }

  #fail(name: string, { worker, atMs, event, lines }: Publication, node: SimNode, change: FileChange): never {
    throw new PropertyViolated(stableOutput, {
      kind: 'file-changed',
      name,
      completed: { node: worker.spec.name, event, atMs, lines: lines.length },
      node: node.spec.name,
      change,
      event: this.#world.event,
      evidence: [
        evidence('before', { node: worker, event }, `published ${name}`),
        evidence('mistake', { node, event: this.#world.event }, showChange(name, change)),
      ],
    });
  }
}
