const MIB = 1024 * 1024;

/**
 * What a run may use. Every host applies these limits, so code that passes at home passes in the sandbox. They are counted, never
 * measured, so that a slow machine cannot change a verdict. `docs/reference/limits.md` lists them for users.
 */
export const RUN_LIMITS = {
  /**
   * Our solutions need at most 60,000 events and 60 MB. Five loops in each server that poll every millisecond add about 1.5 million
   * events to the longest test that has these limits.
   */
  events: 20_000_000,
  eventsPerMs: 50_000,
  bytes: 4e9,
  heldBytes: 200e6,
  /** More than the busiest server ever waits for, and little enough that all of them have room in memory. */
  rpcsPerNode: 50_000,
  timersPerNode: 100_000,
  effectsPerStep: 200_000,
  stepChars: 256 * MIB,
  messageChars: 32 * MIB,
  /** The lists and objects inside each other in a value. Code that reads a deeper one could overflow the stack. */
  nesting: 1_500,
  /** The memory for the buffers of TypeScript, as a multiple of that for the heap, which is the config's `limits.memoryMb`. */
  buffersPerHeap: 1,
} as const;
