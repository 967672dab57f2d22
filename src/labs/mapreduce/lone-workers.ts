import { parallelMaps } from '../../contract/mapreduce.ts';
import type { Rpc } from '../../harness/network/rpc.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Observer } from '../../harness/observer.ts';
import type { World } from '../../harness/world.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';

/**
 * Every test presumes a job that is divided into tasks. A quick worker may get all of them. But a worker that maps every file and
 * goes on to reduce, without a message in between, runs a sequential program.
 */
export class LoneWorkers implements Observer {
  readonly #files: number;
  /** Worker → the files that it has mapped since its last message. */
  readonly #mapped = new Map<SimNode, Set<string>>();
  #first: SimNode | undefined;

  /** @param files the number of the job's inputs. */
  constructor(world: World, files: number) {
    this.#files = files;
    world.observers.add(this);
    // A job in Go may talk through sockets alone.
    if (world.sockets) world.observers.add({ device: 'socket', onRequest: (node) => void this.#mapped.delete(node) });
  }

  onSend({ from }: Rpc): void {
    this.#mapped.delete(from);
  }

  onObserve(worker: SimNode, topic: string, name: string): void {
    if (topic === 'map-begin') this.#mapped.set(worker, (this.#mapped.get(worker) ?? new Set<string>()).add(name));
    if (topic === 'reduce-begin' && this.#files > 1 && this.#mapped.get(worker)?.size === this.#files)
      this.#first ??= worker;
  }

  /** @throws PropertyViolated if a worker has done the job on its own. */
  expectNone(): void {
    if (this.#first === undefined) return;
    throw new PropertyViolated(parallelMaps, { kind: 'lone-worker', node: this.#first.spec.name, files: this.#files });
  }
}
