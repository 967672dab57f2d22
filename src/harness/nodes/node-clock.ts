/** A node's own clock, which is right until somebody disturbs it. The clock survives crashes, as hardware does. */
export class NodeClock {
  /** Local milliseconds per millisecond; 1 is right. */
  rate = 1;
  #setAtMs = 0;
  #localMs = 0;

  /** The time that the clock shows. */
  localMs(nowMs: number): number {
    return this.#localMs + (nowMs - this.#setAtMs) * this.rate;
  }

  set(nowMs: number, rate: number, jumpMs = 0): void {
    this.#localMs = this.localMs(nowMs) + jumpMs;
    this.#setAtMs = nowMs;
    this.rate = rate;
  }
}
