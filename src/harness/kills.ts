import type { Holds } from './holds.ts';
import { BLOCKS_AFTER_KILL, NOTICE_LEVEL } from './nodes/diagnostic.ts';
import { loggedAt, notesOf } from './nodes/effects/field-reader.ts';
import { NOTE } from './nodes/effects/format.ts';
import { HOLD_LEVEL } from './nodes/hold.ts';
import type { Host } from './nodes/host.ts';
import { ProtocolViolation } from './nodes/protocol.ts';
import { NodeError, type SimNode } from './nodes/sim-node.ts';
import type { RaceLog } from './race-log.ts';

interface Moment {
  readonly nowMs: number;
  readonly event: number;
}

interface KillingWorld extends Moment {
  readonly holds: Holds;
  readonly raceLog: RaceLog | undefined;
  readonly patienceAfterKillMs: number;
}

/** A server in Go has panicked or ended its program after `Kill`. In the course's tester that ends all tests. */
export class PanicAfterKill extends NodeError {
  override name = 'PanicAfterKill';
  readonly atMs: number;
  readonly event: number;

  constructor(node: SimNode, { message, stack, isOurs }: Record<string, unknown>, { nowMs, event }: Moment) {
    super(node, String(message), String(stack), { isOurs: isOurs === true });
    this.atMs = nowMs;
    this.event = event;
  }
}

/** A call of the test has not returned after `Kill` of its server in Go, although the test waits for it. */
export class BlockedAfterKill extends Error {
  override name = 'BlockedAfterKill';
  readonly node: SimNode;

  constructor(node: SimNode) {
    super(`a call still blocks after Kill of ${node.spec.name}`);
    this.node = node;
  }
}

/**
 * Calls `Kill` of a node that leaves the run, and lets the node run on for a moment. Nothing of that enters the trace.
 *
 * @returns the panic that this has led to, if any.
 * @throws BlockedAfterKill
 */
export function kill(node: SimNode, host: Host, world: KillingWorld): PanicAfterKill | undefined {
  const { patienceAfterKillMs: patienceMs } = world;
  const notes = host.kill?.(node.id, node.clock?.localMs(world.nowMs) ?? world.nowMs, patienceMs) ?? '';
  try {
    world.raceLog?.add(node, false, world.event, world.nowMs, notes);
    for (const hold of loggedAt(HOLD_LEVEL, notes)) world.holds.add(node, hold);
    if (patienceMs > 0 && loggedAt(NOTICE_LEVEL, notes).includes(BLOCKS_AFTER_KILL)) throw new BlockedAfterKill(node);
    const [panic] = notesOf(NOTE.error, notes);
    return panic && new PanicAfterKill(node, { ...JSON.parse(panic.text) }, world);
  } catch (error) {
    if (!(error instanceof ProtocolViolation || error instanceof SyntaxError)) throw error;
    return new PanicAfterKill(node, { message: error.message, stack: '' }, world);
  }
}
