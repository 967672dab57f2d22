import type { Rpc } from '../../../harness/network/rpc.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Observer } from '../../../harness/observer.ts';
import type { Clock } from '../../lab-test/failure.ts';
import { messageOf } from './message.ts';
import { MessageReader } from './message-reader.ts';

interface Stepping extends Clock {
  readonly holds: { mayHold(node: SimNode): boolean };
}

/** Teaches a group's reader from the events of a run. It must be told of each event before the checks that use the reader. */
export class MessageWatch implements Observer {
  readonly reader: MessageReader;
  readonly #world: Stepping;
  readonly #servers: ReadonlySet<SimNode>;

  constructor(world: Stepping, servers: readonly SimNode[]) {
    this.#world = world;
    this.#servers = new Set(servers);
    this.reader = new MessageReader(servers.map(({ id }) => id));
  }

  onBoot(node: SimNode): void {
    this.reader.learned.onBoot(node.id);
  }

  onSend(rpc: Rpc): void {
    if (!this.#servers.has(rpc.from)) return;
    const message = messageOf(rpc);
    this.reader.learned.onSend(message);
    this.reader.namedVotes.onSend(message);
  }

  onArrival(rpc: Rpc): void {
    if (this.#servers.has(rpc.to)) this.reader.learned.onArrival(messageOf(rpc));
  }

  onReply(rpc: Rpc, value: string): void {
    if (!this.#servers.has(rpc.to)) return;
    const message = messageOf(rpc);
    const sighting = { node: rpc.to, event: this.#world.event };
    this.reader.learned.onReply(message, value, sighting);
    this.reader.namedVotes.onReply(message, value, sighting);
  }

  onRole(node: SimNode, term: number, isLeader: boolean): void {
    this.reader.learned.onRole(node.id, term, isLeader);
  }

  onStepEnd(node: SimNode): void {
    this.reader.learned.onStepEnd(node.id, () => node.isAlive && !this.#world.holds.mayHold(node));
  }
}
