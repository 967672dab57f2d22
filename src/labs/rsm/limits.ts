/** The requests must wait for so long after the majority has moved on, and return so soon after the heal. */
export const PARTITION_MS = 1_000;

/** Raft's state may be this many times `maxRaftState`. */
export const STATE_FACTOR = 2;
