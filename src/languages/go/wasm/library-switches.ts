/**
 * Addresses of the words through which the host and Go's patched library talk, in the first 4 KiB of the memory, which Go
 * leaves unused. A copy of a program has its switches.
 */
export const LIBRARY_SWITCH = {
  /** The garbage after which the patch `collector` collects; 0: Go's own collector runs. */
  garbageBytes: 1_024,
  /** 1: the patch `gob-memo` is on. */
  remembersGob: 1_028,
  /** 1, written by the program: it does work that must leave no trace. Clocks stand still, and Go's runtime draws only zeros. */
  isAside: 1_032,
} as const;

/** The garbage after which a node collects, beside half of its live data. Less costs time, and more costs memory. */
export const GARBAGE_BYTES = 4 << 20;
