import type { Rpc } from '../../../harness/network/rpc.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Observer } from '../../../harness/observer.ts';
import type { Clock } from '../../../testkit/lab-test/failure.ts';
import type { Input } from './step.ts';

interface Attempt {
  input: Input;
  /** The event in which each server has first heard of the operation. */
  arrivals: Map<SimNode, number>;
}

/**
 * Guesses when each operation has taken effect: when it first reached the server that answered it last. For most designs that is
 * a linearization, so the checker needs no search, however many operations are concurrent.
 */
export class LikelyOrder implements Observer {
  readonly #clock: Clock;
  readonly #attempts = new Map<SimNode, Attempt>();
  readonly #events = new Map<Input, number>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  onOperation(clerk: SimNode, input: Input): void {
    this.#attempts.set(clerk, { input, arrivals: new Map() });
  }

  onResult(clerk: SimNode, input: Input): void {
    this.#attempts.delete(clerk);
    if (!this.#events.has(input)) this.#events.set(input, this.#clock.event);
  }

  onArrival({ from, to }: Rpc): void {
    const arrivals = this.#attempts.get(from)?.arrivals;
    if (arrivals?.has(to) === false) arrivals.set(to, this.#clock.event);
  }

  onReply({ from, to }: Rpc): void {
    const attempt = this.#attempts.get(from);
    const event = attempt?.arrivals.get(to);
    if (attempt && event !== undefined) this.#events.set(attempt.input, event);
  }

  /** Places in a history. A pending operation that nobody has answered is left out. */
  of(calls: readonly { input: Input }[]): number[] {
    const timed = calls.flatMap(({ input }, place) => {
      const event = this.#events.get(input);
      return event === undefined ? [] : { place, event };
    });
    return timed.sort((a, b) => a.event - b.event).map(({ place }) => place);
  }
}
