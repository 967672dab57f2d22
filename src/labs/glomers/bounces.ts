import type { Rpc } from '../../harness/network/rpc.ts';
import type { World } from '../../harness/world.ts';
import { evidence } from '../../testkit/lab-test/evidence.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';
import { formatBody, typeOf } from '../../testkit/lab-test/observations/maelstrom-words.ts';
import type { Message } from '../../testkit/lab-test/observed-run/maelstrom-message.ts';
import { wellFormed } from './contract.ts';

const BOUNCES_MAX = 1_000;

/**
 * Finds a reply that two nodes send to and fro for ever, such as the error for an unknown type. Each such reply makes
 * thousands of events in a virtual second, so the run would take many minutes.
 */
export class Bounces {
  readonly #world: World;
  /** A line on its way → the number of replies in the row that it ends. */
  readonly #counts = new Map<string, number>();
  #arrival: { rpc: Rpc; event: number } | undefined;

  constructor(world: World) {
    this.#world = world;
    world.observers.add({
      onArrival: (rpc) => {
        this.#arrival = { rpc, event: world.event };
      },
    });
  }

  /** Looks at a message to another node. @throws PropertyViolated when it has bounced too often. */
  count({ dest, body }: Message, line: string): void {
    if (body.in_reply_to === undefined || this.#arrival?.event !== this.#world.event) return;
    const { rpc, event } = this.#arrival;
    if (rpc.method !== body.type || rpc.from.spec.name !== dest) return;
    const count = (this.#counts.get(rpc.args) ?? 0) + 1;
    this.#counts.delete(rpc.args);
    this.#counts.set(line, count);
    if (count < BOUNCES_MAX) return;
    throw new PropertyViolated(wellFormed, {
      kind: 'reply-loop',
      node: rpc.to.spec.name,
      other: dest,
      count,
      last: formatBody(body),
      evidence: [evidence('mistake', { event, node: rpc.to }, `answers ${typeOf(body)} with ${typeOf(body)}`)],
    });
  }
}
