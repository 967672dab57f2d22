import type { GoClock } from './go-clock.ts';

/** A timer that the world has set for one of a program's timeouts. */
interface ArmedTimer {
  id: number;
  nodeId: number;
}

/** The timeouts that a Go program has set, and the world's timers for them. */
export class GoTimers {
  readonly #clock: GoClock;
  readonly #timeouts = new Map<number, number>();
  #nextTimeout = 1;
  /** The timers that nodes have been given, by when they are due. */
  readonly #armed = new Map<number, ArmedTimer>();
  #nextTimer = 1;

  constructor(clock: GoClock) {
    this.#clock = clock;
  }

  get isEmpty(): boolean {
    return this.#timeouts.size === 0;
  }

  setTimeout(delayMs: number): number {
    const id = this.#nextTimeout++;
    this.#timeouts.set(id, this.#clock.dueMs(delayMs));
    return id;
  }

  clearTimeout(id: number): void {
    this.#timeouts.delete(id);
  }

  /** Go has one timeout, for the first of its timers, and sets it anew at nearly every event: the world hears of changes. */
  effects(nodeId: number): string {
    if (this.#timeouts.size === 1 && this.#armed.size === 1) {
      for (const dueMs of this.#timeouts.values()) if (this.#armed.has(dueMs)) return '';
    }
    let effects = '';
    const wanted = new Set(this.#timeouts.values());
    for (const [dueMs, timer] of this.#armed) {
      if (wanted.delete(dueMs) || timer.nodeId !== nodeId) continue;
      this.#armed.delete(dueMs);
      effects += `C${timer.id}\n`;
    }
    for (const dueMs of wanted) {
      const id = this.#nextTimer++;
      this.#armed.set(dueMs, { id, nodeId });
      const delayMs = Math.ceil(1_000 * (dueMs - this.#clock.nowMs)) / 1_000;
      effects += `T${id}\t${Math.max(1, delayMs)}\n`;
    }
    return effects;
  }

  onFired(id: number): void {
    for (const [dueMs, timer] of this.#armed) if (timer.id === id) this.#armed.delete(dueMs);
  }

  /** A node is gone: its timers, too. */
  forget(nodeId: number): void {
    for (const [dueMs, timer] of this.#armed) if (timer.nodeId === nodeId) this.#armed.delete(dueMs);
  }

  /** Hands the timeouts and a node's timers to a copy of the program. */
  handOver(nodeId: number, copy: GoTimers): void {
    copy.#nextTimeout = this.#nextTimeout;
    copy.#nextTimer = this.#nextTimer;
    for (const [id, dueMs] of this.#timeouts) copy.#timeouts.set(id, dueMs);
    for (const [dueMs, timer] of this.#armed) if (timer.nodeId === nodeId) copy.#armed.set(dueMs, timer);
    this.forget(nodeId);
  }
}
