import { remembered } from '../../base/remembered.ts';
import { ProtocolViolation } from '../nodes/protocol.ts';
import type { SimNode } from '../nodes/sim-node.ts';
import type { DeviceAnswer, Observer } from '../observer.ts';
import type { World } from '../world.ts';

/** From the issuing card to the target's, and back. Lecture 14: a one-sided operation takes 5 µs. */
const ONE_WAY_MS = 0.0024;
/** The time that the target's card needs for each operation. Lecture 14: it does more than ten million per second. */
const CARD_MS = 0.0001;
/** A card gives up on a machine that does not answer after this time, ms. */
const UNREACHABLE_MS = 0.5;

/** A machine's memory that other machines' cards may access. It survives its process, as NVRAM survives a power cut. */
interface RegisteredMemory {
  cells: Map<string, string>;
  /** Logs that others append to, by name: what is left, and how many records have been truncated before it. */
  logs: Map<string, { truncated: number; records: string[] }>;
  cardFreeAtMs: number;
}

/**
 * One-sided remote memory access: the target's network card reads and appends without a step of the target's CPU.
 *
 * Nodes send three requests:
 * - `rdma.read [node, address]` is answered with the cell's value, or null.
 * - `rdma.append [node, log, record]` is answered when the record is in the target's memory.
 * - `rdma.memory [node]` is answered with all cells as `[[address, value], …]`, and all logs as `{ truncated, records }`.
 *
 * The target polls its memory: the harness calls its `poll [log, record, place]` for every record, where `place` counts
 * the records before it. A node changes its own memory by observing `rdma.store [[address, value], …]`, all at once and
 * null for a cell to clear, and `rdma.truncate [log, records]`. A request fails when its target does not run or cannot be
 * reached.
 */
export class RdmaFabric implements Observer {
  readonly device = 'rdma';
  reads = 0;
  appends = 0;
  /** Payload of both. */
  bytes = 0;
  readonly #world: World;
  readonly #memoryOf = remembered<SimNode, RegisteredMemory>(() => ({
    cells: new Map(),
    logs: new Map(),
    cardFreeAtMs: 0,
  }));

  constructor(world: World) {
    this.#world = world;
  }

  onObserve(node: SimNode, topic: string, value: string): void {
    const { cells, logs } = this.#memoryOf(node);
    if (topic === 'rdma.store') {
      for (const [address, cell] of JSON.parse(value) as [string, unknown][]) {
        if (cell === null) cells.delete(address);
        else cells.set(address, JSON.stringify(cell));
      }
    } else if (topic === 'rdma.truncate') {
      const [log, records] = JSON.parse(value) as [string, number];
      const entry = logs.get(log);
      if (entry !== undefined) entry.truncated += entry.records.splice(0, records).length;
    }
  }

  onRequest(node: SimNode, requestId: number, operation: string, args: string): void {
    const [targetId, name, record] = JSON.parse(args) as [number, string, unknown];
    const target = this.#world.nodes[targetId];
    if (target === undefined) {
      throw new ProtocolViolation(`a one-sided operation on node ${targetId}, which does not exist`);
    }
    const leavesInMs = node.load?.send(args.length) ?? 0;
    this.#atCardOf(target, leavesInMs, () => {
      const answer: DeviceAnswer = this.#isReachable(node, target)
        ? { value: this.#perform(target, operation, name, record) }
        : { error: `${target.spec.name} cannot be reached` };
      const afterMs = 'value' in answer ? ONE_WAY_MS : UNREACHABLE_MS;
      if (node.isAlive) this.#world.answer(node, requestId, answer, afterMs);
    });
  }

  /** Acts when the operation has arrived at the target's card and all earlier operations are done. */
  #atCardOf(target: SimNode, leavesInMs: number, action: () => void): void {
    const memory = this.#memoryOf(target);
    const arrivesAtMs = this.#world.nowMs + leavesInMs + ONE_WAY_MS;
    memory.cardFreeAtMs = Math.max(memory.cardFreeAtMs, arrivesAtMs) + CARD_MS;
    this.#world.scheduler.scheduleTask(memory.cardFreeAtMs - this.#world.nowMs, action);
  }

  #perform(target: SimNode, operation: string, name: string, record: unknown): unknown {
    const { cells, logs } = this.#memoryOf(target);
    switch (operation) {
      case 'rdma.read': {
        this.reads++;
        const cell = cells.get(name);
        this.bytes += cell?.length ?? 0;
        return cell === undefined ? null : JSON.parse(cell);
      }
      case 'rdma.append': {
        this.appends++;
        const log = logs.get(name) ?? { truncated: 0, records: [] };
        const text = JSON.stringify(record);
        this.bytes += text.length;
        const place = log.truncated + log.records.push(text) - 1;
        logs.set(name, log);
        void this.#world.call(target, 'poll', [name, record, place]);
        return null;
      }
      case 'rdma.memory':
        return {
          cells: [...cells].map(([address, cell]) => [address, JSON.parse(cell)]),
          logs: [...logs].map(([log, { truncated, records }]) => [
            log,
            { truncated, records: records.map((text) => JSON.parse(text)) },
          ]),
        };
      default:
        throw new ProtocolViolation(`unknown one-sided operation ${JSON.stringify(operation)}`);
    }
  }

  #isReachable(from: SimNode, to: SimNode): boolean {
    const { network } = this.#world;
    return (
      to.isAlive &&
      [network.link(from.id, to.id), network.link(to.id, from.id)].every((link) => link.isEnabled && !link.isCut)
    );
  }
}
