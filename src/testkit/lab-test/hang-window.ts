import type { Rpc } from '../../harness/network/rpc.ts';
import { EVENT, type NodeEvent } from '../../harness/nodes/protocol.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Clock } from './failure.ts';
import type { RunEnd, WatchedFacts, Watcher } from './watchers.ts';

/** A client's operation. */
export interface TimedCall {
  calledMs: number;
  returnedMs?: number | undefined;
  /** The times of its RPCs; absent if they are unknown. */
  sentMs?: number[];
}

/** A call that takes longer could pass for one that hangs (`PATIENCE_MS`). */
const SLOW_CALL_MS = 1_000;
/** An RPC may take seven seconds to fail, and the longest period has room for two. */
const AFTER_PROGRESS_MS = { least: 5_000, withoutRpcs: 8_000, most: 16_000 } as const;
/** With so many RPCs, a clerk has been round all its servers several times. */
const RPCS_MIN = 30;

/**
 * The time by which a run has shown its hang: the last fault is over, every call that has long been open will stay open, and
 * its clerk has had many tries. Undefined if no call hangs.
 */
export function endOfHangWindow(calls: readonly TimedCall[], lastFaultMs: number, endMs: number): number | undefined {
  const slow = calls.filter(({ calledMs, returnedMs = endMs }) => returnedMs - calledMs >= SLOW_CALL_MS);
  const progressMs = slow.reduce((last, each) => Math.max(last, each.returnedMs ?? each.calledMs), lastFaultMs);
  const triedMs = slow
    .filter(({ returnedMs }) => returnedMs === undefined)
    .map(({ sentMs }) =>
      sentMs
        ? (sentMs.filter((ms) => ms >= progressMs)[RPCS_MIN] ?? Number.POSITIVE_INFINITY)
        : progressMs + AFTER_PROGRESS_MS.withoutRpcs,
    );
  if (triedMs.length === 0) return undefined;
  return Math.min(Math.max(progressMs + AFTER_PROGRESS_MS.least, ...triedMs), progressMs + AFTER_PROGRESS_MS.most);
}

/** Follows the clients of a run, so that only the beginning of a hang has to be recorded. */
export class HangWindow implements Watcher {
  readonly #clock: Clock;
  readonly #calls: TimedCall[] = [];
  readonly #open = new Map<SimNode, TimedCall>();
  /** The first event of each second. */
  readonly #events: number[] = [];
  #lastFaultMs = 0;
  #lastReturn = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The last event of the window, unless no call hangs, or the run has ended sooner. */
  factsAt({ failure }: RunEnd): WatchedFacts {
    if (failure?.kind !== 'liveness') return {};
    const endMs = endOfHangWindow(this.#calls, this.#lastFaultMs, this.#clock.nowMs);
    const hangShownAt = endMs === undefined ? undefined : this.#events[Math.ceil(endMs / 1_000)];
    return hangShownAt === undefined ? {} : { hangShownAt };
  }

  onStepEnd(node: SimNode, { kind }: NodeEvent): void {
    const { nowMs, event } = this.#clock;
    while (this.#events.length * 1_000 <= nowMs) this.#events.push(event);
    if (kind !== EVENT.call || !node.spec.isClient || event === this.#lastReturn) return;
    const call = { calledMs: nowMs, sentMs: [] };
    this.#calls.push(call);
    this.#open.set(node, call);
  }

  onSend({ from }: Rpc): void {
    this.#open.get(from)?.sentMs?.push(this.#clock.nowMs);
  }

  onReturn(node: SimNode): void {
    this.#lastReturn = this.#clock.event;
    this.onStop(node);
  }

  onStop(node: SimNode): void {
    const call = this.#open.get(node);
    if (call !== undefined) call.returnedMs = this.#clock.nowMs;
    this.#open.delete(node);
  }

  onFault(): void {
    this.#lastFaultMs = this.#clock.nowMs;
  }
}
