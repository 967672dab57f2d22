import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Stage } from '../stage.ts';

/** The lecture's diagrams as a script: which of the acceptors S1 to S3 gets which message. Proposer Pn has number n. */
export class Blackboard {
  readonly #stage: Stage;
  readonly #chosen = new Set<string>();

  constructor(stage: Stage) {
    this.#stage = stage;
    // The script’s own calls, which end with the ids of acceptors.
    stage.leaveOut(/^(prepare|accept)\(\w+(, \d)+\)/);
    for (const node of stage.system.servers) stage.name({ [node.spec.name]: node });
  }

  /** The values that a majority has accepted under one number: `A is chosen, and then B`. */
  get outcome(): string {
    const [first = 'nothing', second] = this.#chosen;
    return second === undefined ? `only ${first} is chosen` : `${first} is chosen, and then ${second}`;
  }

  proposer(n: number): SimNode {
    const node = this.#stage.node(`P${n}`);
    this.#stage.name({ [node.spec.name]: node });
    return node;
  }

  async prepare(n: number, acceptors: readonly number[]): Promise<void> {
    await this.#stage.call(this.proposer(n), 'prepare', n, this.#ids(acceptors));
    await this.#stage.sleep(1);
  }

  /** @param own the value that the proposer would like. */
  async accept(n: number, own: string, acceptors: readonly number[]): Promise<void> {
    const chosen = await this.#stage.call<string | null>(this.proposer(n), 'accept', own, this.#ids(acceptors));
    if (typeof chosen === 'string') this.#chosen.add(chosen);
    this.#stage.note(`P${n} wanted ${own}, and ${chosen ? `takes ${chosen} as chosen` : 'has no majority'}`);
  }

  /** Both phases, with the same acceptors. */
  async propose(n: number, own: string, acceptors: readonly number[]): Promise<void> {
    await this.prepare(n, acceptors);
    await this.accept(n, own, acceptors);
  }

  reboot(acceptor: number): void {
    const node = this.#stage.node(`S${acceptor}`);
    this.#stage.crash(node);
    this.#stage.restart(node);
  }

  #ids(acceptors: readonly number[]): number[] {
    return acceptors.map((number) => this.#stage.node(`S${number}`).id);
  }
}
