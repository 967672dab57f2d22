/**
 * The network of the course's Go labs (`labrpc`), with a small latency in place of the time that goroutines take, so
 * that an operation that crosses the network four times takes about 6 ms, as it does there. Ranges are inclusive and uniform.
 */
export const LABRPC = {
  /** One-way latency of every message, unless its link has another. */
  latencyMs: [1, 2],
  /** Extra delay of a request while the network is unreliable: whole milliseconds. */
  unreliableDelayMs: [0, 26],
  /** Probability that an unreliable network loses a request; and, separately, a reply. */
  lossProbability: 0.1,
  /** Probability that a reply is held back while the network reorders replies. */
  reorderProbability: 2 / 3,
  /** A held-back reply waits the first number, plus a uniform draw from zero to (a uniform draw up to the second). */
  reorderDelayMs: [200, 1999],
  /** The time until the sender of an RPC learns that a server cannot be reached: whole milliseconds, from zero to this. */
  unreachableMs: { short: 99, long: 6999 },
  /** The sender of a pending RPC looks once in this time whether the server is still there. */
  pollMs: 100,
} as const;
