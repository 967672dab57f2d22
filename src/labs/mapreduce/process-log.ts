import type { Rpc } from '../../harness/network/rpc.ts';
import { EVENT, type NodeEvent } from '../../harness/nodes/protocol.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Observer } from '../../harness/observer.ts';
import type { World } from '../../harness/world.ts';
import type { ErrorExit } from '../../testkit/lab-test/observations/jobs.ts';

/** The end of a process. */
export interface Ending {
  process: SimNode;
  atMs: number;
  /** Undefined when the process was killed. */
  exitCode: number | undefined;
}

/** An ending with an exit code, for an observation. */
export function errorExit({ process, atMs, exitCode = 0 }: Ending): ErrorExit {
  return { node: process.spec.name, atMs, exitCode, lastWords: process.lastWords?.message ?? '' };
}

/** Records when and how every process of a job ended. */
export class ProcessLog implements Observer {
  readonly endings: Ending[] = [];
  readonly #world: World;
  readonly #waiting = new Map<SimNode, (() => void)[]>();
  /** Process → the number of its RPCs that have failed or are still in progress. */
  readonly #unanswered = new Map<SimNode, number>();
  #onExit: (ending: Ending) => void = () => {};
  /** The first process that ends by itself, at the moment when it does. */
  readonly firstExit = new Promise<Ending>((resolve) => {
    this.#onExit = resolve;
  });

  constructor(world: World) {
    this.#world = world;
  }

  endingOf(process: SimNode): Ending | undefined {
    return this.endings.find((ending) => ending.process === process);
  }

  /** Resolves when the process has ended, before anything else happens. */
  ended(process: SimNode): Promise<void> {
    if (this.endingOf(process) !== undefined) return Promise.resolve();
    return new Promise((resolve) => this.#waiting.set(process, [...(this.#waiting.get(process) ?? []), resolve]));
  }

  /** Tells whether a process has sent an RPC whose reply it has not got. */
  lacksReply(process: SimNode): boolean {
    return (this.#unanswered.get(process) ?? 0) > 0;
  }

  onSend({ from }: Rpc): void {
    this.#unanswered.set(from, (this.#unanswered.get(from) ?? 0) + 1);
  }

  onStepEnd(process: SimNode, { kind, detail }: NodeEvent): void {
    if (kind === EVENT.reply && detail === 1) this.#unanswered.set(process, (this.#unanswered.get(process) ?? 0) - 1);
  }

  onStop(process: SimNode): void {
    this.endings.push({ process, atMs: this.#world.nowMs, exitCode: undefined });
    for (const resolve of this.#waiting.get(process) ?? []) resolve();
    this.#waiting.delete(process);
    this.#world.wakeDriver();
  }

  onExit(process: SimNode, exitCode: number): void {
    const ending = this.endingOf(process) as Ending;
    ending.exitCode = exitCode;
    this.#onExit(ending);
    this.#world.wakeDriver();
  }
}
